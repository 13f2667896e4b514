#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Combinations of keys give the right result, or a warning that says what decided it.
set -u
cases=$(cd "$(dirname "$0")/cases" && pwd)
# shellcheck source=tests/cli/functions
. "$cases/../../cli/functions"
cp "$cases"/*.ini .

# said CASE OPTION...: runs a case, and prints its output in one line, with plain blanks
said() {
    "$BANYAN" run "$1.ini" --fresh -j 1 "${@:2}" 2>&1 | tr '\n' ' ' | sed 's/\xc2\xa0/ /g; s/  */ /g'
    return "${PIPESTATUS[0]}"
}

# is CASE METRIC CONDITION: tests the rows of summary.csv for a metric, with mean, low, high, min, max, runs and variant
is() {
    awk -F, -v metric="$2" '
        NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i; next }
        $column["metric"] == metric {
            mean = $column["mean"]; low = $(column["mean"] + 1); high = $(column["mean"] + 2)
            min = $column["min"]; max = $column["max"]; runs = $column["n"]; variant = $column["variant"]
            rows++; wrong += !('"$3"')
        }
        END { exit !rows || wrong }' "results/$1/summary.csv"
}

# ---- wrong results ----
said threads-differ -o one > out && said threads-differ -o two --threads 2 > out && [ "$(rows one)" = "$(rows two)" ]
outcome $? "two threads give the same rows when publications are lost"
said streams-and-partition > out && is streams-and-partition delivery_ratio 'mean > 0.55 && mean < 0.7'
outcome $? "streams on a live overlay survive a partition"
for over in stream zeromq queue; do
    shows 0 ' 1 of 1\b' "$over sends again after a short partition" said streams-and-short-partition --set protocol.over=$over
done
said coded-source --strict > out && is coded-source deliveries 'mean == 2' && is coded-source delivery_ratio 'mean == 1'
outcome $? "the source of a coded publication is no receiver"
said live-overlay-seed --strict > out && is live-overlay-seed hops_mean 'min == max'
outcome $? "the seed of a live overlay makes the replications equal"
said flap-on-hyparview > out && is flap-on-hyparview delivery_ratio 'variant == "no-link" ? mean == 1 : mean < 0.05'
outcome $? "links of a live overlay flap"
said attack-on-nice --replications 1 > out && [ "$(grep ',messages,' results/attack-on-nice/summary.csv | cut -d, -f4 | sort -u | wc -l)" -gt 1 ]
outcome $? "attacks on a live overlay depend on 'by'"
said hyparview-contact --replications 20 > out && is hyparview-contact messages 'runs == 20'
outcome $? "HyParView takes a contact"

# ---- keys without an effect ----
timeout='detector-keys.ini:12: \[overlay\] detector-timeout: has no effect; it applies only if detector is swim'
shows 0 "^warning: $timeout" "check warns with file and line" "$BANYAN" check detector-keys.ini
shows 3 "warning: $timeout" "run warns, and the expectation decides the status" said detector-keys --replications 1
shows 2 "^$timeout" "check --strict refuses" "$BANYAN" check detector-keys.ini --strict
shows 2 "^$timeout" "run --strict refuses" "$BANYAN" run detector-keys.ini --strict -o refused
[ ! -e refused ]; outcome $? "and runs nothing"
shows 0 'applies +only if detector is swim' "explain gives the same condition" "$BANYAN" explain overlay.detector-timeout
shows 0 'The scenario is valid\.' "with the right detector there is no warning" \
    "$BANYAN" check detector-keys.ini --strict --set overlay.detector=swim --set 'overlay.detector-period=1 min'
shows 0 'prefetch: has no effect.*ack: has no effect' "ZeroMQ has no prefetch and no ack" said zeromq-keys --replications 1
shows 0 'quake\] x: has no effect.*city\] place: has no effect.*warning: the failure .(city|quake). hit nothing' \
    "a region without coordinates or names" said region-selects-nobody

cat > mine.c << 'END'
#include "core/condition.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN
typedef struct { bool retry; SimTime wait; } Config;
static const Param params[] = {
    { "retry", PARAM_BOOL, FIELD(retry), "no", 0, 0, "send again", NULL },
    { "wait", PARAM_DURATION, FIELD(wait), "1 s", 0, 0, "time until then", NULL },
    PARAM_END
};
KEY_CONDITIONS(params, { "wait", "retry = yes" })
static void publish(Node *self, const Message *message) { }
static void receive(Node *self, NodeId from, const Message *message) { }
static const Protocol mine = { .variant = { .name = "mine", .summary = "test", .params = params, .config_size = sizeof(Config) },
                               .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &mine, NULL };
