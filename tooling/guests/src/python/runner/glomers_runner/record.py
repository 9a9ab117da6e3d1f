"""Writes the records that go/record/process-recorder.ts reads. It runs none of the author's code."""
import builtins
import collections
import itertools
import sys

from . import channel
from . import scheduler as s

MISSING = object()
MAX_ITEMS, MAX_TEXT = 8, 80
FIRST_TASK = 1_000_000


def get_thread():
    events = sys.modules.get("asyncio.events")
    loop = events and events._get_running_loop()
    task = loop and sys.modules["asyncio.tasks"].current_task(loop)
    return s.current.ident if task is None else FIRST_TASK + hash(task)


def look_up(path, frame):
    kind = path[0]
    if kind == "constant":
        return path[1]
    if kind == "name":
        return frame.f_locals.get(path[1], frame.f_globals.get(path[1], MISSING))
    base = look_up(path[1], frame)
    if kind == "field":
        return getattr(base, "__dict__", {}).get(path[2], MISSING)
    key = look_up(path[2], frame)
    if not isinstance(key, (str, int)):
        return MISSING
    if isinstance(base, dict):
        return dict.get(base, key, MISSING)
    return base[key] if type(base) is list and type(key) is int and -len(base) <= key < len(base) else MISSING


def show(value, depth=0):
    if value is None or type(value) in (bool, int, float, str):
        return repr(value)[:MAX_TEXT]
    if not isinstance(value, (dict, list, tuple, set, frozenset, collections.deque)):
        return type(value).__name__
    if depth > 1:
        return "…"
    items = list(itertools.islice(value, MAX_ITEMS))
    if isinstance(value, dict):
        parts = [f"{show(key, depth + 1)}: {show(dict.get(value, key), depth + 1)}" for key in items]
    else:
        parts = [show(item, depth + 1) for item in items]
    text = ", ".join(parts + ["…"] * (len(value) > MAX_ITEMS))
    return "[" + text + "]" if isinstance(value, (list, tuple, collections.deque)) else "{" + text + "}"


def emit(kind, facts, *details):
    channel.effects.append(("record", "\t".join(map(str, (kind, get_thread(), facts[0], facts[1], *details)))))


def emit_values(kind, facts, frame):
    for name, path, is_state in facts[4]:
        value = look_up(path, frame)
        if value is not MISSING and (is_state or kind == "value"):
            emit(kind, facts, name, show(value))


def line(facts):
    emit("line", facts, 0, facts[2], facts[3])
    emit_values("before", facts, sys._getframe(1))


def install():
    builtins.__line__ = line
    builtins.__values__ = lambda facts: emit_values("value", facts, sys._getframe(1))
    builtins.__false__ = lambda facts: emit("false", facts)
