# SPDX-License-Identifier: GPL-3.0-or-later
"""Banyan, a simulator of multicast over overlay networks: write a protocol or an overlay, and run it.

    banyan run scenario.ini --plugin mine.py
"""
from ._core import Publication, Timer
from ._figures import figures
from .extension import Flood, Gossip, GossipSub, Plumtree, Tree
from .overlay import Graph, Overlay
from .protocol import Duration, Protocol, Rate, Share, Size
from .results import Error, choose, load, run

__all__ = ["Duration", "Error", "Flood", "Gossip", "GossipSub", "Graph", "Overlay", "Plumtree", "Protocol",
           "Publication", "Rate", "Share", "Size", "Timer", "Tree", "choose", "figures", "load", "run"]
