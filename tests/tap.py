# SPDX-License-Identifier: GPL-3.0-or-later
"""Output in TAP for tests in Python."""
import sys

outcomes = []


def check(holds, what, detail=""):
    outcomes.append(bool(holds))
    if not holds:
        print("\n".join("# " + line for line in str(detail).splitlines()))
    print(f"{'ok' if holds else 'not ok'} {len(outcomes)} - {what}", flush=True)


def equal(got, wanted, what):
    check(got == wanted, what, f"got    {got}\nwanted {wanted}")


def is_near(got, wanted, relative=0.0, absolute=0.0):
    """The tolerance is the larger of `absolute`, and `relative` times `wanted`.  Lists are compared item by item."""
    if isinstance(wanted, (list, tuple)):
        return len(got) == len(wanted) and all(is_near(a, b, relative, absolute) for a, b in zip(got, wanted))
    return got is not None and abs(got - wanted) <= max(relative * abs(wanted), absolute)


def near(got, wanted, what, *, relative=None, absolute=None):
    """Without a tolerance, it allows only rounding errors."""
    if relative is None and absolute is None:
        relative = 1e-9
    check(is_near(got, wanted, relative or 0, absolute or 0), what, f"got    {got}\nwanted {wanted}")


def end():
    """Prints the plan.  Exits with status 1 if a check has failed."""
    print(f"1..{len(outcomes)}")
    if not all(outcomes):
        sys.exit(1)
