# SPDX-License-Identifier: GPL-3.0-or-later
# Random linear network coding.  Only the coefficients of the chunks are computed, not their content.
#   banyan run network-coding.ini --plugin network-coding.py
from __future__ import annotations

from random import Random
from typing import Any

import banyan

PRIME = 65521           # coefficients are numbers modulo this prime
COEFFICIENT_BYTES = 2
MAX_TIMEOUTS = 10       # then a node stops requesting a publication


class Decoder:
    """What a node knows of one publication.  Its chunks are rows of coefficients, in row echelon form."""

    def __init__(self, chunks: int) -> None:
        self.chunks = chunks
        self.rows: dict[int, list[int]] = {}        # by the column of the leading 1
        self.complete_peers: set[int] = set()
        self.timeouts = 0

    def missing(self) -> int:
        return self.chunks - len(self.rows)

    def add(self, row: list[int]) -> bool:
        """Gaussian elimination.  Return True if the row raises the rank."""
        for column in range(self.chunks):
            factor = row[column]
            if factor and column in self.rows:
                row = [(a - factor * b) % PRIME for a, b in zip(row, self.rows[column])]
            elif factor:
                inverse = pow(factor, -1, PRIME)
                self.rows[column] = [a * inverse % PRIME for a in row]
                return True
        return False

    def recode(self, random: Random) -> list[int]:
        """Return a random linear combination of the rows."""
        result = [0] * self.chunks
        for row in self.rows.values():
            factor = random.randrange(1, PRIME)
            result = [(a + factor * b) % PRIME for a, b in zip(result, row)]
        return result


class NetworkCoding(banyan.Protocol):
    """random linear network coding: a node recodes each useful chunk for a few neighbors"""

    name = "network-coding"
    sends_parts = True
    counters = {"useful_chunks": "chunks that raised the rank", "useless_chunks": "chunks that did not"}

    chunks: int = 8                     # number of chunks that restore a publication
    fanout: int = 2                     # number of neighbors that get a recoded chunk for each useful one
    seeding: int = 3                    # the source sends this many times `chunks`
    timeout: banyan.Duration = 0.3      # time without progress until a node requests the missing chunks

    def start(self) -> None:
        if self.chunks < 1:
            raise ValueError("a publication needs at least one chunk; set chunks to 1 or more")

        self.decoders: dict[int, Decoder] = {}
        self.publications: dict[int, banyan.Publication] = {}

    def publish(self, publication: banyan.Publication) -> None:
        self.publications[publication.id] = publication
        decoder = self.decoders[publication.id] = Decoder(self.chunks)
        for column in range(self.chunks):
            decoder.add([int(i == column) for i in range(self.chunks)])
        self.tell_complete(publication.id)

        peers = self.random.sample(self.neighbors, len(self.neighbors))
        for i in range(self.seeding * self.chunks if peers else 0):
            self.send_chunk(peers[i % len(peers)], publication.id)

    def receive(self, sender: int, message: Any) -> None:
        kind, *content = message
        if kind == "chunk":
            self.receive_chunk(sender, *content)
        elif kind == "complete":
            self.receive_complete(sender, *content)
        else:
            self.receive_request(sender, *content)

    def receive_chunk(self, sender: int, publication: banyan.Publication, row: list[int]) -> None:
        decoder = self.decoder_of(publication.id)
        if not decoder.missing() or not decoder.add(row):
            self.count("useless_chunks")
            return

        self.count("useful_chunks")
        self.publications[publication.id] = publication
        if not decoder.missing():
            self.deliver(publication)
            self.tell_complete(publication.id)

        peers = [peer for peer in self.neighbors if peer != sender and peer not in decoder.complete_peers]
        for peer in self.random.sample(peers, min(self.fanout, len(peers))):
            self.send_chunk(peer, publication.id)

    def receive_complete(self, sender: int, number: int) -> None:
        self.decoder_of(number).complete_peers.add(sender)
        self.take_back(number, sender)

    def receive_request(self, sender: int, number: int, count: int) -> None:
        if number in self.publications:         # not after a restart
            for _ in range(count):
                self.send_chunk(sender, number)

    def decoder_of(self, number: int) -> Decoder:
        if number not in self.decoders:
            self.decoders[number] = Decoder(self.chunks)
            self.after(self.timeout, self.check_progress, number, self.chunks)
        return self.decoders[number]

    def check_progress(self, number: int, missing_before: int) -> None:
        decoder = self.decoders[number]
        missing = decoder.missing()
        if not missing or decoder.timeouts == MAX_TIMEOUTS:
            return

        is_stalled = missing == missing_before
        decoder.timeouts += is_stalled
        if is_stalled and decoder.complete_peers:
            self.send(self.random.choice(sorted(decoder.complete_peers)), ("request", number, missing), priority=1)
        self.after(self.timeout, self.check_progress, number, missing)

    def send_chunk(self, to: int, number: int) -> None:
        """The message contains the publication, so that its receiver can deliver it.  Only `size` is transmitted."""
        publication = self.publications[number]
        size = (publication.size + self.chunks - 1) // self.chunks + COEFFICIENT_BYTES * self.chunks
        self.send(to, ("chunk", publication, self.decoders[number].recode(self.random)), size=size)

    def tell_complete(self, number: int) -> None:
        for neighbor in self.neighbors:
            self.send(neighbor, ("complete", number), priority=1)
