# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Routers(banyan.Graph):
    """A root, eight routers, and all other nodes as their leaves."""

    def links(self):
        for n in range(1, self.nodes):
            yield (0 if n <= 8 else 1 + n % 8), n
