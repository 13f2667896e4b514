#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Every self-repairing design heals after every kind of fault, with one seed.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/../cli/functions"

shows 0 '^0 cells fail$' "all designs heal" python3 "$here/healing/matrix.py" "$BANYAN" 1 1
echo "1..$n"
