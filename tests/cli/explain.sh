#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `explain` finds words in values and descriptions, and its examples can be run.
set -u
glossary=$(realpath "$(dirname "$0")/../../sim/docs/glossary.md")
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/functions"

shows 0 '^  detector = .*swim.*, a key of \[overlay\]' "a value leads to its key" "$BANYAN" explain swim
shows 0 '^  detector = .*swim' "letter case does not matter" "$BANYAN" explain SWIM
shows 0 '^  repair = .*backup.*, a key of the protocol tree' "a value leads to its kind" "$BANYAN" explain backup
shows 0 '^  over-retry, a key of \[protocol\]' "a key leads to related keys" "$BANYAN" explain retry
shows 0 '^retry, a key of the overlay cyclon' "the key itself is still described" "$BANYAN" explain retry
shows 0 '^  load_gini, a metric' "metrics are searched" "$BANYAN" explain gini
shows 0 '^  plumtree \(protocol\): source: ' "sources are searched" "$BANYAN" explain Leit
shows 0 '^  hyparview \(overlay\)' "the middle of a word is found" "$BANYAN" explain parview
shows 0 'a key of \[scenario\]' "several words are found" "$BANYAN" explain 'confidence interval'
for pair in majority:quorum.67 quorum:quorum.67 finality:quorum_time dedup:forget-after seen-ttl:forget-after catch-up:catch_up \
    peak:upload_peak_mbit_s import:include each:members per-site:members cross-region:site_bytes latex:--format; do
    shows 0 "${pair#*:}" "the word '${pair%:*}' leads to its feature" "$BANYAN" explain "${pair%:*}"
done
shows 2 "did you mean 'gossip'" "a misspelled name is still corrected" "$BANYAN" explain gosip
shows 2 'unknown name' "a word that occurs nowhere is an error" "$BANYAN" explain '%s%n'
! "$BANYAN" explain gossip | grep -q 'Also related'
outcome $? "the description of a kind has no list"

"$BANYAN" list > overview
[ "$(wc -l < overview)" -le 60 ] && ! grep -qE '.{81}' overview
outcome $? "list fits one screen"
for list in networks overlays protocols workloads failures metrics sections distributions commands; do
    grep -q "^$list: " overview && "$BANYAN" list $list | grep -q '^  '
    outcome $? "list points to the list of $list"
done

unknown=
while IFS='|' read -r _ heading _; do
    heading=${heading# } heading=${heading% }
    IFS=, read -ra terms <<< "$heading"
    for term in "${terms[@]}"; do
        read -ra parts <<< "$term"
        [[ $("$BANYAN" explain "${parts[@]}") = "$heading: "* ]] || unknown+=" '$term'"
    done
done < <(sed '1,/^|---/d' "$glossary")
[ -s "$glossary" ] && [ -z "$unknown" ]
outcome $? "every word of the glossary gets its definition first$unknown"
shows 0 '^delivery_ratio, a metric' "a term of two words leads to its metric" "$BANYAN" explain delivery ratio
shows 0 '^mesh, a key of' "a key follows the term of the same name" "$BANYAN" explain mesh
shows 0 '^warm-up: ' "a term is found in any spelling" "$BANYAN" explain Warm up
for pair in overlay.degree:random-regular overlay.arity:kary-tree protocol.fanout:gossip; do
    "$BANYAN" explain "${pair%:*}" | sed -n 1p | grep -q " ${pair#*:}: "
    outcome $? "${pair%:*} begins with the usual kind, ${pair#*:}"
done

{
    printf '%s\n' '[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' '[overlay]' 'kind = ring' \
        '[workload news]' 'kind = publish' '[failure crashes]' 'kind = crash' 'spare = source'
    for section in variant sweep; do "$BANYAN" explain $section | sed -n '/^  example: /,/^$/s/^    //p'; done
} > examples.ini
"$BANYAN" run examples.ini -o out --format none 2>&1 | sed 's/^/# /'
[ "$(grep -cE '^(tree|mesh),' out/runs.csv)" = 12 ]
outcome $? "the examples of variant and sweep give 2 variants at 6 points"

"$BANYAN" explain socket_delivered | grep -q 'unit  *B$' && "$BANYAN" explain zmq_delivered | grep -q 'unit  *messages$'
outcome $? "the counters of sockets have the unit of bytes, and those of ZeroMQ that of messages"
echo "1..$n"
