"""Resolves an access such as `self.logs[key]` to the objects and entries that it reaches at run time.

`rewrite/accesses.py` finds the accesses. `Access` in `host/src/record/drafts.ts` describes the result.
"""

from __future__ import annotations

import collections
from types import FrameType, ModuleType
from typing import Union

from . import values
from .values import UNKNOWN, identify

#: One step of an access: an attribute's name, the path of a key expression, or None for an unknown key.
Step = Union[str, values.Path, None]
#: The kind of access, its root variable, whether that variable is local, and the steps from the root.
Access = tuple[str, str, bool, tuple[Step, ...]]

COLLECTIONS = (dict, list, set, collections.deque)


def resolve(access: Access, frame: FrameType) -> tuple[str, list[str]]:
    """Returns the kind of access and its path. The path is empty if the access reaches no data, but only
    code.
    """
    kind, name, is_local, steps = access
    value = values.read_variable(name, frame)
    path: list[str] = []
    if name in frame.f_code.co_freevars:
        path.append(name)
    elif not is_local:
        path.append(f"{_name_object(frame.f_globals)}.{name}")
    for step in steps:
        if value is UNKNOWN or value is None:
            break
        owner = _name_object(vars(value) if type(value) is ModuleType else value)
        path.append(owner)
        if isinstance(step, str):
            path.append(f"{owner}.{step}")
            value = values.read_field(value, step)
            continue
        # Stop at a user-defined container, because its methods record their own accesses.
        if not issubclass(type(value), COLLECTIONS):
            return "refer", path[:-1]
        key = UNKNOWN if step is None else values.look_up(step, frame)
        if not values.is_plain_key(key) or not issubclass(type(value), (dict, set)):
            return "read" if kind in ("read", "refer") else "change", path
        path.append(f"{owner}.{key if type(key) is str else values.show(key)}")
        value = values.read_item(value, key)
    if callable(value) or type(value) is ModuleType:
        return kind, []
    if issubclass(type(value), COLLECTIONS):
        return kind, path if kind == "refer" else [*path, _name_object(value)]
    return kind if kind == "assign" or value is UNKNOWN else "refer", path


def _name_object(value: object) -> str:
    return f"#{abs(identify(value))}"
