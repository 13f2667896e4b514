#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Protocols in Python give the results of the built-in ones and of formulas, and the same bytes for the same seed.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
cp "${here:?}/classics.py" .
run() { "$BANYAN" run "$@" --plugin classics.py --fresh --format none; }

cat > crashes.ini <<'END'
[scenario]
replications = 2
[network]
latency = uniform(10 ms, 100 ms)
loss = 2 %
[overlay]
nodes = 200
[workload news]
kind = publish
publications = 5
interval = 100 ms
[failure crashes]
kind = crash
at = uniform(0 s, 600 ms)
fraction = 20 %
spare = source
recover-after = 300 ms
END
# agree WHAT BUILT-IN PYTHON SETTING...
agree() {
    local sets=()
    for setting in "${@:4}"; do sets+=(--set "$setting"); done
    for kind in "$2" "$3"; do run crashes.ini -o "$kind" --set "protocol.kind=$kind" "${sets[@]}"; done
    local query="SELECT run, name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') AND name IN
                 (SELECT name FROM other.metric) ORDER BY 1, 2; SELECT * FROM delivery ORDER BY 1, 2, 3, 4"
    same "$1" "$(sqlite3 "$2/results.db" "ATTACH '$3/results.db' AS other; $query")" \
        "$(sqlite3 "$3/results.db" "ATTACH '$2/results.db' AS other; $query")"
}
mesh=(overlay.kind=random-regular overlay.degree=6)
agree "flood equals the built-in one, with crashes" flood shout "${mesh[@]}"
agree "so it does with the publication inside a dict" flood wrapped "${mesh[@]}"
agree "a tree equals the built-in one, with crashes" tree down overlay.kind=kary-tree overlay.arity=3
agree "flood equals the built-in one on a live overlay" flood wrapped overlay.kind=hyparview overlay.resend=yes \
    workload.news.start=300ms
agree "and with coded publications" flood shout "${mesh[@]}" workload.news.packets=4 \
    workload.news.needed=3
agree "and over connections" flood shout "${mesh[@]}" protocol.over=connection \
    network.upload=1Mbit/s scenario.ties=by-number

# Push gossip reaches the share s = 1 - exp(-fanout * s): 0.7968 for 2, and 0.9405 for 3.  One publication has a
# standard deviation of at most 0.015 at 2,000 nodes, so the mean of 20 is within 0.01.
cat > gossip.ini <<'END'
[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = complete
nodes = 2000
[protocol]
kind = push
[workload news]
kind = publish
[sweep]
protocol.fanout = 2, 3
[expect two]
metric = delivery_ratio
where = protocol.fanout=2
op = within
value = 0.7868 .. 0.8068
[expect three]
metric = delivery_ratio
where = protocol.fanout=3
op = within
value = 0.9305 .. 0.9505
END
run gossip.ini 2>&1 | sed 's/^/# /'
outcome "${PIPESTATUS[0]}" "gossip meets its closed form, in a sweep over its own key"

restless=(crashes.ini --set protocol.kind=restless --set overlay.kind=hyparview --replications 4
          --set overlay.nodes=60 --set workload.news.start=2s)
run "${restless[@]}" -o one -j 1
PYTHONHASHSEED=7 run "${restless[@]}" -o two -j 2
same "1 and 2 workers give equal rows" "$(rows one)" "$(rows two)"
shows 0 '^1$' "neighbor_up() is called" sqlite3 one/results.db \
    "SELECT min(value) > 60 FROM metric WHERE name = 'changes'"
shows 0 'one thread was used, because the protocol' "--threads says that it uses one" run "${restless[@]}" -o three \
    --threads 2
run "${restless[@]}" -o resumed --replications 2
"$BANYAN" run "${restless[@]}" -o resumed --plugin classics.py --format none
same "a resumed experiment gives equal metrics" "$(equal_part one/summary.csv)" "$(equal_part resumed/summary.csv)"
if ldd "$BANYAN" | grep -q libmpi && command -v mpirun > /dev/null; then
    mpirun --allow-run-as-root --oversubscribe -n 3 "$BANYAN" run "${restless[@]}" -o ranks --plugin classics.py \
        --format none
    same "MPI gives equal rows" "$(rows one)" "$(rows ranks)"
else
    echo "ok $((n += 1)) # SKIP MPI is not installed"
fi
echo >> classics.py
changed='reused, because an input file or plug-in has changed'
shows 0 "0 of 4 runs $changed" "the file is part of the hash" \
    "$BANYAN" run "${restless[@]}" -o one --plugin classics.py

echo 'seen = []' > helper.py
mine <<'END'
import helper
counters = ["seen"]
def publish(self, p):
    self.helper.seen.append(1)
    self.count("seen", len(self.helper.seen))
END
shows 0 ',seen,1,' "a module next to the file starts afresh in each run" ring --replications 3 -j 1
echo >> helper.py
shows 0 "0 of 3 runs $changed" "and is part of the hash" "$BANYAN" run ring.ini --plugin mine.py --replications 3
[ ! -e __pycache__ ]
outcome $? "nothing is written next to the file"

# Each publication is kept for a while, is sent in a batch, and waits in a timer.
mine <<'END'
counters = ["blocks", "kilobytes"]
def start(self):
    self.last = self.before = None
def publish(self, p):
    self.send(1, (1.5, "x" * 100, {p, self.last or p}))
    self.after(1, print, p).cancel()
    self.last = p
    if p.id in (500, 9999):
        import sys
        now = sys.getallocatedblocks(), int(open("/proc/self/statm").read().split()[1]) * 4
        if self.before:
            self.count("blocks", max(now[0] - self.before[0], 0))
            self.count("kilobytes", max(now[1] - self.before[1], 0))
        self.before = now
def receive(self, sender, message):
    for p in message[2]:
        self.after(0.01, self.deliver, p)
END
# A publication that is never freed keeps 2 kB for the nodes and for its latencies.
ring --set workload.news.publications=10000 --set workload.news.interval=10ms --set record.deliveries=no > leak.csv
value() { awk -F, -v name="$1" '$3 == name { print $4 }' leak.csv; }
echo "# from publication 500 to 9,999: $(value blocks) more objects, $(value kilobytes) kB more memory"
[ "$(value deliveries)" = 10000 ] && [ "$(value blocks)" -lt 100 ] &&
    { [ "$(value kilobytes)" -lt 2000 ] || grep -q __asan_init "$BANYAN"; }
outcome $? "10,000 publications leak no memory"
echo "1..$n"
