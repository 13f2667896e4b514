#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `explain` finds words in values and descriptions, and its examples can be run.
set -u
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
shows 2 "did you mean 'gossip'" "a misspelled name is still corrected" "$BANYAN" explain gosip
shows 2 'unknown name' "a word that occurs nowhere is an error" "$BANYAN" explain '%s%n'
! "$BANYAN" explain gossip | grep -q 'Also related'
outcome $? "the description of a kind has no list"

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
