# SPDX-License-Identifier: GPL-3.0-or-later
"""libtorrent peers, one session each: torrent_node.py NET PORT '{"NODE": {SETTINGS}, ...}'

No tracker, DHT, LSD, UPnP, NAT-PMP, peer exchange, uTP or encryption.  Node i keeps its file in ./i, and logs to
./i.log.  A line on stdin is a node and the addresses that it connects to."""
import json
import os
import select
import sys
import time

import libtorrent

NET, PORT = int(sys.argv[1]), int(sys.argv[2])
POLL_S, LIFETIME_S = 0.5, 600
ISOLATED = {
    "listen_system_port_fallback": False, "enable_dht": False, "dht_bootstrap_nodes": "", "enable_lsd": False,
    "enable_upnp": False, "enable_natpmp": False, "enable_ip_notifier": False, "enable_outgoing_utp": False,
    "enable_incoming_utp": False, "aio_threads": 1, "out_enc_policy": 2, "in_enc_policy": 2, "alert_mask": 0,
    "smooth_connects": False, "listen_queue_size": 50,
}


def session_new(node, settings):
    own = f"127.{NET}.0.{int(node) + 1}"
    addresses = {"listen_interfaces": f"{own}:{PORT}", "outgoing_interfaces": own}
    session = libtorrent.session({**addresses, **ISOLATED, **settings}, 0)

    everyone = libtorrent.ip_filter()       # by default, local peers are exempt from the rate limits
    everyone.add_rule("0.0.0.0", "255.255.255.255", 1 << libtorrent.session.global_peer_class_id)
    session.set_peer_class_filter(everyone)

    allowed = libtorrent.ip_filter()        # blocks all addresses but those of the experiment
    allowed.add_rule("0.0.0.0", "255.255.255.255", 1)
    allowed.add_rule(f"127.{NET}.0.0", f"127.{NET}.255.255", 0)
    session.set_ip_filter(allowed)
    return session


class Peer:
    def __init__(self, node, settings):
        params = libtorrent.add_torrent_params()
        params.ti = libtorrent.torrent_info("file.torrent")
        params.save_path = node
        params.flags &= ~(libtorrent.torrent_flags.auto_managed | libtorrent.torrent_flags.paused)
        if settings.pop("super_seeding", False):
            params.flags |= libtorrent.torrent_flags.super_seeding

        self.session = session_new(node, settings)
        self.torrent = self.session.add_torrent(params)
        self.log = open(f"{node}.log", "a", buffering=1, encoding="utf-8")
        self.is_up = False

    def report(self):
        status = self.torrent.status()
        if not self.is_up and status.state not in (status.downloading, status.seeding):
            return

        bits = sum(1 << k for k, has in enumerate(status.pieces) if has)
        print("state", f"{time.time():.2f}", status.num_pieces, status.total_payload_upload,
              status.total_payload_download, status.num_peers, f"{bits:x}", file=self.log)
        if not self.is_up:
            print("up", time.time(), file=self.log)
        self.is_up = True


def main():
    peers = {node: Peer(node, settings) for node, settings in json.loads(sys.argv[3]).items()}
    end = time.time() + LIFETIME_S
    while time.time() < end:
        if select.select([0], [], [], POLL_S)[0]:
            orders = os.read(0, 65536).decode()
            if not orders:
                return
            for node, *addresses in map(str.split, orders.splitlines()):
                for address in addresses:
                    peers[node].torrent.connect_peer((address, PORT))

        for peer in peers.values():
            peer.report()


main()
