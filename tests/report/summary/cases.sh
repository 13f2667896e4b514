#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios whose answer is easily false or misleading; the key `answer`; the tables of run, compare and verify.
set -u
cases=$(realpath "$(dirname "$0")/cases")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../../cli/functions"

# Prints the output of a command as one line.
joined() { "$BANYAN" "$@" 2>&1 | sed 's/─//g; s/^    \([^ ]\)/\1/' | tr '\n' ' '; return "${PIPESTATUS[0]}"; }
document() { "$BANYAN" report "$1" -o page.html > /dev/null && cat page.html; }

# says CASE PATTERN WHAT OPTION...
says() { shows 0 "$2" "$3" joined run "$cases/$1.ini" -j 1 "${@:4}"; }
lacks() { ! grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }

# The worst window reaches a sixth: most nodes are two or three lossy hops away.
says after-is-during ' 1[5-7]\.[0-9] .* >[0-9][0-9.,]* ' "two failures at different times are described together" --details
says all-nodes-again ' 49\.[0-9] .* 99\.2 ' "8 of 999 nodes are deaf after a partition" \
    --set scenario.answer=delivery_ratio_end
says at-least-rounds-up ' 98\.6 ' "14 of 1,000 nodes are deaf"
says number-as-percent 'fanout .* 0\.5 +\?? +[0-9].* 1 +\?? +[0-9]' "a number below 1 is no share"
says duplicates-sentence ' 3 +33\.3 .* 3 +8 ' "one message comes nine times"
says with-cleo-nodes ' Cleo +50\.0 ' "a swept node has its name"
says 99-is-98.9 ' 5 +98\.9 ' "98.93 % is not 99 %"
lacks '\(%\).*\(%\)' "crashes at the start have no phases"
says latency-of-survivors 'tree [0-9. to]*[0-9]\* .* \* ' "the latency of few nodes has a mark" --set overlay.nodes=200
shows 0 '[0-9]\* .* \* ' "also in compare" joined compare results/latency-of-survivors --metric latency_p99_ms
shows 0 '>\* ' "also on the page" document results/latency-of-survivors
says detector-results-not-printed 'default .* [1-9][0-9.]+ +patient .* 0 +[^ 0-9]' "detectors are compared"
says variants-hide-received 'hwm-1 +58 .*conflate +58 .*conflate +530 ' "equal counts stay in the table"
says metric-needs-section-name 'consumer_last_s\[work\]' "--metric finds the sections" --metric consumer_last_s

two_variants 'replications = 3' > two.ini
"$BANYAN" run two.ini -o r --format none
two_variants 'replications = 3' 'answer = hops_mean, bytes' > two.ini
shows 0 '\(kB\).* [0-9.]+ to [0-9.]+ ' "answer adds a table, and repeats no run" joined run two.ini -o r
shows 0 'hops.svg.*bytes-sent.svg' "and the figures" joined plot r
shows 0 'colspan=.2.>[^<]*\(kB\)' "and the page" document r
shows 0 'maximum +hop' "--set changes the answer" joined run two.ini -o r --set scenario.answer=hops_max
two_variants 'answer = hops_mean, delivery_ration' > wrong.ini
shows 2 "wrong.ini:2: .*did you mean 'delivery_ratio'" "an unknown metric is an error" "$BANYAN" check wrong.ini
two_variants 'replications = 3' 'answer = repair_ms' > two.ini
shows 0 'repair .* not measured' "a metric without a value is named" joined run two.ini -o r

{ two_variants 'replications = 2'; echo 'network.loss = 0 % .. 20 % step 1 %'; } > many.ini
"$BANYAN" compare many.ini --format md > out
[ "$(grep -cE '^\| [0-9]' out)" = $((42 + 2 * 42 + 42 + 2 * 42)) ]; outcome $? "compare has all rows of two swept keys"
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
    for format in markdown md; do
        shows 0 '\| [0-9]\.[0-9]{2} (\([^|]*\) )?\|' "${words[0]}: $format" "$BANYAN" "${words[@]}" $format
    done
    for format in latex tex; do
        shows 0 '& [0-9]\.[0-9]{2}( &|\\makebox.*\(.*\))' "${words[0]}: $format" "$BANYAN" "${words[@]}" $format
    done
    shows 2 "did you mean 'csv'" "${words[0]}: an unknown format" "$BANYAN" "${words[@]}" csw
done

# In a chain of five nodes with 10 ms per hop, the last node is 40, 30 and 20 ms from the sources 0, 1 and 2.
printf '%s\n' '[network]' 'latency = 10 ms' '[overlay]' 'kind = kary-tree' 'arity = 1' 'nodes = 5' '[protocol]' \
    'kind = flood' > chain.ini
for source in 0 1 2; do printf '[workload w%s]\nkind = publish\npublications = 1\nsource = %s\n' $source $source; done >> chain.ini
"$BANYAN" run chain.ini --replications 1 --format csv > out
[ "$(grep ',reach_all_' out | cut -d , -f 3,4 | xargs)" = "reach_all_p50_ms,30 reach_all_max_ms,40 reach_all_share,1" ]
outcome $? "the median and the largest time until all nodes have a publication"
shows 0 ' 40\.0 .* 100\.0 ' "a deadline of 25 ms changes neither" \
    joined run chain.ini --replications 1 --fresh --set scenario.deadline=25ms --metric reach_all_max_ms,reach_all_share
echo "1..$n"
