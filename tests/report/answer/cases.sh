#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios whose answer is easily false or misleading; the key `answer`; the tables of run, compare and verify.
set -u
cases=$(realpath "$(dirname "$0")/cases")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../../cli/functions"

# Prints the output of a command as one line.
joined() { "$BANYAN" "$@" 2>&1 | tr '\n' ' '; return "${PIPESTATUS[0]}"; }
document() { "$BANYAN" report "$1" -o page.html > /dev/null && cat page.html; }

# says CASE PATTERN WHAT OPTION...
says() { shows 0 "$2" "$3" joined run "$cases/$1.ini" -j 1 "${@:4}"; }
lacks() { ! grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }

says after-is-during '% of the nodes that are up are reached' "two failures at different times are described together"
lacks 'fter the failure' "the start of a failure is not the end of another"
says all-nodes-again 'After the failure, 99.2 % of the nodes are reached' "8 of 999 nodes are deaf after a partition"
says at-least-rounds-up 'At least 98.6 % of the nodes' "14 of 1,000 nodes are deaf"
says members-of-unused-group 'of the nodes are reached' "an unused group has no members to reach"
says number-as-percent 'with fanout = 0.5; .* with fanout = 1\.' "a number below 1 is no share"
says threshold-reversed 'at least 9[0-9.]+ % of the nodes are reached (only )?with fanout = (4 or more|6)' "a limit has a direction"
says duplicates-sentence 'sent: 3\. .* received: 9\. Duplicates: 8\. .*delivered: 0\.' "one message comes nine times"
says with-cleo-nodes '50 % with crashed node = Cleo.* Cleo +50 .* Finn +67 .* Ben +83 ' "names are sorted by damage"
says 99-is-98.9 ' 5 +98\.9 ' "98.93 % is not 99 %"
lacks 'time to recover' "nothing recovers from crashes at the start"
says cheapest-leaves-out-control 'mesh-pull sends .* messages per node reached, and flood' "control messages count"
survivors='Latency counts only the nodes that were reached: [0-9]+ % for tree'
says latency-of-survivors "$survivors" "the latency of few nodes has a caveat" --set overlay.nodes=200
shows 0 "$survivors" "also in compare" joined compare results/latency-of-survivors
shows 0 "$survivors" "also on the page" document results/latency-of-survivors
says recovery-time-omits-never 'Time to recover counts only the failures with a recovery: [0-9]+ %' \
    "a time that many runs never reach has a caveat" --metric recovery_ms
says detector-results-not-printed 'False suspicions: 0 for patient; [1-9][0-9]+ for default' "detectors are compared"
says variants-hide-received 'received: 59 .* dropped: 0 for hwm-1; 530 for conflate' "equal counts stay in the answer"
says metric-needs-section-name 'consumer_last_s\[work\]' "--metric finds the sections" --metric consumer_last_s

# The variants are the same experiment.  At the 5 % level, 4 or more of 20 seeds differ with a chance below 2 %.
missing=0
for seed in $(seq 20); do
    joined run "$cases/ranks-equal-variants.ini" --seed "$seed" --fresh -j 1 | grep -q 'No two variants differ' ||
        missing=$((missing + 1))
done
[ $missing -le 3 ]; outcome $? "equal variants are rarely said to differ: $missing of 20"

two_variants 'replications = 3' > two.ini
"$BANYAN" run two.ini -o r --format none
two_variants 'replications = 3' 'answer = hops_mean, bytes' > two.ini
shows 0 'Hops with .*: [0-9.]+.* for mesh\. Bytes sent: ' "answer chooses the sentences, and repeats no run" joined run two.ini -o r
shows 0 'hops.svg.*bytes-sent.svg' "and the figures" joined plot r
shows 0 'Hops with ' "and the page" document r
shows 0 'Most hops with ' "--set changes the answer" joined run two.ini -o r --set scenario.answer=hops_max
two_variants 'answer = hops_mean, delivery_ration' > wrong.ini
shows 2 "wrong.ini:2: .*did you mean 'delivery_ratio'" "an unknown metric is an error" "$BANYAN" check wrong.ini
two_variants 'replications = 3' 'answer = repair_ms' > two.ini
shows 0 'No run has a value for "time to repair"' "a metric without a value is named" joined run two.ini -o r

{ two_variants 'replications = 2'; echo 'network.loss = 0 % .. 20 % step 1 %'; } > many.ini
"$BANYAN" compare many.ini > out
[ "$(wc -l < out)" -le 24 ] && grep -q 'of 42 rows' out; outcome $? "compare has 24 lines for two swept keys"
printf '%s\n' '[scenario]' 'drain = 100 ms' '[network]' 'latency = 20 ms' '[overlay]' 'kind = ring' 'nodes = 4' \
    '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 1' 'start = 0 s' > small.ini
for command in "run two.ini -o r" "compare r" "verify small.ini --replications 2"; do
    read -ra words <<< "$command --metric hops_mean --format"
    [ "$("$BANYAN" "${words[@]}" csv 2> /dev/null | tail -n +2 | grep -vc ',hops_mean,')" = 0 ]
    outcome $? "${words[0]}: CSV has only the chosen metric"
    shows 0 ',hops_mean,' "${words[0]}: CSV" "$BANYAN" "${words[@]}" csv
    "$BANYAN" "${words[@]}" json 2> /dev/null > out
    [ "$(sqlite3 :memory: "SELECT DISTINCT value ->> 'metric' FROM json_each(CAST(readfile('out') AS TEXT), '$.comparisons')")" = hops_mean ]
    outcome $? "${words[0]}: JSON"
    shows 0 '^\| hops ' "${words[0]}: Markdown" "$BANYAN" "${words[@]}" markdown
    shows 0 '^hops & ' "${words[0]}: LaTeX" "$BANYAN" "${words[@]}" latex
    shows 2 "did you mean 'csv'" "${words[0]}: an unknown format" "$BANYAN" "${words[@]}" csw
done

# In a chain of five nodes with 10 ms per hop, the last node is 40, 30 and 20 ms from the sources 0, 1 and 2.
printf '%s\n' '[network]' 'latency = 10 ms' '[overlay]' 'kind = kary-tree' 'arity = 1' 'nodes = 5' '[protocol]' \
    'kind = flood' > chain.ini
for source in 0 1 2; do printf '[workload w%s]\nkind = publish\npublications = 1\nsource = %s\n' $source $source; done >> chain.ini
"$BANYAN" run chain.ini --replications 1 --format csv > out
[ "$(grep ',reach_all_' out | cut -d , -f 3,4 | xargs)" = "reach_all_p50_ms,30 reach_all_max_ms,40 reach_all_share,1" ]
outcome $? "the median and the largest time until all nodes have a publication"
shows 0 'time to reach all nodes counts only the publications that got so far: 33 %' "with a deadline of 25 ms, one of three" \
    joined run chain.ini --replications 1 --fresh --set scenario.deadline=25ms --metric reach_all_max_ms
echo "1..$n"
