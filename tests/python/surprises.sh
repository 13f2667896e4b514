#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a plug-in prints appears once, suggested commands work as printed, and measures have rates and distributions.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

mine <<'END'
measures = ["rank"]
counters = ["ticks"]
def start(self):
    self.after(0.005, self.tick)
def tick(self):
    self.count("ticks")
    self.after(0.02, self.tick)
def at_end(self):
    import sys
    self.measure("rank", self.id)
    if self.id == 0:
        print("THE END")
        print("THE END", file=sys.stderr)
END
sed -i 's/^replications.*/replications = 3\nduration = 2 s\nwarmup = 500 ms/; s/^size.*/start = 1 s/' ring.ini
cat >> ring.ini <<'END'
[metric rate]
of = ticks
per = second
[plot ranks]
x = histogram(rank)
[plot shares]
x = cdf(rank)
[plot box]
x = box(rank)
END
same "each of 3 runs prints its 2 lines once" 6 "$(ring 2>&1 | grep -c 'THE END')"
ask() { sqlite3 results/ring/results.db "$1"; }
same "11 nodes count 50 times a second" '550.0|825.0|1.5' \
    "$(ask "SELECT DISTINCT value, numerator, denominator FROM metric WHERE name = 'rate'")"
same "also in each step" '550.0|300' "$(ask "SELECT round(value, 6), count(*) FROM series WHERE name = 'rate' GROUP BY 1")"
if command -v gnuplot > /dev/null; then
    "$BANYAN" plot ring.ini --plugin mine.py > /dev/null
    shows 0 'box.svg.*ranks.svg.*shares.svg' "the distribution of a measure" echo results/ring/plots/*.svg
    shows 0 '9\.09' "each of 11 ranks has its share" cat results/ring/plots/data/ranks.tsv
fi
shows 2 "'1 s' is not a metric; for a rate, write per = second" "per = 1 s" ring --set 'metric.rate.per=1 s'

mkdir 'my code'
echo 'CHANCE = 0.5' > 'my code/helper.py'
cat > 'my code/coin.py' <<'END'
import banyan, helper
open("loaded", "w").close()
class Mine(banyan.Protocol):
    def publish(self, p):
        if self.id == p.source:
            print("PUBLISHED")
        for neighbor in self.neighbors:
            if self.random.random() < helper.CHANCE:
                self.send(neighbor, p)
    def receive(self, sender, p):
        if self.deliver(p):
            self.publish(p)
END
sed '/^\[metric/,$d' ring.ini > coin.ini
printf '%s\n' '[variant small]' 'overlay.nodes = 5' '[variant large]' 'network.loss = 30 %' >> coin.ini
banyan() { "$BANYAN" "$@"; }
banyan run coin.ini --plugin 'my code/coin.py' > answer 2> /dev/null
shows 0 "banyan plot coin.ini --plugin 'my code/coin.py'( |$)" "the answer names the plug-in" cat answer
while read -r command; do
    [[ $command != *' plot '* ]] || command -v gnuplot > /dev/null || continue
    shows 0 . "it works as printed: $command" eval "$command"
done < <(sed -nE 's/^(\w+:)? +banyan /banyan /p' answer)
same "why prints once" 1 "$(banyan why results/coin --only large:0:0 --plugin 'my code/coin.py' | grep -c PUBLISHED)"
banyan report results/coin --format md > /dev/null
shows 0 "coin.ini --plugin 'my code/coin.py' --seed" "the page names no imported module" cat results/coin/report.md
rm loaded
for command in 'why results/coin' 'plot coin.ini' 'report coin.ini'; do
    shows 2 "made with a plug-in.*add --plugin 'my code/coin.py'$" "without it: $command" eval "banyan $command"
    [[ $command == *.ini ]] && lines=2 || lines=1 # a file also gets the error of its unknown kind
    same "and nothing else" "$lines" "$(wc -l <<< "${output:?}")"
done
test ! -e loaded
outcome $? "nothing is loaded unasked"
echo "1..${n:?}"
