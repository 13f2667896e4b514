# SPDX-License-Identifier: GPL-3.0-or-later
"""Banyan, a simulator of multicast over overlay networks: write a protocol or an overlay, and run it.

    banyan run scenario.ini --plugin mine.py
"""
from ._core import Publication, Timer
from ._figures import figures
from .gossipsub import GossipSub
from .overlay import Graph, Overlay
from .protocol import Duration, Protocol, Rate, Share, Size
from .results import Error, choose, load, run

__all__ = ["Duration", "Error", "GossipSub", "Graph", "Overlay", "Protocol", "Publication", "Rate", "Share", "Size",
           "Timer", "choose", "figures", "load", "run"]
