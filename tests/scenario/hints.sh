#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Hints name the kind or key that was meant, and a swept key applies to the variants that have it.
set -u
BANYAN=$(realpath "${BANYAN:-./banyan}")
scenarios=$(realpath "$(dirname "$0")/../../scenarios")
. "$(dirname "$0")/../cli/functions"

base=('[network]' 'latency = 1 ms' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 1')
check() { printf '%s\n' "${base[@]}" "$@" > s.ini && "$BANYAN" check s.ini; }

for pair in full:complete none:complete line:chain small-world:watts-strogatz; do
    shows 2 "did you mean '${pair#*:}'" "${pair%:*} is ${pair#*:}" check '[overlay]' "kind = ${pair%:*}" 'nodes = 8'
done
shows 2 "did you mean 'random-regular'\? Or 'erdos-renyi' \(.*no neighbors\), or 'k-out'" \
    "a family lists its usual kind first" check '[overlay]' 'kind = random' 'nodes = 8' 'degree = 4'
shows 2 "did you mean 'kademlia'\? Or 'chord' \(.*\), or 'pastry'" "and all others" check '[overlay]' 'kind = dht' 'nodes = 8'
grid=('overlay.kind = grid' 'overlay.width = 3' 'overlay.height = 3')
lacking="dimensions: unknown key of 'grid'; use one of: width, height, kind"
shows 2 "$lacking" "a key of a variant gets no hint from another kind" check '[variant g]' "${grid[@]}" 'overlay.dimensions = 3'
shows 2 "$lacking" "nor a key of the file" check '[overlay]' 'dimensions = 3' '[variant g]' "${grid[@]}"
shows 2 "$lacking" "nor a swept key" check '[variant g]' "${grid[@]}" '[sweep]' 'overlay.dimensions = 2, 3'

printf '0 1\n1 2\n' > g3.edgelist
printf '0 1\n1 2\n2 3\n' > g4.edgelist
variants=('[variant full]' 'overlay.kind = complete' '[variant mine]' 'overlay.kind = file' '[sweep]')
shows 0 'overlay.path does not apply to the variant without this key: full' "a note names the variant without the key" \
    check "${variants[@]}" 'overlay.nodes = 3, 4' 'overlay.path = g3.edgelist, g4.edgelist' 'zip = yes'
"$BANYAN" run s.ini --replications 1 --format none 2> /dev/null
# Flooding sends (n - 1)^2 messages in a complete overlay, and n - 1 in a chain.
[ "$(sqlite3 results/s/results.db "SELECT CAST(value AS INT) FROM outcome WHERE metric = 'messages'
                                   ORDER BY variant, value" | xargs)" = "4 9 2 3" ]
outcome $? "each variant follows the swept key that it has"
shows 2 "arity: unknown key" "a swept key that no variant has is an error" \
    check "${variants[@]:0:2}" 'overlay.nodes = 4' '[sweep]' 'overlay.arity = 2, 3'
shows 0 'does not apply to the variant without this key: calm' "a swept key of a section that only one variant has" \
    one_line check '[overlay]' 'kind = ring' 'nodes = 9' '[variant calm]' 'network.loss = 0 %' '[variant hit]' \
    'failure.f.kind = crash' '[sweep]' 'failure.f.fraction = 10 %, 20 %'

# says 'LINE;LINE;…' TEXT...: a scenario with these lines has one error for each text, in this order.  The sections that
# the lines lack are added.
says() {
    local lines=$1 wanted errors wrong=0 i
    wanted=("${@:2}")
    [[ $1 = *'[network'* ]] || lines+=';[network];latency = 1 ms'
    [[ $1 = *'[overlay'* || $1 = *'[topology'* ]] || lines+=';[overlay];kind = ring;nodes = 9'
    [[ $1 = *'[protocol'* ]] || lines+=';[protocol];kind = flood'
    [[ $1 = *'[workload'* ]] || lines+=';[workload w];kind = publish'
    tr ';' '\n' <<< "$lines" > s.ini

    "$BANYAN" check s.ini > /dev/null 2> errors.txt && wrong=1
    mapfile -t errors < errors.txt
    [ ${#errors[@]} = ${#wanted[@]} ] || wrong=1
    for i in "${!wanted[@]}"; do [[ ${errors[i]:-} = *"${wanted[i]}"* ]] || wrong=1; done
    [ $wrong = 0 ] || sed 's/^/# /' errors.txt
    outcome $wrong "$1"
}

publish='[workload w];kind = publish'
crash='[failure c];kind = crash;fraction = 10 %'
says '[overlay];kind = tree;nodes = 20;fanout = 3' "mean 'kary-tree'"
says '[variant t];overlay.kind = tree;overlay.fanout = 3' "mean 'kary-tree'"
says '[overlay];kind = kary-tree;nodes = 20;fanout = 3' "mean 'arity'"
says '[overlay];kind = edges;file = g3.edgelist' "mean 'file'"
says '[overlay];kind = file;file = g3.edgelist' "mean 'path'"
says '[topology];type = mesh;n = 1k;k = 4' "mean 'overlay'" "mean 'kind'" "mean 'random-regular'"
says '[overlay];kind = random-regular;n = 1k;k = 4' "mean 'nodes'" "mean 'degree'"
says '[protocol];kind = memberlist;interval = 200 ms;[overlay];nodes = 9' "mean 'gossip-interval'"
says '[protocol];kind = flood;probability = 70 %' "mean 'forward-probability'"
says '[zeromq out];type = pub' "mean 'zmq'" "'processes' is missing"
says "$crash;select = random;[overlay];kind = scale-free" 'use one of: at,' "mean 'barabasi-albert'"
says "$crash;select = random;[overlay];nodes = 9;[variant r];overlay.kind = ring" 'use one of: at,'
says "$crash;select = random;[overlay];nodes = 9;[variant c];overlay.kind = cyclon" "mean '[overlay] select'"
says '[protocol];kind = gossip;rounds = 5;[overlay];nodes = 9' 'infect = forever'
says '[overlay];nodes = 9' "'kind' is missing"
says '[protocol];kind = gossip;[overlay];nodes = 9;degree = 4' 'random-regular'
says '[protocol];kind = gossip;[overlay];kind = complete;nodes = 9;degree = 4' "mean '[protocol] fanout'"
for kind in gossip rumour; do
    printf '%s\n' "${base[@]/flood/$kind}" '[overlay]' 'nodes = 25' > s.ini
    implied=$("$BANYAN" run s.ini --fresh --format csv --metric messages) &&
        [ "$implied" = "$("$BANYAN" run s.ini --fresh --format csv --metric messages --set overlay.kind=complete)" ]
    outcome $? "$kind assumes a complete overlay"
done
says "$publish;count = 100" "mean 'publications'"
says "$publish;chunk = 4" "mean 'packets'"
says "$publish;subscribers = g;[group g];members = 3" "mean 'group'"
says "$publish;group = 20 %" '[group NAME] with members = 20 %'
says "$publish;deadline = 1 s" "mean '[scenario] deadline'"
says "$publish;rate = 10 msg/s;duration = 10 s" "write 'rate = 10 /s'"
says "$publish;frequency = 4 msg/s" "mean 'interval'" "mean 'interval = 250 ms'"
says "$publish;frame_size = 1 kB" "mean 'size'"
says '[workload];kind = publish;size = 3' '[workload NAME]' 'unit missing'
says '[protocol];kind = tree;repair = yes' "mean 'grandparent'"
says '[protocol];kind = tree-mesh;repair = true' "mean 'grandparent'"
says '[protocol];kind = tree;retransmit = yes' "mean 'recover'"
says '[protocol];kind = flood;TTL = 3' "mean 'hop-limit'"
says '[protocol];kind = flood;transport = tcp' "mean 'over'" "mean 'connection'"
says '[protocol];kind = pull' "mean 'mesh-pull'"
says '[protocol];kind = direct' "mean 'unicast'"
says '[protocol];kind = mine-alone' 'add --plugin'
says '[protocol];kind = hyparview' 'a kind of [overlay]'
says '[failure c];kind = churn;uptime = 10 min;downtime = 1 min' "mean 'session'"
says '[churn];session = 10 min;downtime = 1 min' '[failure NAME] with kind = churn'
says '[failure s];kind = slow;count = 1;factor = 2;upload = 1 Mbit/s' "[nodes NAME] with 'members' and network.upload"
says '[failure c];kind = crash;count = 20 %' "mean 'fraction = 20 %'"
says "$crash, 20 %;count = 1x" "'failure.c.fraction = 10 %, 20 %' in a section [sweep]" 'not a whole number'
says '[nodes weak];members = 2;bandwidth = 1 Mbit/s' "mean 'network.upload'"
says "$crash;[sweep];fraction = 10 %, 20 %" "mean 'failure.c.fraction'?"
says "$crash;[sweep];c.fraction = 10 %, 20 %" "mean 'failure.c.fraction'?"
says "$crash;[sweep];nodes = 10, 20" "mean 'overlay.nodes'?"
says "$crash;${crash/ c]/ d]};[sweep];failure.fraction = 10 %, 20 %" "'failure.c.fraction' or 'failure.d.fraction'"
says '[variant v];protocol = epidemic' "mean 'protocol.kind'" "mean 'gossip'"
says '[network];latency = 1 ms;loss-burst = 4;clusters = 3' 'loss = gilbert-elliott' "mean 'sites'"
says '[failure f];kind = crash;count = 2;spread = 1 s' 'at = uniform'
says '[expect e];metric = reliability;op = >=;value = 0.9' "mean 'delivery_ratio'" "mean 'ge'"

shows 0 '^ *delivery_ratio, a metric' "explain finds a metric by its words" "$BANYAN" explain 'delivery ratio'
shows 0 '^  bytes_per_byte, a metric' "and by a synonym" "$BANYAN" explain overhead
shows 0 '^  session, a key of the failure churn' "explain finds a key by a synonym" "$BANYAN" explain uptime
shows 0 '^  mesh-pull \(protocol\)' "and a kind" "$BANYAN" explain swarm
for pair in redelivery:delivery-limit 'dead letter:delivery-limit' maxReceiveCount:backout-threshold \
    SQS:visibility-timeout 'poison pill:poison' 'crash loop:on-poison' 'retry forever:max-attempts'; do
    shows 0 "^  ${pair#*:}[ ,]" "explain knows '${pair%:*}'" "$BANYAN" explain "${pair%:*}"
done
for word in ejection outlier 'circuit breaker'; do
    shows 0 'not simulated' "explain knows '$word'" "$BANYAN" explain "$word"
done
shows 0 '^  link-cut \(failure\)' "explain knows a cut of one direction" "$BANYAN" explain 'asymmetric partition'
shows 0 'value +bandwidth$' "explain offers no distribution where none is allowed" "$BANYAN" explain overlay.rate
check '[overlay]' 'kind = ring' 'nodes = 9' > /dev/null
shows 2 'did you mean .*latency_p99_ms' "--metric names the metrics" "$BANYAN" run s.ini -o out --metric latency
shows 0 "confirm: has no effect, because 'resend-unconfirmed'" "an overridden confirm passes --strict, with a note" \
    one_line "$BANYAN" check --strict "$scenarios/ipc/amqp-broker-restart.ini" --set producer.careful.confirm=no
echo "1..$n"
