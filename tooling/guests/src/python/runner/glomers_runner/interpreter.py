"""Refuses an interpreter whose private modules the runner may not know. Any Python 3 must be able to read this file."""

import sys

OLDEST = (3, 9)
NEWEST = (3, 14)


def check_interpreter() -> None:
    """The simulator reports the last line that the fork server has printed."""
    version = ".".join(map(str, sys.version_info[:2]))
    if sys.implementation.name != "cpython" or not OLDEST <= sys.version_info[:2] <= NEWEST:
        sys.exit("the runner does not know " + sys.implementation.name + " " + version)
    if "t" in sys.abiflags:
        sys.exit("the runner does not know free-threaded Python")
