# SPDX-License-Identifier: GPL-3.0-or-later
"""Banyan, a simulator of multicast over overlay networks: write a protocol, run a scenario, read the results.

    banyan run scenario.ini --plugin mine.py
"""
from ._core import Publication, Timer
from .protocol import Duration, Protocol, Rate, Share, Size
from .results import Error, load, run

__all__ = ["Duration", "Error", "Protocol", "Publication", "Rate", "Share", "Size", "Timer", "load", "run"]
