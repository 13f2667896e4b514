#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The usual mistakes are explained, and what only looks like them is left alone.  Runs can be repeated.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
# silent WHAT COMMAND...: the command succeeds without a note
silent() { "${@:2}" > rows.csv 2> said && ! grep -q . said; outcome $? "$1"; sed 's/^/# /' said; }
FLOOD='def publish(self, p):
    for n in self.neighbors: self.send(n, p)
def receive(self, sender, p):
    if self.deliver(p): self.publish(p)'

mine <<< $'def on_start(self): pass\ndef neighbour_down(self, n): pass\n'"$FLOOD"
shows 0 'note: Mine.on_start\(\) \(mine.py, line 6\) is never called; did you mean start\(\)' "a misspelt hook" ring --strict
shows 0 'neighbour_down.*did you mean neighbor_down' "another one" ring
mine <<< $'def restart(self): pass\ndef stop(self): pass\ndef __init__(self): self.restart()\n'"$FLOOD"
silent "helpers get no note" ring
printf '%s\n' 'import banyan' 'class Mine(banyan.Protocol):' '    def recieve(self, sender, m): pass' > mine.py
shows 2 'no method receive\(\); rename recieve\(\) \(mine.py, line 3\)' "a misspelt hook that is required" ring
mine <<< 'max_hops = 3'
shows 2 'Mine.max_hops \(mine.py, line 6\) has no annotation; write max_hops: int = 3' "a key without an annotation" \
    ring --set protocol.max-hops=2

mine <<< $'def publish(self, p):\n    if self.deliver(p): self.send(1, p)'
shows 0 'note: .*no message was sent; Mine.publish\(\) \(mine.py, line 6\).*false at the source' "nothing is sent" ring --strict
mine <<< 'def publish(self, p): self.send(1, p)'
shows 0 'note: .*no node delivered one.*; Mine.receive\(\) \(mine.py, line 4\)' "nothing is delivered" ring --strict
mine <<< 'def publish(self, p): self.send(1, p.id)'
shows 0 'note: .*not only its id' "only an id is sent" ring
mine <<< "$FLOOD"
ring --set network.loss=100% 2>&1 | grep -q 'Mine\.'
outcome $((!$?)) "the protocol is not blamed for what the network loses"

mine <<< 'def start(self): self.after(0, self.start)'
shows 2 'node 0 at -60 s: simulated time stands still: a timer calls start' "a timer without a delay" ring
grep -q 'mine.py, line 6, in start' <<< "${output:?}"
outcome $? "the message has its line"
mine <<'END'
def start(self):
    if self.id == 0: self.step(0)
def step(self, done):
    if done < 1500000: self.after(0, self.step, done + 1)
END
shows 2 'stands still' "a long chain of timers without a delay" ring
shows 0 ',delivery_ratio,' "--force runs it to its end, as the manual says" ring --force
mine <<< $'def start(self):\n    while self.now < 1: pass'
shows 2 'self.now does not change while a method runs' "a loop that waits for the time" ring
mine <<< $'def publish(self, p): self.send(1, p)\ndef receive(self, sender, p): self.send(sender, p)'
shows 2 'stands still: the nodes answer' "messages without latency" ring --set network.latency=0s
mine <<< $'def publish(self, p): self.send((self.id + 1) % 11, p)\ndef receive(self, sender, p): self.deliver(p); self.publish(p)'
silent "a publication that circles is no mistake" ring --set network.latency=2us --set scenario.duration=2.4s

# Each copy makes two, so 2^21 are under way at 200 ms.
mine <<< "${FLOOD/if self.deliver(p):/self.deliver(p);}"
shows 2 'copies of publication 0 keep multiplying' "a flood without end" ring --set scenario.duration=205ms
grep -q 'mine.py, line 7, in publish' <<< "$output"
outcome $? "the message has its line"
shows 0 ',messages,4194302,' "--force lets it go on" ring --set scenario.duration=205ms --force
mine <<< "$FLOOD"
silent "a large flood is no mistake" ring --set overlay.kind=complete --set overlay.nodes=1200

# Node v gets the publication from v - 1, and delivers it when v + 1 has confirmed.
mine <<'END'
def publish(self, p): self.send(1, p)
def receive(self, sender, m):
    if m == "ok": return self.id and self.deliver(self.held)
    self.held = m
    self.send(sender, "ok")
    self.send(self.id + 1, m) if self.id < 3 else self.after(1, self.deliver, m)
END
ring --set record.deliveries=yes > /dev/null
same "a later delivery has the sender and hops of its copy" $'1|0|1\n2|1|2\n3|2|3' \
    "$(sqlite3 results/ring/results.db 'SELECT node, sender, hops FROM delivery WHERE hops ORDER BY 1')"

for name in measure found_down column new_publication sends_parts; do
    mine <<< "$name: int = 7"$'\n'"$FLOOD"
    shows 2 "$name: Banyan uses this name" "a key cannot be called $name" ring
done

python=$(pkg-config --variable=exec_prefix python3-embed)/bin/python3
mine <<'END'
def publish(self, p):
    import random
    print("drawn", random.Random().random(), random.Random().random())
    try: import numpy
    except ImportError: return
    print("drawn", numpy.random.random(), numpy.random.default_rng().random(), numpy.random.RandomState().rand())
END
drawn() { ring "$@" 2> /dev/null | grep '^drawn' | tr ' ' '\n' | grep -v drawn | sort -u; }
first=$(drawn --replications 2 -j 1)
same "generators without a seed, and a late import, give the same numbers" "$first" "$(drawn --replications 2 -j 2)"
same "which differ between generators and runs" "$(wc -l <<< "$first")" "$("$python" -c 'import numpy' 2> /dev/null && echo 10 || echo 4)"

# Each worker's line must be one write.  The write in the middle stands for another worker.
mine <<'END'
def publish(self, p):
    import os, sys
    for stream in sys.stdout, sys.stderr:
        print("one", end=" ", file=stream)
        os.write(stream.fileno(), b"other\n")
        print("line", file=stream)
END
for unbuffered in '' 1; do
    same "printed lines stay whole with PYTHONUNBUFFERED=$unbuffered" 2 "$(PYTHONUNBUFFERED=$unbuffered ring 2>&1 | grep -cx 'one line')"
done

mine <<'END'
import os, sys, threading
if not hasattr(sys, "forked"):
    sys.forked = False
    os.register_at_fork(after_in_child=lambda: setattr(__import__("sys"), "forked", True))
    threading.Thread(target=lambda: any(False for _ in iter(int, 1)), daemon=True).start()
def publish(self, p): print("forked", self.sys.forked)
END
shows 0 'forked True' "a thread at import does not hang a worker" \
    timeout 120 "$BANYAN" run ring.ini --plugin mine.py --fresh --replications 2 -j 2

version=$("$python" -c 'import sys; print("python%d.%d" % sys.version_info[:2])')
mkdir -p "conda/lib/$version/site-packages" old/lib/python3.2/site-packages
echo 'print("found here")' | tee old/lib/python3.2/site-packages/only_here.py > "conda/lib/$version/site-packages/only_here.py"
mine <<< 'import only_here'
VIRTUAL_ENV='' CONDA_PREFIX=$PWD/conda shows 0 'found here' "the packages of conda can be imported" ring
VIRTUAL_ENV='' CONDA_PREFIX=$PWD/old shows 0 'note: the environment .* has python3.2' "another version gets a note" ring
echo "1..${n:?}"