END
read -ra glib <<< "$(pkg-config --cflags glib-2.0)"
"${CC:-cc}" -shared -fPIC -I"$cases/../../../sim" "${glib[@]}" mine.c -o mine.so
shows 0 'wait: has no effect; it applies only if retry is yes' "a plug-in declares conditions too" \
    "$BANYAN" check run-ends-too-early.ini --plugin ./mine.so --set protocol.kind=mine --set 'protocol.wait=2 s'

# ---- failures that hit nothing ----
shows 0 'at: the failure has no effect.*warning: the failure .c. hit nothing: it begins at 100 s, after the run ends \(19 s\)' \
    "a failure after the end" said failure-after-the-end
shows 0 'warning: the failure .crashes. could hit only 0 of 100 nodes, because spare = source' "all nodes are spared" \
    said all-sources-spared --replications 1 --set 'workload.news.interval=1 ms'
shows 0 'warning: the failure .crashes. could hit only' "compare repeats the warning of stored results" \
    "$BANYAN" compare results/all-sources-spared
"$BANYAN" report results/all-sources-spared --format md > out 2>&1 && grep -q 'Warning.* the failure' results/all-sources-spared/report.md
outcome $? "so does the report"
grep -q '"warnings": \[$' results/all-sources-spared/summary.json && grep -q 'could hit only' results/all-sources-spared/summary.json
outcome $? "and summary.json"

# ---- the set-up ----
shows 0 'warning: the run ended too early: at 19 s, 10 publications were still in flight' "a long chain" said run-ends-too-early
shows 2 'ended too early.*--strict: the results have 1 warning' "--strict also fails for a warning about results" \
    said run-ends-too-early --strict
shows 0 '^[^W]*warning: the run ended too early' "other formats have it on standard error" said run-ends-too-early --format none
said run-ends-too-early --strict --set 'scenario.drain=60 s' > out && is run-ends-too-early delivery_ratio 'mean == 1'
outcome $? "with the advised drain all nodes are reached, without a warning"
shows 0 'warning: the run ended too early' "copies wait for the uplink" said run-ends-before-delivery
shows 0 "warning: defaults, [a-z-]+: the failure 'crashes' and the first publication are both at 0 s" \
    "a crash at the first publication" said crash-at-first-publication
shows 0 'source had not joined yet. Set a later start' "a source that has not joined" said source-not-joined
! grep -q spare <<< "$output"; outcome $? "gets no advice about failures"

# ---- intervals ----
shows 0 '100.0 not proven .*no-miss-seen.ini:16: \[expect seven-nines\] is met, but not proven: 10 runs support 99.9926 %' \
    "seven nines hold, with a note" said no-miss-seen
is no-miss-seen delivery_ratio 'mean == 1 && high == 1 && (low ^ 49900 - 0.025) ^ 2 < 1e-8'
outcome $? "without a miss, the interval ends where no miss has the probability 2.5 %"
for goal in 0.9999 1; do
    sed "s/0.9999999/$goal/" no-miss-seen.ini > goal.ini
    "$BANYAN" run goal.ini -o results/no-miss-seen --strict > out 2>&1 && ! grep -qi 'not proven' out
    outcome $? "a goal of $goal gets no note"
done
shows 0 'note: too few runs.* --replications auto' "rare crashes need more runs" said rare-crashes --format none
shows 0 "replications auto[.]" "the screen says so too, and --strict accepts it" said rare-crashes --strict

if [ "${MODE:-}" = slow ]; then
    truth=$(awk 'BEGIN { for (d = 1; d < 8; d++) s += 2 ^ d * (254 - d) * (253 - d) * (252 - d) / (254 * 253 * 252); print s / 251 }')
    covered=0 kept=0 warned=0
    for seed in {1..200}; do
        said rare-crashes --seed "$seed" --format none > out
        if is rare-crashes delivery_ratio "low <= $truth && $truth <= high"; then covered=$((covered + 1)) kept=$((kept + 1))
        elif grep -qiE 'warning|too few runs' out; then kept=$((kept + 1)); fi
        said rare-crashes --seed "$seed" --replications 100 --set record.series=no --format none |
            grep -qiE 'warning|too few runs' && warned=$((warned + 1))
    done
    [ $kept -ge 180 ]; outcome $? "of 200 intervals, $covered cover $truth, and $kept cover it or warn"
    [ $warned -le 10 ]; outcome $? "with 100 replications, $warned of 200 warn"
fi
echo "1..$n"
