#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Compares memberlist with values of the real library, which tests/real/memberlist/run has stored.
real=$(dirname "$0")/../real/memberlist
"$real/compare" "$real/stored.txt"
status=$?
echo "1..$(grep -v '^#' "$real/rows.txt" | grep -o = | wc -l)"
exit $status
