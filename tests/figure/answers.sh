#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The default figures of random scenarios have the numbers of the answer; see answers.py.
command -v python3 > /dev/null || { echo "1..0 # SKIP python3 is not installed"; exit; }
command -v gnuplot > /dev/null || { echo "1..0 # SKIP gnuplot is not installed"; exit; }
exec python3 "$(dirname "$0")/answers.py" "$@"
