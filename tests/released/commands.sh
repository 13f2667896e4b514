#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios and command lines of 0.1.0 that a list of names cannot check.
set -u
release=$(cd "$(dirname "$0")" && pwd)/0.1.0
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../cli/functions"

shows 0 '' "precision below 0.001 %" "$BANYAN" check "$release/file.ini" --set 'scenario.precision=0.0001 %'
{ cat "$release/calls.ini"; printf '%s\n' '[failure f]' 'kind = process-restart' 'target = server' 'value = x'; } > value.ini
shows 0 '' "the key value of process-restart" "$BANYAN" run value.ini -o value

traced() { "$BANYAN" run "$release/file.ini" --set "record.trace=$1" -o out --fresh --replications 1; }
shows 0 '' "a trace in a directory" traced traces/all/run.tsv
[ -s out/traces/all/run-flood-0-0.tsv ] && [ -s out/traces/all/run-gossip-0-0.tsv ]
outcome $? "it is below the results"
for path in ../run.tsv "$PWD/run.tsv" traces/../../run.tsv ./results.db traces/; do
    shows 2 'below the results directory' "trace = ${path/$PWD/} is refused" traced "$path"
done
mkdir elsewhere
ln -s ../elsewhere out/link
traced link/run.tsv 2>&1 | grep -q 'symbolic link' && [ -z "$(ls elsewhere)" ]
outcome $? "a trace does not follow a symbolic link"

traced off > /dev/null 2>&1
shows 0 'film.svg' "plot --animate --format svg" "$BANYAN" plot out --animate --format svg
[ "$(grep -l '</svg>' out/plots/film-0??.svg | wc -l)" = 40 ] && grep -q '>0 ms after' out/plots/film-001.svg &&
    ! grep -q '>0 ms after' out/plots/film-040.svg
outcome $? "it writes 40 frames"
shows 0 'film.png' "plot --animate --format png" "$BANYAN" plot out --animate --format png
[ -s out/plots/film-040.png ]
outcome $? "it writes frames, too"
echo "1..$n"
