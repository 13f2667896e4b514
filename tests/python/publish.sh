#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A node in Python publishes, with the results of the same protocol in C.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

cat > answer.c <<'END'
#include "protocol/protocol.h"
BANYAN_PLUGIN
static void publish(Node *self, const Message *message) { node_send_neighbors(self, NODE_NONE, message); }
static void receive(Node *self, NodeId from, const Message *message)
{
    if (!node_deliver(self, message)) return;
    node_send_neighbors(self, from, message);
    if (node_id(self) % 3 == 2 && node_publication(self, message->publication)->source == 0) node_publish(self, 0, 20);
}
static const Protocol mine = { .variant = { .name = "mine", .summary = "answers", .source = "a test" },
                               .publishes = true, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &mine, NULL };
END
# shellcheck disable=SC2046  # several options
"${CC:-cc}" -fPIC -shared -I"${tree:?}/sim" $(pkg-config --cflags glib-2.0) -o answer.so answer.c

# answers STATEMENT: the same protocol in Python
answers() {
    mine <<END
def publish(self, p, sender=None):
    for neighbor in self.neighbors:
        if neighbor != sender:
            self.send(neighbor, p)
def receive(self, sender, p):
    if self.deliver(p):
        self.publish(p, sender)
        if self.id % 3 == 2 and p.source == 0:
            $1
END
}
sed 's/^publications.*/publications = 20\ninterval = 15 ms/; s/^latency.*/&\nloss = 10 %\njitter = exponential(5 ms)/' \
    ring.ini > lossy.ini
printf '%s\n' '[record]' 'guarantees = yes' 'deliveries = yes' >> lossy.ini
results() { "$BANYAN" run lossy.ini --plugin "$1" --fresh -o out --format none && rows out; }
in_c=$(results answer.so)
why_in_c=$("$BANYAN" why out --plugin answer.so --format json)
shows 0 'delivery_ratio\[protocol.mine\]\|0\.' "answers are made, and some are lost" cat <<< "$in_c"
same "the remedies for the answers begin with the total of their misses" 2 \
    "$("$BANYAN" why out --plugin answer.so --workload protocol.mine |
        awk -F '  +' '/^(missed in total|none)  / { count[$2]++; last = $2 } END { print count[last] }')"
answers 'self.new_publication(size=20)'
same "the rows of C" "$in_c" "$(results mine.py)"
same "the causes of C" "$why_in_c" "$("$BANYAN" why out --plugin mine.py --format json)"
answers 'self.kept = self.new_publication(20, 0); assert self.has(self.kept) and self.kept.source == self.id'
same "also if the node keeps it" "$in_c" "$(results mine.py)"

# What is sent at once passes other messages of the same instant.  With one answer at a time, there are none.
sed -i 's/^nodes.*/nodes = 5/; s/^interval.*/interval = 1 s/' lossy.ini
answers 'self.publish(self.new_publication(size=20))'
same "also if it calls publish() itself" "$(results answer.so)" "$(results mine.py)"

# One publication of the workload and three answers, each with 12 messages in a ring of 11.
answers 'self.new_publication()'
ring > rows.csv
for row in publications,4 deliveries,40 messages,48 bytes,37200; do shows 0 ",$row," "by hand: $row" cat rows.csv; done

mine <<'END'
def start(self):
    if self.id == 1:
        self.send(2, ("inside", self.new_publication(size=7)))
def publish(self, p):
    assert self.id == 0
def receive(self, sender, message):
    self.deliver(message[1])
END
shows 0 ',bytes,7,' "sent at once, inside data" ring --set scenario.settle=0s

answers 'banyan.Publication()'
shows 2 'call self.new_publication\(\)' "the class gives advice" ring
answers 'self.new_publication(group=3)'
shows 2 'there is no group 3' "an unknown group" ring
answers 'self.new_publication(size=-1)'
shows 2 'size must be from 0' "a negative size" ring
shows 2 'does not support protocols that create publications' "not on sockets" ring --set scenario.run-on=sockets
answers 'self.new_publication()'
sed -i 's/if self.id % 3.*/if True:/' mine.py
shows 2 'publications keep multiplying' "all answer all" ring --set overlay.kind=complete --set overlay.nodes=30
mine <<< 'def publish(self, p): self.new_publication()'
shows 2 'new publications are made without end' "publish() publishes" ring

mine <<'END'
def new_publication(self): print("my own")
def publish(self, p): self.new_publication()
END
shows 0 '^my own$' "a class may have its own method of this name" ring
echo "1..${n:?}"
