#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `banyan examples` copies the shipped scenarios with their data, wherever the program is installed.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
. "$(dirname "$0")/functions"
(cd "$tree" && .ci/install "$BANYAN" "${scratch:?}" /first) > /dev/null
mv first moved
installed=$scratch/moved/bin/banyan

shows 0 'cd banyan-examples' "an installation that was moved finds its examples" "$installed" examples
[ -s "$(sed -n 's/^The manual starts at //p' <<< "${output:?}")" ]
outcome $? "and its manual"
diff -r -x results -x __pycache__ "$tree/scenarios" banyan-examples/scenarios && diff -r "$tree/topologies" banyan-examples/topologies
outcome $? "all files are copied"
shows 0 . "a copy finds its data" "$installed" check banyan-examples/scenarios/real-topology.ini
shows 0 "cd 'my work/new'" "the program of the source tree copies them too" "$BANYAN" examples 'my work/new'
shows 0 'cd \./-x$' "a name that looks like an option gets a command that works" "$BANYAN" examples -- -x

cd banyan-examples || exit 1
echo '# mine' > scenarios/fanout.ini
rm scenarios/tree-vs-mesh.ini topologies/sites.matrix
ln -s "$scratch/elsewhere" topologies/sites.matrix
shows 0 'Copied 1 file to \.; [0-9]+ were there already' "a second call adds what is missing" "$installed" examples .
[ "$(cat scenarios/fanout.ini)" = '# mine' ] && grep -q 'note: ./scenarios/fanout.ini differs' <<< "${output:?}"
outcome $? "a changed file is kept, with a note"
[ -L topologies/sites.matrix ] && [ ! -e "$scratch/elsewhere" ]
outcome $? "a link is neither replaced nor followed"

shows 2 'cannot create .*name another directory' "a file is no directory" "$installed" examples scenarios/fanout.ini
rm -r "$scratch/moved/share"
shows 2 'examples were not found' "a program without its files says so" "$installed" examples
echo "1..${n:?}"
