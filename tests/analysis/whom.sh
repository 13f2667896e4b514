#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `tune` and `sensitivity` look at the nodes that `run` speaks of.
set -u
cases=$(realpath "$(dirname "$0")/../report/summary/claims")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../cli/functions"

joined() { "$BANYAN" "$@" 2>&1 | tr -s '\n ' ' '; return "${PIPESTATUS[0]}"; }

shows 0 ' flood is the cheapest setting that meets' "a goal on a p99 needs 99 % of the nodes" joined tune "$cases/p99-goal.ini" -j 1
shows 3 'No setting .* misses 9[0-9.]* % in time' "if none has them, tune says so" \
    joined tune "$cases/p99-goal.ini" -j 1 --fresh --set protocol.kind=tree --set network.loss=1%
shows 3 'is not met: 93\.9 % arrive within' "and so does run" joined run "$cases/p99-goal.ini" -j 1 --format none
shows 0 '^note: .*ranking by delivery ratio .*"plumtree" is now above "gossip".* other random seeds' "sensitivity watches the metric of run" \
    joined sensitivity "$cases/watched.ini" -j 1
shows 0 '"key":"protocol.timeout1"[^{]*"metric":"delivery_ratio"[^{]*"order":"reversed"' "and finds the timeout above the deadline" \
    joined sensitivity "$cases/watched.ini" -j 1 --format json
echo "1..$n"
