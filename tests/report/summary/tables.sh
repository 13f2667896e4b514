#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The tables of the summary have the numbers of summary.csv; see tables.py.
command -v python3 > /dev/null || { echo "1..0 # SKIP python3 is not installed"; exit; }
exec python3 "$(dirname "$0")/tables.py" "$@"
