#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Captions, reports and the terminal describe the settings that ran, wherever they were set.
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
cp "$here"/settings/*.ini .

study() {               # NAME OPTION...: runs NAME.ini, and draws its figures
    "$BANYAN" run "$1.ini" -o "$1" "${@:2}" > "$1.txt" && "$BANYAN" plot "$1" > /dev/null
}
words() { sed 's/\xc2\xa0/ /g' "$@" | tr -s '\n ' ' '; }
setup() { sed '/Scenario:/d; /Sweep:/,$d' "$1/plots/setup.md" | tr -d '*' | words; }
report_setup() {
    "$BANYAN" report "$1" --format md > /dev/null && sed -n '/^- ..Scenario/,/^$/p' "$1/report.md" | words
}

study caption-of-variant
shows 0 'line: a chain[^8]*$' "a variant's overlay loses the keys of the file's overlay" setup caption-of-variant
shows 0 '30 % of the nodes.* crash' "a failure that only the variant has is described" setup caption-of-variant
shows 0 'bursts of 2 every 5 s' "bursts are described" setup caption-of-variant
shows 0 'mesh\*: [^*]* 8 [^*]*\*line\*: [^8]*$' \
    "the report gives the degree only for the variant that has one" report_setup caption-of-variant

study deadline-on-downtime
shows 1 '^0$' "a figure of downtimes has the deadline only in its set-up" \
    grep -ci 'deadline\|later copies' <(sed 's/; deadline [0-9][^;]*$//' deadline-on-downtime/plots/down.caption.md)

study chain --set 'scenario.deadline = 55 ms' --set network.latency=50ms --set overlay.nodes=21
shows 0 'deadline (of )?55 ms' "the terminal reads --set with spaces" words chain.txt
shows 0 '21 nodes.*(50 ms.*55 ms|55 ms.*50 ms)' "the report has the values of --set" report_setup chain
"$BANYAN" report chain > /dev/null
shows 1 '^0$' "the options of --set are listed apart" grep -c '?network.latency' chain/report.html

# The terminal, the report and setup.md describe the same.
printf '%s\n' '[plot p]' '[failure c]' 'kind = churn' 'session = exponential(5 min)' 'downtime = 1 s' \
    'spare = source' >> restart.ini
study restart
"$BANYAN" report restart --format md > /dev/null
fields='20 nodes; .* 39.5 s.*latency 10 ms.* node 0 sends 60 publications of 1 kB, one every 500 ms.*node 1 crashes at 10 s and restarts 5 s later.*churn.* from 0 s; each is up for 5 min on average, then down for exactly 1 s'
for file in restart.txt restart/report.md restart/plots/setup.md; do
    shows 0 "$fields" "$file has the set-up" words "$file"
done
for file in restart/plots/{p.caption,summary.caption,summary.table}.md; do
    shows 0 '20 nodes; node 1 crashes at 10 s and restarts 5 s later.*churn' "$file has the failures" words "$file"
done

{ sed '/^\[failure c/,$d' restart.ini; printf '%s\n' 'x = variant' 'at = 5 s' '[sweep]' 'failure.f.at = 5 s, 9 s'; } > swept.ini
study swept
shows 0 'Failure time: 5 s.* node 1 crashes at 5 s' "a caption describes the sweep points of its figure" \
    words swept/plots/p.caption.md

{ cat chain.ini; printf '%s\n' '[failure l]' 'kind = loss' 'loss = 20 %' 'nodes = 3..4' '[failure a]' 'kind = attack' \
    '[sweep]' 'failure.a.count = 0, 2'; } > amounts.ini
"$BANYAN" run amounts.ini > amounts.txt 2>&1
shows 0 '20 % at nodes 3 to 4 from 0 s .*0 or 2 nodes .*crash at 0 s' "a row without a hit counts" words amounts.txt

{ cat chain.ini; printf '%s\n' '[failure l]' 'kind = loss' 'loss = 20 %' 'count = 2' '[failure p]' 'kind = pause' \
    'until = 1 s' '[sweep]' 'failure.p.count = 1, 3'; } > counts.ini
"$BANYAN" run counts.ini > counts.txt 2>&1
shows 0 '20 % at 2 nodes from 0 s 1 or 3 nodes freeze' "nodes that stay up are counted too" words counts.txt

{ cat chain.ini; printf '%s\n' '[failure c]' 'kind = churn' 'session = exponential(2 s)' 'downtime = 2 s' \
    'spare = none'; } > absent.ini
"$BANYAN" run absent.ini --replications 8 > absent.txt 2>&1
shows 0 ' 10 publications of' "the head counts the publications that were due" words absent.txt

{ cat chain.ini; printf '%s\n' '[failure r]' 'kind = region' 'below = 3' '[sweep]' 'failure.r.effect = crash, isolate'; } > cut.ini
"$BANYAN" run cut.ini > cut.txt 2>&1
shows 0 'subtree of node 3 fail at 0 s' "isolated nodes are not counted as 0" words cut.txt

# The same values from each of the four layers.
values=('network.loss = 2.5 %' 'overlay.kind = kary-tree' 'overlay.arity = 3' 'workload.news.size = 2 kB'
        'failure.c.kind = crash' 'failure.c.at = 1 s' 'failure.c.fraction = 20 %')
sed 's/^latency.*/&\nloss = 2.5 %/; s/^kind = chain/kind = kary-tree/; s/^nodes.*/&\narity = 3/
     s/^kind = publish/&\nsize = 2 kB/' chain.ini > file.ini
printf '%s\n' '[failure c]' 'kind = crash' 'at = 1 s' 'fraction = 20 %' >> file.ini
{ cat chain.ini; printf '%s\n' '[variant default]' "${values[@]}"; } > variant.ini
{ cat chain.ini; printf '%s\n' '[sweep]' "${values[@]}"; } > sweep.ini
cp chain.ini set.ini
study file
study variant
study sweep
study set "${values[@]/#/--set=}"
shows 0 '2.5 %.*3 children.*2 kB.*20 % of the nodes crash at 1 s' "the file's values are described" setup file
for layer in variant sweep set; do
    diff <(setup file) <(setup $layer) >&2
    outcome $? "the set-up is the same with values from the layer '$layer'"
    report_setup $layer | grep -q '2.5 %.*3 children.*2 kB.*20 % of the nodes crash at 1 s'
    outcome $? "and the report has these values"
done

# Results whose plug-in and data file are missing.
sqlite3 sweep/results.db "UPDATE meta SET value = replace(replace(value, 'kind = flood', 'kind = gone
shouts = 7'), 'latency = 10 ms', 'latency = matrix(gone.csv)') WHERE key = 'scenario'"
"$BANYAN" report sweep --format md > /dev/null
shows 0 'matrix.*gone.csv.*kind = gone shouts = 7' "a missing plug-in or file loses no setting" words sweep/report.md
echo "1..$n"
