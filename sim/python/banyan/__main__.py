# SPDX-License-Identifier: GPL-3.0-or-later
"""`python -m banyan` is the command `banyan`, also where that is not in PATH."""
import os
import signal
import sys

from .results import Error, command


def _main() -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)       # Python ignores it, and the program would inherit that
    try:
        words, environment = command(sys.argv[1:])
        os.execvpe(words[0], words, environment)
    except Error as error:
        sys.exit(f"banyan: {error}")
    except OSError as error:
        sys.exit(f"banyan: cannot start {words[0]}: {error.strerror}; check the variable BANYAN")


if __name__ == "__main__":
    _main()
