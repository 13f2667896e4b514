#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What an upgrade must not break: exit statuses, metrics, the places of columns, and the meaning of a written default.
set -u
cases=$(cd "$(dirname "$0")/cases" && pwd)
# shellcheck source=tests/cli/functions
. "$cases/../../cli/functions"
cp "$cases"/* .

# ---- a metric without a value is empty, not unknown ----
empty() { "$BANYAN" run metric-without-value.ini --fresh "$@"; }
shows 0 '"latency_p99_ms": \{"mean": null, "ci95": null, "n": 0,' "no value is null in JSON" \
    empty --format json --metric latency_p99_ms
shows 0 '^default,\{\},latency_p99_ms,,,,0,,,$' "and empty in CSV" empty --format csv --metric latency_p99_ms
shows 0 "^note: --metric: no run has a value of 'latency_p99_ms'" "a table has a note" \
    empty --metric latency_p99_ms --metric latency_p99_ms --metric messages --strict
{ cat metric-without-value.ini; printf '%s\n' '[variant a]' '[variant b]' 'protocol.kind = gossip'; } > two.ini
shows 0 '^b,a,\{\},hops_mean,,,,,,0,' "compare has an empty row" "$BANYAN" compare two.ini --format csv --metric hops_mean
for name in latency_p98_ms 'latency_p99_ms[group.none]' failure_none_links; do
    shows 2 'the results have no metric' "$name is unknown" empty --format json --metric "$name"
done
for name in delivery_ratio never_counted; do
    shows 2 'ValueError: my mistake' "--metric $name does not hide a failed run" \
        "$BANYAN" run metric-hides-failed-runs.ini --plugin broken.py --metric $name
done

# ---- flap without a list of links ----
links() { "$BANYAN" run flap-links-metric-gone.ini --fresh --format csv --metric failure_f_links "$@"; }
shows 0 ',failure_f_links,3,' "3 nodes have 3 pairs that flap" links
shows 0 ',failure_f_links,0,' "no pair flaps with a fraction of 0" links --set failure.f.fraction=0
shows 0 ',failure_f_links,19950,' "400 nodes: a quarter of 79,800 pairs is expected" \
    links --set overlay.nodes=400 --set failure.f.fraction=25%
# The source sends over each of its links that does not flap; the others are down for the whole run.
output=$("$BANYAN" run flap-links-metric-gone.ini --fresh -o pairs --format none --replications 20 --set overlay.nodes=2 \
             --set failure.f.fraction=50% --set 'failure.f.up=1 ns' --set 'failure.f.down=1000 h' 2>&1)
[ "$(sqlite3 pairs/results.db "SELECT count(DISTINCT a.value), sum(a.value + b.value <> 1) FROM metric a JOIN metric b
     USING (run) WHERE a.name = 'failure_f_links' AND b.name = 'delivery_ratio'")" = '2|0' ]
outcome $? "the pairs that are counted are those that flap"

# ---- columns ----
# keeps LINE SCENARIO: runs.csv begins with the columns that 0.3.0 wrote, which are in this line of columns-0.3.0.csv
keeps() {
    "$BANYAN" run "$2" --fresh -o columns --format none 2> /dev/null &&
        [[ $(head -n 1 columns/runs.csv), == "$(sed -n "$1p" columns-0.3.0.csv)",* ]] &&
        head -n 1 columns/runs.csv | grep 'failure_f_links' | grep -q mesh_degree
}
sed '/^\[variant named/,$d' columns.ini > unnamed.ini
{ sed '/^\[variant ring/,$d' columns.ini; printf '%s\n' '[variant other]' 'protocol.kind = plumtree'; } > complete.ini
keeps 1 columns.ini; outcome $? "a column stands where the first variant that had it put it"
keeps 2 unnamed.ini; outcome $? "metrics that a protocol has gained come after the columns of all variants"
keeps 3 complete.ini; outcome $? "so does the metric that a failure has gained"
"$BANYAN" merge columns -o merged > /dev/null 2>&1 && cmp -s columns/runs.csv merged/runs.csv
outcome $? "merge keeps the order"

# ---- GossipSub ----
# equal OPTION...: true if both variants have the same numbers in runs.csv, and nothing is said about implementations
equal() {
    "$BANYAN" run gossipsub-default-written.ini --fresh -o gossipsub --format none "$@" 2> said &&
        [ "$(tail -n +2 gossipsub/runs.csv | cut -d , -f 2- | sort -u | wc -l)" = 2 ] && ! grep -q implementations said
}
equal; outcome $? "a written default changes nothing"
shows 0 '^default-written,\{\},idontwants,0,' "the scenario keeps its metrics" cat gossipsub/summary.csv
sed -i 's/idontwant = no/p1-weight = 0.5/' gossipsub-default-written.ini
equal && grep -q 'p1-weight: has no effect' said; outcome $? "nor does a key without effect"
sed -i 's/p1-weight = 0.5/idontwant = yes/' gossipsub-default-written.ini
mixed="^note: 'plain' and 'default-written' use different implementations of gossipsub"
shows 0 "$mixed" "run says that the variants use both implementations" \
    "$BANYAN" run gossipsub-default-written.ini -o mixed --format json --strict
shows 0 "$mixed" "so does compare" "$BANYAN" compare mixed --format csv
{ sed '/^\[variant/,$d' gossipsub-default-written.ini; printf '%s\n' '[sweep]' 'protocol.d-out = 0, 2'; } > swept.ini
shows 0 "'d-out = 0' and 'd-out = 2' use different" "also in a sweep" one_line "$BANYAN" check swept.ini
"$BANYAN" run gossipsub-default-written.ini -o same --set protocol.preset=spec --format none 2> said && ! grep -q note said
outcome $? "with a preset for all there is no note"
echo "1..$n"
