"""The runner's entry point: `start.py serve SETTINGS`, which forks nodes, or `start.py compile PATH IS_RECORDING`."""

import sys

MODULES_AT_START = frozenset(sys.modules)

# Python puts this folder first on `sys.path`, unless PYTHONSAFEPATH is set. In that case, add it ourselves.
if getattr(sys.flags, "safe_path", False):
    sys.path.insert(0, __file__.rpartition("/")[0])

if sys.argv[1] == "compile":
    from glomers_runner.rewrite.instrument import instrument

    _, _, path, is_recording = sys.argv
    sys.stdout.buffer.write(instrument(sys.stdin.buffer.read(), path, is_recording == "1"))
else:
    from glomers_runner.main import main

    del sys.path[0]
    main(MODULES_AT_START)
