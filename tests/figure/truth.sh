#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The figures of random scenarios are true; see truth.py.
command -v python3 > /dev/null || { echo "1..0 # SKIP python3 is not installed"; exit; }
command -v gnuplot > /dev/null || { echo "1..0 # SKIP gnuplot is not installed"; exit; }
exec python3 "$(dirname "$0")/truth.py" "$@"
