#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The shipped notebook runs in the real kernel of Jupyter; see notebook.py.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
python=$(pkg-config --variable=exec_prefix python3-embed)/bin/python3
if ! "$python" -c 'from importlib.util import find_spec as f; exit(not all(map(f, ["ipykernel", "nbclient", "pandas"])))' ||
    ! command -v gnuplot > /dev/null; then
    echo "1..0 # SKIP Jupyter, pandas or gnuplot is not installed"
    exit 0
fi
mkdir -p kernels/python3
printf '{"argv": ["%s", "-m", "ipykernel_launcher", "-f", "{connection_file}"], "language": "python"}' \
    "$python" > kernels/python3/kernel.json
HOME=$PWD JUPYTER_PATH=$PWD PYTHONPATH=${tree:?}/sim/python PYTHONDONTWRITEBYTECODE=1 \
    "$python" "${here:?}/notebook.py" "$tree/scenarios/write/gossip.ipynb" 2> >(sed 's/^/# /')
