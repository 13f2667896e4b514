#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The figure summary of random scenarios has the numbers of summary.csv; see summary.py.
command -v python3 > /dev/null || { echo "1..0 # SKIP python3 is not installed"; exit; }
command -v gnuplot > /dev/null || { echo "1..0 # SKIP gnuplot is not installed"; exit; }
exec python3 "$(dirname "$0")/summary.py" "$@"
