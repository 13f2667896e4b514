# SPDX-License-Identifier: GPL-3.0-or-later
"""A second computation of the longest drop of one stream; sim/world/observe/measure/drop.c states the rules."""
import collections
import itertools
import math
import statistics

DEPTH = 0.01 + 1e-9

# `slowest` is its largest latency.  All times have the same unit.
Publication = collections.namedtuple("Publication", "time ratio slowest")


def baseline_of(earlier, start):
    def may_be_hit(publication):
        return publication.ratio == 0 or publication.time + 2 * publication.slowest >= start

    return [publication.ratio for publication in itertools.dropwhile(may_be_hit, earlier[::-1])][::-1]


def deviation_of(baseline, tail, trees, has_loss):
    before, after = ([b - a for a, b in zip(ratios, ratios[trees:])] for ratios in (baseline, tail[len(tail) // 2:]))
    is_constant = not any(before) and (len(baseline) >= 3 or sum(step != 0 for step in after) <= 1)
    if (is_constant and not has_loss) or not before + after:
        return 0
    return math.sqrt(statistics.fmean(step * step for step in before + after) / 2)


def dips_of(ratios, level, trees):
    """Returns the positions of the low publications of each dip."""
    dips = []
    for position in (i for i, ratio in enumerate(ratios) if ratio < level):
        if not dips or position - dips[-1][-1] > trees:
            dips.append([])
        dips[-1].append(position)
    return dips


def loss_lasts(baseline, tail, level, trees, deviation):
    low = [i for i, ratio in enumerate(tail) if ratio < level]
    cycle = max([trees] + [b - a for a, b in zip(low, low[1:])])
    if not low or len(tail) - low[-1] > cycle or (len(low) == 1 and len(tail) >= 2 * trees):
        return False

    last_low = len(list(itertools.takewhile(lambda ratio: ratio < level, tail[::-1])))
    end = tail[-max(math.ceil(len(tail) / 4), cycle, last_low):]
    error = deviation * math.sqrt(1 / max(len(baseline), 1) + 1 / len(end))
    loss = statistics.fmean(baseline or [1]) - statistics.fmean(end)

    is_silent = not any(end) and len(end) >= min(len(tail), 3)
    lowest = sum(ratio <= max(tail) for ratio in baseline + tail)
    is_rare = 40 * math.comb(lowest, len(tail)) <= math.comb(len(baseline + tail), len(tail))
    return loss > DEPTH and (loss > 3 * error or is_silent or (len(low) == len(tail) and is_rare))


def longest_drop(publications, start, last_change, trees=1, has_loss=False, least_level=None):
    """Returns infinity if the loss lasts.  The publications have receivers, and are no longer in flight.  `start` is
    the time of the first failure, and `last_change` that of the last failure or repair by the last publication.
    With a background failure, and if the others are over, `least_level` is the delivery ratio before those."""
    baseline = baseline_of([each for each in publications if each.time < start], start)
    later = [each for each in publications if each.time >= start]
    if not later:
        return 0

    tail = [each.ratio for each in later if each.time >= last_change] or [later[-1].ratio]
    end = tail[-math.ceil(len(tail) / 4):]
    if not baseline and least_level is not None and statistics.fmean(end) > max(least_level - DEPTH, 0):
        baseline = end

    deviation = deviation_of(baseline, tail, trees, has_loss)
    quartile = sorted(baseline)[(len(baseline) + 1) // 4] if baseline else 1
    level = max(quartile - max(DEPTH, 3 * deviation if len(baseline) < 3 else 0), 1e-300)
    if loss_lasts(baseline, tail, level, trees, deviation):
        return math.inf

    noise = 2 * max((len(dip) for dip in dips_of(baseline, level, trees) if dip[-1] + trees < len(baseline)), default=0)
    return max((later[min(dip[-1] + 1, len(later) - 1)].time - later[dip[0]].time
                for dip in dips_of([each.ratio for each in later], level, trees) if len(dip) > noise), default=0)
