"""Starts and ends the user's program, as the interpreter would."""

from __future__ import annotations

import atexit
import builtins
import os
import sys
from importlib.machinery import SourceFileLoader
from types import ModuleType

from . import channel, loader, settings
from .patches import replace


def install() -> None:
    sys.argv = [settings.SCRIPT or "-m", *settings.ARGS]
    replace(os, _exit=lambda code: channel.finish("exit", code))


def find_import_folder() -> str:
    """Returns the folder that Python puts first on `sys.path`."""
    if settings.SCRIPT is None:
        return os.getcwd()
    return os.path.dirname(os.path.realpath(settings.SCRIPT))


def run() -> int:
    """Runs the program, waits for its non-daemon threads, and returns its exit code."""
    code = _run_main()
    if "threading" in sys.modules:
        sys.modules["threading"]._shutdown()
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        if stream is not None and not getattr(stream, "closed", False):
            stream.flush()
    return code


def _run_main() -> int:
    module = sys.modules["__main__"] = ModuleType("__main__")
    replace(module, __builtins__=builtins)
    try:
        if settings.SCRIPT is None:
            # Import `runpy` late. In some versions it imports `threading`, which we must patch first.
            import runpy

            vars(runpy)["_run_module_as_main"](settings.MODULE)
        else:
            replace(
                module, __file__=settings.SCRIPT, __loader__=SourceFileLoader("__main__", settings.SCRIPT)
            )
            exec(loader.load_code(settings.SCRIPT), vars(module))
    except SystemExit as end:
        if end.code is None or isinstance(end.code, int):
            return end.code or 0
        print(end.code, file=sys.stderr)
        return 1
    except BaseException as error:
        # Drop our own frame from the traceback.
        traceback = error.__traceback__ and error.__traceback__.tb_next
        sys.excepthook(type(error), error.with_traceback(traceback), traceback)
        return 1
    return 0
