#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a protocol in Python can do, and how its mistakes are explained.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

cp "${here:?}/data.py" mine.py
twenty=(--set workload.news.publications=20 --set workload.news.interval=1ms --set scenario.drain=1s)
ring "${twenty[@]}" > data.csv
for row in 'equal,3,' 'messages,3,' 'bytes,6000,' 'deliveries,60,' 'duplicates,0,' 'hops_mean,2,'; do
    shows 0 ",$row" "plain data and a batch arrive as they were sent: $row" cat data.csv
done
shows 0 ',equal,3,' "also over sockets" ring "${twenty[@]}" --set scenario.run-on=sockets

mine <<'END'
"""Has keys."""
import typing
max_hops: int = 3       # the comment is the help
shift: int = -1
ratio: float = 0.5
eager: bool = False
word: str = "off"
mode: typing.Literal["push", "pull"] = "push"
wait: banyan.Duration = 0.25
share: banyan.Share = 0.1
size: banyan.Size = 100
rate: banyan.Rate = 2
limit: int | None = None
peers: set[int]
timer: banyan.Timer | None = None
LIMIT: int = 5
def publish(self, p):
    print(self.max_hops, self.shift, self.ratio, self.eager, self.word, self.mode, self.wait, self.share, self.size,
          self.rate, self.limit)
END
shows 0 '^3 -1 0.5 False off push 0.25 0.1 100 2.0 None$' "keys have their defaults" ring
sets=()
for line in max-hops=4 shift=-7 ratio=-2 eager=yes word=x mode=pull wait=2min share=30% size=2kB rate=30/min limit=0; do
    sets+=(--set "protocol.$line")
done
shows 0 '^4 -7 -2.0 True x pull 120.0 0.3 2000 0.5 0$' "keys get the values of the scenario" ring "${sets[@]}"
shows 2 'not a whole number' "an int is checked" "$BANYAN" check ring.ini --plugin mine.py --set protocol.shift=1.5
shows 0 'max-hops: the comment is the help' "explain describes the keys" "$BANYAN" explain mine --plugin mine.py
shows 0 'mine +Has keys$' "list has the protocol" "$BANYAN" list protocols --plugin mine.py

mine <<'END'
def __init__(self):
    self.born = self.now
def start(self):
    if self.id == 3:
        self.after(2, print, "timer of", self.born)
        never = self.after(1, print, "cancelled")
        print(never.cancel(), never.cancel(), never.pending, self.nodes, self.neighbors)
END
same "timers fire once, and not after cancel() or a crash; a restart makes a new object" \
    $'True False False 11 (2, 4)\nTrue False False 11 (2, 4)\ntimer of 1.5' \
    "$(ring --format none --set failure.x.kind=crash --set failure.x.nodes=3 --set failure.x.at=1s \
        --set failure.x.recover-after=500ms --set scenario.settle=0s)"

mine <<'END'
def publish(self, p):
    print(p.group in self.groups, tuple(self.members(p)), self.in_group(p.group), self.in_group(p.group, 4))
END
shows 0 '^True \(3, 4, 5\) False True$' "groups" ring --set group.g.members=3..5 --set workload.news.group=g

# At 8 kbit/s the first copy leaves for 100 ms, so the others wait.
mine <<'END'
def publish(self, p):
    for _ in range(4):
        self.send(1, p)
    self.send(1, "urgent", priority=2)
    self.after(0.05, lambda: print(self.has_connections, self.round_trip(1), self.waiting_messages(1) > 0,
                                   self.take_back(p) > 0, self.waiting_messages(1), self.connection_is_up(1)))
END
shows 0 '^True 0.02 True True 1 True$' "connections" ring --set protocol.over=connection --set network.upload=8kbit/s \
    --set protocol.over-start=warm --set workload.news.size=2kB

# wrong PATTERN STATEMENT: the statement in publish() ends the run with this error
wrong() {
    printf 'def publish(self, p):\n    %s\n' "$2" | mine
    shows 2 "$1" "$2" ring
}
wrong 'ValueError: a node must be from 0 to 10, not 11' 'self.send(11, p)'
wrong 'ValueError: a node must be from 0 to 10, not -1' 'self.send(-1, p)'
wrong 'TypeError: a node must be an int, not NoneType' 'self.send(None, p)'
wrong 'node 0 is this node itself' 'self.send(self.id, p)'
wrong 'size must be from 0' 'self.send(1, p, size=-1)'
wrong 'must not be negative' 'self.after(-1, print)'
wrong 'do not call the function yourself' 'self.after(1, print())'
wrong 'cannot contain an object of type Mine' 'self.send(1, [self])'
wrong 'contains itself' 'a = []; a.append(a); self.send(1, a)'
wrong 'expected a banyan.Publication, not int' 'self.deliver(p.id)'
wrong 'unknown counter' 'self.count("x")'
wrong 'there is no group 5' 'self.in_group(5)'
wrong 'self.neighbors is set by the simulator' 'self.neighbors = []'
wrong 'must not use yield' 'yield 1'
wrong 'SystemExit' 'raise SystemExit(0)'
wrong 'RecursionError' 'self.publish(p)'
mine <<'END'
shared = []
def start(self): self.shared.append(self)
def publish(self, p): self.shared[1].send(2, "x")
END
shows 2 'not the node that is running' "a node cannot act for another one" ring
shows 0 'note: all nodes share Mine.shared' "a list in the class gets a note" "$BANYAN" check ring.ini --plugin mine.py
mine <<'END'
shared = []
def publish(self, p): self.shared.append(p); self.send(1, "look")
def receive(self, sender, message): self.deliver(self.shared[0])
END
shows 2 'node 0 has received this publication, not node 1' "a publication travels only in messages" ring

