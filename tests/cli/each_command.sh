#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Every command works once, on a small scenario.  This test is always a part of `make test`.
set -u
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/functions"

# A line of 4 nodes, 10 ms apart.  Without node 2, node 1 is reached and node 3 is not.
cat > line.ini << 'END'
[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 1
nodes = 4
[protocol]
kind = flood
[workload news]
kind = publish
END
printf '[failure middle]\nkind = crash\nat = 0 s\nnodes = 2\n[variant a]\n[variant b]\nprotocol.kind = tree\n' | cat line.ini - > cut.ini
printf '[expect all]\nmetric = delivery_ratio\nop = ge\nvalue = 100 %%\n' | cat line.ini - > goal.ini
printf '[sweep]\nprotocol.hop-limit = 2, 3\n' | cat goal.ini - > tune.ini

tried=
# works PATTERN COMMAND ARGUMENT...
works() {
    tried+=" $2 "
    shows 0 "$1" "$2" "$BANYAN" "${@:2}"
}

# first_line COMMAND ARGUMENT...: for a command that waits for others, and so is ended
first_line() {
    local said server
    exec {said}< <(exec "$BANYAN" "$@" 2>&1)
    server=$!
    timeout 60 head -n 1 <&"$said"
    kill "$server"
}

works 'run +run a scenario' help
works 'plumtree' list protocols
works 'hop-limit' explain flood
works 'Runs +2' check line.ini
works ',latency_max_ms,30,' run line.ini --format csv
works ',delivery_ratio,0.5,' run cut.ini --format csv
works ',delivery_ratio,0.5,0.5,0,' compare results/cut --format csv --metric delivery_ratio
works 'merged' merge results/cut -o merged
works '\.svg$' plot results/cut
works 'report.html' report results/cut
works 'For example' why results/cut
works 'network.jitter' sensitivity line.ini
works 'hop-limit = 3' tune tune.ini
works 'physical limit' choose goal.ini
works 'nodes = 1$' worst line.ini --crash 1
works 'diameter +3' topology ring nodes=6
works 'scenarios' examples copied
works 'flood' bench flood -n 100 -r 1
works 'delivery_ratio|delivery ratio' verify line.ini --replications 1
tried+=" live agent "
shows 0 'http://127\.0\.0\.1|libsoup' live first_line live --no-browser
shows 2 'ADDRESS:PORT/KEY' "agent asks for the address of verify" "$BANYAN" agent

for command in $("$BANYAN" help | sed -n 's/^  \([a-z]*\)  .*/\1/p'); do
    [[ $tried == *" $command "* ]]
    outcome $? "this test has a line for $command"
done
echo "1..$n"
