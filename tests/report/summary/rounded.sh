#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A note names sweep points that are the same after rounding.
set -u
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../../cli/functions"

said() { "$BANYAN" run "$@" --fresh -j 1 2>&1 | sed 's/\xc2\xa0/ /g' | tr -s '\n ' ' '; }

two_variants 'replications = 2' | sed 's/^nodes = 60/nodes = 8/; s/degree = 6/degree = 4/; s/= 0 %, 30 %/= 10 %, 20 %, 30 %/' > few.ini
shows 0 'note: with 10 % [^,]* and with 20 % [^,]*, the same number fails, 14' "10 % and 20 % of 7 nodes are both one" said few.ini
sed -i 's/^nodes = 8/nodes = 41/' few.ini
! said few.ini | grep -q 'same number'
outcome $? "of 40 nodes they are not"
echo "1..$n"
