#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What `run` says about guarantees.  On the chain 0 - 1 - 2 - 3 with 10 ms per link, node 0 publishes at 0 s and 1 s.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/../../../cli/functions"

cat > chain.ini <<'END'
[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 4
[protocol]
kind = flood
[workload news]
kind = publish
source = 0
publications = 2
interval = 1 s
[failure cut]
kind = partition
nodes = 2, 3
at = 0 s
until = 500 ms
[record]
guarantees = yes
END

# told METRIC ARGUMENT...: the output in one line
told() { "$BANYAN" run chain.ini --fresh --set "scenario.answer=$1" "${@:2}" 2>&1 | tr -s '\n ' ' '; }

shows 0 'At 1.02 s, node 2 delivers publication 1 of news without publication 0 of news, which it never delivers' \
    "FIFO order" told fifo_violations
shows 0 'Node 2 stays up, and never delivers publication 0 of news, .* Node 1 delivers it at 10 ms, and stays up too' \
    "agreement" told agreement_violations
crash=(--set failure.c.kind=crash --set failure.c.nodes=1 --set failure.c.at=2s)
shows 0 'Node 1 delivers it at 10 ms, and does not stay up' "uniform agreement" \
    told uniform_agreement_violations "${crash[@]}"
shows 1 '^0$' "then plain agreement holds" grep -c First <<< "$(told agreement_violations "${crash[@]}")"
shows 0 ',agreement_violations,0,' "a node that restarts with its state has not stayed up" \
    told agreement_violations "${crash[@]}" --set failure.c.nodes=2..3 --set failure.c.recover-after=1s \
    --set failure.c.keep-state=yes --format csv
shows 0 'note: First of the FIFO' "in CSV, it is a note" told fifo_violations --format csv
shows 0 'First of the FIFO violations \(replication 1\)' "--only tells that run" told fifo_violations --only default:0:1
shows 0 ',"?fifo_violations\[nodes.far\]"?,1,' "a set has its own count" \
    told 'fifo_violations[nodes.far]' --set nodes.far.members=3..3 --format csv

cat > echo.ini <<'END'
[network]
latency = 10 ms
jitter = uniform(0 ms, 20 ms)
[overlay]
kind = complete
nodes = 2
[protocol]
kind = memberlist
[workload news]
kind = publish
interval = 1 ms
[record]
guarantees = yes
END
shows 0 ',total_order_violations,0,' "one receiver has one order: a copy that returns to its source is no delivery" \
    "$BANYAN" run echo.ini --format csv

printf '%s\n' '[variant whole]' 'failure.cut.until = 1 ms' '[variant cut]' \
    '[expect kept]' 'metric = causal_violations' 'op = eq' 'value = 0' >> chain.ini
shows 3 'First of the causal violations \(cut, replication 0\)' "an expectation names it" "$BANYAN" run chain.ini --fresh
shows 0 "no run measures 'causal_violations'; add guarantees = yes" "they must be requested" \
    one_line "$BANYAN" check chain.ini --set record.guarantees=no
shows 2 'sockets does not support guarantees' "sockets refuse them" "$BANYAN" check chain.ini --set scenario.run-on=sockets
echo "1..${n:?}"