# refused PATTERN LINE: a class with this line is not loaded
refused() { mine <<< "$2"; shows 2 "$1" "$2" "$BANYAN" check ring.ini --plugin mine.py; }
refused 'mine.py", line 6' 'def (:'
refused 'a key must be int' 'seen: set = set()'
refused 'default .x. does not have the type' 'fanout: int = "x"'
refused "wrong default for the key 'wait'" 'wait: banyan.Duration = -1'
refused 'Banyan uses this name' 'nodes: int = 1'
refused 'must be a list of names' 'counters = "retries"'
refused 'name = "my-flood"' 'name = "flood"'
refused 'has no method receive' 'receive = banyan.Protocol.receive'
mine <<< 'fanout: int = 1'
sed -i 's/^class Mine/import dataclasses\n@dataclasses.dataclass\n&/' mine.py
shows 2 'remove @dataclass' "a dataclass would hide the values of the keys" ring
echo 'x = 1' > mine.py
shows 2 'contains no protocol' "a file without a protocol" ring
shows 2 'cannot read the file: No such file' "a missing file" "$BANYAN" list protocols --plugin none.py
cp "$BANYAN" alone
shows 2 'install libpython3-dev' "without the bridge, the program says what to install" ./alone list --plugin mine.py
shows 2 'copied without its file python-bridge.so' "and that a copy needs the bridge" ./alone list --plugin mine.py

mine <<'END'
divisor: int = 1
def publish(self, p):
    self.send(1, p)
def receive(self, sender, message):
    1 / self.divisor
END
printf '[sweep]\nprotocol.divisor = 0, 1\n' | cat ring.ini - > sweep.ini
shows 2 'node 1 at 10 ms: ZeroDivisionError in mine.py, line 10' "an exception names node, time and line" \
    "$BANYAN" run sweep.ini --plugin mine.py --replications 3
[ "$(grep -c Traceback <<< "${output:?}")" = 1 ] && grep -q '1 / self.divisor' <<< "$output"
outcome $? "three failed runs print one traceback"
repeat=$(sed -n 's/^ *repeat: banyan //p' <<< "$output")
shows 0 '^3$' "finished runs are kept" sqlite3 results/sweep/results.db "SELECT count(DISTINCT run) FROM metric"
shows 2 'ZeroDivisionError' "the printed command repeats the run" eval "\"\$BANYAN\" $repeat"
shows 2 'node 1 at .*ZeroDivisionError' "an exception on sockets is explained too" \
    ring --set protocol.divisor=0 --set scenario.run-on=sockets --set scenario.drain=500ms

mine <<< 'def start(self): 1 / 0'
ring --set overlay.kind=hyparview --set failure.a.kind=attack --set failure.a.count=1 --set failure.a.at=2s > said 2>&1
shows 0 '^1$' "one traceback, also if a failure needs a first pass" grep -c Traceback said

mine <<< 'def publish(self, p): breakpoint(); print("after")'
shows 0 '\(Pdb\) 111$' "breakpoint() works with --only" ring --only default:0:0 <<< $'p self.nodes + 100\nc'

# interrupts WHAT: mine.py says "looping" and never returns
interrupts() {
    : > looping
    set -m                      # without job control, a program in the background ignores Ctrl-C
    "$BANYAN" run ring.ini --plugin mine.py --fresh > looping 2>&1 &
    set +m
    until grep -q looping looping || ! kill -0 $! 2> /dev/null; do sleep 0.05; done
    kill -INT -- -$!
    wait $!
    outcome $(($? != 130)) "$1"
    rm looping
}
mine <<< $'def publish(self, p):\n    print("looping")\n    while True: pass'
interrupts "Ctrl-C stops an endless loop"

mine <<'END'
def publish(self, p):
    self.send(5, p)
def receive(self, sender, p):
    import os
    if os.path.exists("loop"):
        print("looping")
        while True: pass
    print("node 5 has it")
END
if ldd "$BANYAN" | grep -q libsoup && command -v python3 > /dev/null; then
    shows 0 'ended by signal 2$' "the live page runs the protocol, and Ctrl-C stops it" python3 "$here/live.py" "$BANYAN"
else
    echo "ok $((n += 1)) # SKIP libsoup or python3 is not installed"
fi
rm -f loop
shows 0 ',messages,1,1,' "verify runs the protocol" "$BANYAN" verify ring.ini --plugin mine.py --replications 1 \
    --set scenario.drain=500ms --format csv
echo "1..${n:?}"
