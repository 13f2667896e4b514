# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node does (reference/protocol.md, trees.md).  An object is the state of a node; a restart replaces it."""
from scenario import NEVER
from simulator import ancestors, shortest_paths

CONTROL_BYTES = 20
ADDRESS_BYTES = 6


class Flood:
    def __init__(self, world, node):
        self.world = world
        self.node = node
        self.keys = world.scenario.protocol
        self.seen = set()

    def resume(self):
        """The node restarts with its state."""

    def targets(self, publication):
        return sorted(self.world.neighbors[self.node], key=self.world.send_rank.get)

    def forward(self, publication, hops=0, sender=None):
        self.seen.add(publication.id)
        size = publication.workload.size
        for node in self.targets(publication):
            if node != sender and hops < self.keys.get("hop-limit", NEVER):
                self.world.send(self.node, node, "copy", size, publication=publication, hops=hops + 1)

    def on_copy(self, message):
        if message.publication.id not in self.seen:
            self.forward(message.publication, message.hops, message.sender)


class Tree(Flood):
    def length(self, a, b):
        return self.world.scenario.latency[a][b] if self.keys["spanning"] == "latency" else 1

    def targets(self, publication):
        parents = shortest_paths(self.world.neighbors, publication.source, self.world.rank, self.length)
        return [node for node in super().targets(publication) if parents.get(node) == self.node]


class RepairedTree(Flood):
    """With synchronous heartbeats, and without signs of life, a limit on the children, a new root or recovery.

    This class was written with knowledge of Banyan's source, so it is less independent than the rest."""

    def __init__(self, world, node):
        super().__init__(world, node)
        self.root = min(world.neighbors) if world.scenario.arity else world.scenario.workloads[0].sources[0]
        parents = shortest_paths(world.neighbors, self.root, world.rank)

        self.path = ancestors(parents, node)
        self.parent = None
        self.children = set()
        self.rooted = True
        self.heard = {}         # the last sign of life of each neighbor in the tree
        self.timers = {}
        self.asked = None       # the candidate for a new parent
        self.backoff = 1

        if world.now == world.begin:
            self.parent = parents[node]
            self.children = {child for child in parents if parents[child] == node}
            self.heard = dict.fromkeys(self.targets(), world.now)
            self.watch()
        else:
            self.resume()
        self.after(-world.now % self.keys["heartbeat"], self.beat)

    def resume(self):
        longest = self.keys["timeout"] + self.keys["heartbeat"]
        kept = {node for node in self.targets() if self.world.now - self.heard[node] < longest}
        self.heard.update(dict.fromkeys(kept, self.world.now))
        self.children &= kept
        if self.node != self.root and self.parent not in kept:
            self.orphan(self.path)

    def after(self, delay, action):
        """Sets the timer of this action, in place of an earlier one."""
        def fire():
            if self.timers.get(action) is fire:
                del self.timers[action]
                action()
        self.timers[action] = fire
        self.world.at(self.world.now + delay, self.world.call, self, fire)

    def send(self, node, kind):
        path = self.path if kind in ("heartbeat", "accept") and self.parent is not None else []
        self.world.send(self.node, node, kind, CONTROL_BYTES + ADDRESS_BYTES * len(path), path=path, rooted=self.rooted)

    def targets(self, publication=None):
        return sorted({*self.children, self.parent} - {None}, key=self.world.send_rank.get)

    def tell_children(self):
        for node in sorted(self.children, key=self.world.rank.get):
            self.send(node, "heartbeat")

    def beat(self):
        self.tell_children()
        if self.parent is not None:
            self.send(self.parent, "alive")
        self.after(self.keys["heartbeat"] - self.world.now % self.keys["heartbeat"], self.beat)

    def watch(self):
        """Sets the timers for the next timeouts of the parent and of a child."""
        for check, nodes in (self.check_parent, {self.parent} - {None}), (self.check_children, self.children):
            if nodes and check not in self.timers:
                self.after(min(map(self.heard.get, nodes)) + self.keys["timeout"] - self.world.now, check)

    def silent(self, nodes):
        failed = {node for node in nodes if self.world.now >= self.heard[node] + self.keys["timeout"]}
        self.world.verdicts += [(self.world.now, node, self.world.cut_between(self.node, node)) for node in failed]
        return failed

    def check_children(self):
        self.children -= self.silent(self.children)
        self.watch()

    def check_parent(self):
        if self.silent({self.parent} - {None}):
            self.orphan(self.path[1:])
        self.watch()

    def orphan(self, path):
        known = path if self.keys["repair"] == "grandparent" else []
        self.candidates = known if self.root in known else [*known, self.root]      # a path can end at another orphan
        self.parent = None
        self.rooted = False
        self.untried = []
        self.backoff = 1

        self.tell_children()
        self.ask()

    def ask(self):
        self.asked, *self.untried = self.untried or self.candidates
        self.send(self.asked, "attach")
        self.after(self.keys["retry"] * self.backoff, self.ask)

    def on_attach(self, message):
        accepts = self.rooted and message.sender not in self.path
        if accepts:
            self.children.add(message.sender)
            self.on_alive(message)
            self.watch()
        self.send(message.sender, "accept" if accepts else "refuse")

    def on_refuse(self, message):
        if self.parent is None and message.sender == self.asked:
            self.ask()
        elif self.parent is None:
            self.backoff = min(2 * self.backoff, 8)

    def on_accept(self, message):
        if self.parent is None:
            self.parent = message.sender
            self.children.discard(message.sender)
            del self.timers[self.ask]
            self.on_heartbeat(message)
            self.watch()
        elif self.parent != message.sender:
            self.send(message.sender, "leave")

    # A heartbeat over a link that only its sender knows is answered, and the answer ends the link.
    def on_heartbeat(self, message):
        if self.parent is None and self.node != self.root:
            return
        if message.sender != self.parent:
            return self.send(message.sender, "leave")
        self.heard[message.sender] = self.world.now
        if (self.path, self.rooted) != ([message.sender, *message.path], message.rooted):
            self.path, self.rooted = [message.sender, *message.path], message.rooted
            self.tell_children()

    def on_alive(self, message):
        if message.sender not in self.children:
            return self.send(message.sender, "gone")
        self.heard[message.sender] = self.world.now

    def on_leave(self, message):
        self.children.discard(message.sender)

    def on_gone(self, message):
        if message.sender == self.parent:
            self.orphan(self.path)


def protocol_of(scenario):
    if scenario.protocol["kind"] == "flood" or scenario.recovers:     # its promise needs only publications and outages
        return Flood
    return RepairedTree if "repair" in scenario.protocol else Tree
