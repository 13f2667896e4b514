# SPDX-License-Identifier: GPL-3.0-or-later
import banyan


class Racks(banyan.Graph):
    """A ring or a star."""

    by_site: bool = False

    def links(self):
        for n in range(self.nodes):
            yield n, (n + 1) % self.nodes if self.by_site else 0
