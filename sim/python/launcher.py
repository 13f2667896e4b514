# SPDX-License-Identifier: GPL-3.0-or-later
"""The command `banyan` of a wheel.  It runs the simulator, a library, inside the Python that has installed it.

A wheel has this file as banyan_sim/__init__.py, next to bin/, lib/ and share/.
"""
import os
import sys


def main() -> None:
    """Start Python again, because the settings that make runs repeatable cannot be changed while it runs."""
    os.environ["PYTHONHASHSEED"] = "0"
    os.execv(sys.executable, [sys.executable, "-B", "-X", "utf8", os.path.abspath(__file__), *sys.argv[1:]])


def _simulate() -> None:
    import ctypes
    import signal

    here = os.path.dirname(os.path.realpath(__file__))
    sys.path[:] = [path for path in sys.path if os.path.realpath(path) != here]
    if os.path.dirname(here) not in [os.path.realpath(path) for path in sys.path]:      # after pip install --target
        sys.path.append(os.path.dirname(here))
    os.environ.pop("VIRTUAL_ENV", None)         # the packages are those of this Python, whatever else is activated

    # Undo what Python has changed, so that the simulator behaves as the program does.
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    libc = ctypes.CDLL(None)
    libc.setlocale(0, b"C")                     # 0 is LC_CTYPE

    path = f"{here}/bin/libbanyan.so"
    try:
        simulator = ctypes.CDLL(path)
    except OSError as error:
        sys.exit(f"banyan: {error}; install it again: pip install --force-reinstall --no-cache-dir …")

    simulator.banyan_hosted(os.fsencode(path), f"{sys.implementation.cache_tag}{sys.abiflags}".encode())
    words = [b"banyan", *map(os.fsencode, sys.argv[1:])]
    libc.exit(simulator.main(len(words), (ctypes.c_char_p * (len(words) + 1))(*words, None)))


if __name__ == "__main__":
    if sys.flags.hash_randomization or not sys.flags.utf8_mode or not sys.flags.dont_write_bytecode:
        main()
    _simulate()
