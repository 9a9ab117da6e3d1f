"""Knows the author's files, and which of their lines has sent a message."""
import os
import re
import sys

from . import settings

ROOT = os.path.join(settings.ROOT, "")
HELPER = re.compile(r"_*(send|reply|respond|write|emit|(sync_|retry_?)?rpc)(_?(message|msg|json|error))?$", re.I)

kinds = {}


def is_own(path):
    return path.startswith(ROOT) and "site-packages" not in path


def is_helper(path, function):
    return os.path.basename(path) == "maelstrom.py" or HELPER.match(function) is not None


def classify(code):
    if not is_own(code.co_filename):
        return "foreign"
    return "helper" if is_helper(code.co_filename, code.co_name) else "author"


def find_sender():
    """Returns the innermost line that is not in a library or a helper such as `send`."""
    frame = sys._getframe(2)
    while frame is not None:
        code = frame.f_code
        kind = kinds.get(code) or kinds.setdefault(code, classify(code))
        if kind == "author" and code.co_name != "<module>":
            return code.co_filename, frame.f_lineno
        frame = frame.f_back
    return ()
