#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# [record] shape: against closed forms and NetworkX.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

printf '%s\n' '[scenario]' 'replications = 1' 'settle = 0 s' 'duration = 100 s' '[network]' 'latency = 10 ms' \
    '[record]' 'shape = yes' '[overlay]' 'nodes = 100' > base.ini
printf '%s\n' 'kind = cyclon' 'cache = 8' 'shuffle = 4' 'period = 1 s' | cat base.ini - > cyclon.ini
printf '%s\n' '[failure f]' 'kind = crash' 'fraction = 30 %' 'at = 98 s' > crashes
cat cyclon.ini crashes > crash.ini
run() { "$BANYAN" run "$@" --fresh -o out --format csv; }
ask() { sqlite3 out/results.db "$1"; }
final() { ask "SELECT group_concat(round(value, 6), ' ') FROM metric WHERE name IN ('clustering', 'path_length')"; }
still=(--set scenario.duration=100ns --set overlay.nodes=11)

# The mean distance is (n + 1) / 4 in a ring with odd n, and (n + 1) / 3 in a chain.
for row in 'ring 0.0 3.0' 'star 0.0 1.0' 'chain 0.0 4.0'; do
    run cyclon.ini "${still[@]}" --set "overlay.bootstrap=${row%% *}" > /dev/null
    same "Cyclon begins as a ${row%% *}" "${row#* }" "$(final)"
done
run cyclon.ini "${still[@]}" --set overlay.bootstrap=star > /dev/null
same "all nodes of the star know one" $'0|10\n10|1' "$(ask "SELECT low, count FROM histogram WHERE name = 'in_degree'")"
printf '%s\n' 'kind = complete' '[protocol]' 'kind = flood' | cat base.ini - crashes > complete.ini
run complete.ini > /dev/null
same "a complete overlay" '1.0 1.0 69|70' "$(final) $(ask "SELECT low, count FROM histogram WHERE name = 'in_degree'")"
printf '%s\n' 'kind = ring' '[protocol]' 'kind = flood' '[failure f]' 'kind = crash' 'nodes = 3' 'at = 50.5 s' |
    cat base.ini - > broken.ini
run broken.ini --set overlay.nodes=9 > /dev/null
same "a ring becomes a chain over time" $'2.5|50\n3.0|50' \
    "$(ask "SELECT value, count(*) FROM series WHERE name = 'path_length' GROUP BY 1")"

cat > mine.py <<'END'
import banyan
class Mine(banyan.Overlay):
    def start(self):
        for step in 1, 2:
            self.link((self.id + step) % self.nodes)
    def receive(self, sender, message): pass
class Own(Mine):
    counters = ["clustering"]
    def start(self):
        super().start()
        self.count("clustering", 2)
END
echo 'kind = mine' | cat base.ini - > mine.ini
run mine.ini --plugin mine.py --set overlay.nodes=11 > /dev/null
same "an overlay in Python" '0.5 3.0' "$(final)"
same "its links have a direction" '0 1' "$(ask 'SELECT neighbor FROM neighbor WHERE node = 10' | xargs)"
shows 2 "'clustering', which is built in" "a counter cannot have its name" \
    run mine.ini --plugin mine.py --set overlay.nodes=11 --set overlay.kind=own

printf '%s\n' '[protocol]' 'kind = gossip' '[workload news]' 'kind = publish' 'start = 90 s' | cat crash.ini - > news.ini
run news.ini > /dev/null
with=$(rows out)
run news.ini --set record.shape=no > /dev/null
same "shape changes nothing else" "$(grep -vE '\|(clustering|path_length|in_degree)\|' <<< "$with")" "$(rows out)"
run news.ini --threads 2 > /dev/null
same "threads do not change it" "$with" "$(rows out)"

printf '%s\n' '[plot a]' 'x = time' 'y = clustering' '[plot b]' 'x = histogram(in_degree)' | cat cyclon.ini - > plots.ini
for name in clustering in_degree; do
    shows 0 "no run measures '$name'; add shape = yes" "without the key: $name" \
        one_line "$BANYAN" check plots.ini --set record.shape=no
done
sed -i 's/= clustering/= mean_path/' plots.ini
shows 2 "did you mean 'path_length'" "the name in banyan topology leads to it" one_line "$BANYAN" check plots.ini
shows 2 'does not support measuring the shape' "not on sockets" "$BANYAN" check cyclon.ini --set scenario.run-on=sockets

if ! python3 -c 'import networkx' 2> /dev/null; then
    outcome 0 "# SKIP NetworkX is not installed"
else
    run crash.ini --set overlay.cache=4 > /dev/null
    shows 0 '^equal' "equal to NetworkX, after crashes" python3 "${here:?}/shape.py" out 1e-12
    run cyclon.ini --set overlay.nodes=1000 --set overlay.bootstrap=ring --set record.series=no > /dev/null
    shows 0 '^equal; [01]\.' "1,000 nodes: within 3 %, and at most twice the clustering of a random graph" \
        python3 "$here/shape.py" out 0.03
    echo "# $(xargs <<< "${output:?}")"
fi
echo "1..${n:?}"
