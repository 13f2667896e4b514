#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Measures in Python, and their use in the commands.  Node v of 11 measures (v - 2) * scale at 1 s.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

mine <<'END'
scale: float = 0.25
measures = {"error": "distance from the truth", "left": "time at the end"}
counters = ["hits"]
def start(self):
    self.after(1, self.tick)
def tick(self):
    self.measure("error", (self.id - 2) * self.scale)
    self.count("hits", 2)
def at_end(self):
    self.measure("left", self.now)
END
cp ring.ini plain.ini
sed -i 's/^replications.*/&\nsettle = 0 s\nduration = 2 s\nanswer = error_mean, each/' ring.ini
cat >> ring.ini <<'END'
[metric each]
of = error_max
per = hits
[expect small]
metric = error_p50
op = le
value = 0.75
[plot errors]
x = time
y = error_max
[plot hits]
x = time
y = hits
[plot spread]
x = cdf(error)
[plot boxes]
x = box(error)
[plot bins]
x = histogram(error)
END
ring > rows.csv
for row in error_mean,0.75 error_min,-0.5 error_max,2 error_p50,0.75 error_p99,2 left_min,2 'each,0.090909[0-9]*'; do
    shows 0 ",$row," "by hand: $row" cat rows.csv
done
shows 0 ',hits,error_mean,.*,each' "their columns come last" head -1 results/ring/runs.csv
shows 0 '^error_mean: mean error' "the answer has the measure" ring --format table --metric error_mean
shows 0 'error_p50: distance from the truth; median' "explain describes it" "$BANYAN" explain mine --plugin mine.py
if command -v gnuplot > /dev/null; then
    shows 0 'errors.svg' "a measure over time" "$BANYAN" plot ring.ini --plugin mine.py
    shows 0 'hits' "a counter over time" ls results/ring/plots
    shows 0 $'^-\t0.75\t54.54' "6 of 11 values of the measure are at most 0.75" cat results/ring/plots/data/spread.tsv
    shows 0 $'^-\t1\t0.75\t-0.5\t2\t0\t1.5' "its box has the negative values" cat results/ring/plots/data/boxes.tsv
fi
shows 0 '(^| )3\.00e-12( |$)' "a tiny value is not shown as 0" \
    "$BANYAN" run ring.ini --plugin mine.py --fresh --set protocol.scale=1e-12
printf '%s\n' '[variant a]' 'protocol.scale = 1e-12' '[variant b]' 'protocol.scale = 3e-12' | cat ring.ini - > tiny.ini
"$BANYAN" run tiny.ini --plugin mine.py -o tiny --format none
shows 0 ' \+6\.00e-12' "a tiny difference is not shown as 0" "$BANYAN" compare tiny --details
shows 3 'error_p50 is 0.78' "an expectation fails" ring --set protocol.scale=0.26

printf '%s\n' '[sweep]' 'protocol.scale = 0.1, 0.2, 0.5' >> ring.ini
shows 0 'scale = 0.1' "tune minimizes a [metric]" "$BANYAN" tune ring.ini --plugin mine.py --minimize each -o tuned
sed 's/^replications.*/&\nsettle = 0 s/' plain.ini > ring.ini

printf '%s\n' '[metric duplicates]' 'of = bytes' 'per = messages' | cat ring.ini - > old.ini
shows 2 "'duplicates' is built in; use another name, such as 'my_duplicates'" "a [metric] cannot have the name of a built-in metric" \
    "$BANYAN" check old.ini --plugin mine.py
shows 2 "did you mean 'error_mean'" "a measure is not a metric" ring --set scenario.answer=error
shows 2 'sockets does not support measures' "sockets refuse measures" ring --set scenario.run-on=sockets
mine <<< $'counters = ["huge"]\ndef start(self): self.count("huge", 2**62)'
huge() { ring | awk -F, '{ for (i = 1; i < NF; i++) if ($i == "huge") print $(i + 1) / 2^62 }'; }
shows 0 '^11$' "a counter can exceed 64 bits" huge
mine <<'END'
counters = ["greetings"]
def start(self):
    self.count("greetings")
    self.after(1, lambda: self.count("greetings", 100))
END
greetings() { "$BANYAN" run plain.ini --plugin mine.py --fresh --format csv; }
shows 0 ',greetings,11,' "of the counts while the nodes settle, those of start() are kept" greetings
mine <<< $'measures = ["hops"]\ndef start(self): self.measure("hops", 1)'
shows 2 "'hops_mean', which is built in; .* 'my_hops'" "a measure cannot have an old name" ring
mine <<< $'measures = ["x"]\ndef start(self): self.measure("x", float("nan"))'
shows 2 'measure only finite numbers' "a value must be finite" ring
mine <<< 'def start(self): self.measure("x", 1)'
shows 2 "add to the class: measures = \['x'\]" "a measure must be declared" ring
mine <<< $'counters = ["x"]\ndef start(self): self.count("x", 0.25)'
shows 2 'call self.measure' "count() names the remedy" ring
mine <<< 'measures = [1, 2]'
shows 2 'measures: 1 cannot be the name of a metric' "measures are names" ring
echo "1..${n:?}"
