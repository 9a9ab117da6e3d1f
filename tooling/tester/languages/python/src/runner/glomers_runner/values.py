"""Reads and prints the program's values without running any of its code, which could change the run."""

from __future__ import annotations

import collections
import enum
import inspect
import sys
from collections.abc import Iterable
from json.encoder import encode_basestring
from types import FrameType, GetSetDescriptorType, MemberDescriptorType, ModuleType, SimpleNamespace
from typing import Any, Callable, TypeVar

#: Describes an expression that we can evaluate safely. It is one of `("name", NAME)`, `("constant", VALUE)`,
#: `("field", PATH, NAME)` and `("item", PATH, PATH)`.
Path = tuple[Any, ...]
Element = TypeVar("Element")

#: The result if a value does not exist, or if reading it would run the program's code.
UNKNOWN = object()

#: Like `id`, returns a number that is unique among live objects. Unlike `id`, it raises no audit event.
identify: Callable[[object], int] = object.__hash__

MAX_DEPTH = 3
MAX_TEXT_LENGTH = 100
MAX_INTEGER_BITS = 320
#: Once a collection's text is this long, we omit its remaining elements.
MAX_COLLECTION_LENGTH = 60
BRACKETS: dict[Any, str] = {list: "[]", collections.deque: "[]", tuple: "()", set: "{}", frozenset: "{}"}
OPAQUE_PACKAGES = frozenset(
    f"{__package__} builtins asyncio _asyncio threading _thread queue _queue concurrent io _io logging "
    "selectors socket functools itertools random weakref contextlib typing".split()
)

#: Before 3.13, reading `f_locals` overwrites the dictionary that `locals()` returns. So we must not read it
#: in a function that uses one of `SNAPSHOT_USERS`.
SHARES_SNAPSHOT = sys.version_info < (3, 13)
SNAPSHOT_USERS = frozenset(("locals", "vars", "exec", "eval"))


def look_up(path: Path, frame: FrameType) -> object:
    kind = path[0]
    if kind == "constant":
        return path[1]
    if kind == "name":
        return read_variable(path[1], frame)
    base = look_up(path[1], frame)
    if kind == "field":
        return UNKNOWN if base is UNKNOWN else read_field(base, path[2])
    return read_item(base, look_up(path[2], frame))


def read_variable(name: str, frame: FrameType) -> object:
    code = frame.f_code
    if name not in code.co_varnames and name not in code.co_cellvars and name not in code.co_freevars:
        return frame.f_globals.get(name, frame.f_builtins.get(name, UNKNOWN))
    if not SHARES_SNAPSHOT or not code.co_flags & inspect.CO_OPTIMIZED:
        return frame.f_locals.get(name, UNKNOWN)
    if not SNAPSHOT_USERS.isdisjoint(code.co_names):
        return UNKNOWN
    snapshot = frame.f_locals
    value = snapshot.get(name, UNKNOWN)
    # Clear the snapshot, or it would keep objects alive after the program has dropped them.
    snapshot.clear()
    return value


def read_field(owner: object, name: str) -> object:
    """Reads an attribute without running descriptors. A method is returned unbound, and a property
    unevaluated.
    """
    value = inspect.getattr_static(owner, name, UNKNOWN)
    if value is UNKNOWN and name.startswith("__"):
        # Try the mangled name of a private attribute.
        value = inspect.getattr_static(owner, f"_{type(owner).__name__.lstrip('_')}{name}", UNKNOWN)
    if type(value) is not MemberDescriptorType or issubclass(type(owner), type):
        return value
    try:
        return value.__get__(owner)
    except AttributeError:
        return UNKNOWN


def read_item(container: Any, key: Any) -> object:
    kind = type(container)
    if issubclass(kind, dict) and is_plain_key(key):
        return dict.get(container, key, UNKNOWN)
    if (kind is list or kind is tuple) and type(key) is int and -len(container) <= key < len(container):
        return container[key]
    return UNKNOWN


def is_plain_key(key: object) -> bool:
    return all(map(is_plain_key, key)) if type(key) is tuple else type(key) is str or type(key) is int


def list_data_fields(value: object) -> dict[str, object]:
    """Returns an instance's own attributes, from its `__dict__` or its slots."""
    fields: dict[str, object] = {}
    if not _is_data(type(value)):
        return fields
    for cls in reversed(type(value).__mro__):
        for name, member in vars(cls).items():
            if name == "__dict__" and type(member) in (GetSetDescriptorType, MemberDescriptorType):
                fields.update(member.__get__(value))
            elif type(member) is MemberDescriptorType and not name.startswith("__"):
                fields[name] = read_field(value, name)
    return {name: field for name, field in fields.items() if field is not UNKNOWN}


def show(value: Any, depth: int = 0) -> str | None:
    """Formats a value for a report. Returns None for an uninformative value, such as a function or a lock."""
    kind = type(value)
    if value is None or kind is bool or kind is float:
        return repr(value)
    if kind is int:
        return repr(value) if value.bit_length() <= MAX_INTEGER_BITS else None
    if kind is str:
        return encode_basestring(value if len(value) <= MAX_TEXT_LENGTH else value[:MAX_TEXT_LENGTH] + "…")
    if kind is bytes:
        return repr(value[:MAX_TEXT_LENGTH]) + ("…" if len(value) > MAX_TEXT_LENGTH else "")
    if issubclass(kind, enum.Enum):
        return f"{kind.__name__}.{read_field(value, '_name_')}"
    return _show_compound(value, depth) if depth < MAX_DEPTH else None


def _show_compound(value: Any, depth: int) -> str | None:
    kind = type(value)

    def show_part(part: object) -> str:
        return show(part, depth + 1) or "…"

    def show_instance(fields: dict[str, object]) -> str:
        text = _join(fields.items(), len(fields), lambda field: f"{field[0]}={show_part(field[1])}")
        return f"{kind.__name__}({text})"

    if issubclass(kind, BaseException):
        arguments = vars(BaseException)["args"].__get__(value)
        return f"{kind.__name__}({_join(arguments, len(arguments), show_part)})"
    if issubclass(kind, dict):
        entries = dict.items(value)
        return "{" + _join(entries, len(entries), lambda entry: ": ".join(map(show_part, entry))) + "}"
    names = read_field(kind, "_fields") if issubclass(kind, tuple) else None
    if type(names) is tuple:
        return show_instance(dict(zip(names, tuple.__iter__(value))))
    for base, brackets in BRACKETS.items():
        if issubclass(kind, base):
            text = _join(base.__iter__(value), base.__len__(value), show_part)
            if text and not text.strip("…, "):
                return None
            return "set()" if text == "" and brackets == "{}" else brackets[0] + text + brackets[1]
    fields = list_data_fields(value)
    return show_instance(fields) if fields else None


def _is_data(kind: type) -> bool:
    """Whether to show an instance's fields. Those of standard library and runner objects mean nothing to the
    user.
    """
    if issubclass(kind, (type, ModuleType)):
        return False
    package = str(vars(kind).get("__module__", "builtins")).partition(".")[0]
    return kind is SimpleNamespace or package not in OPAQUE_PACKAGES


def _join(elements: Iterable[Element], count: int, show_element: Callable[[Element], str]) -> str:
    parts: list[str] = []
    length = 0
    for element in elements:
        if length > MAX_COLLECTION_LENGTH:
            parts.append(f"…{count - len(parts)} more")
            break
        parts.append(show_element(element))
        length += len(parts[-1]) + len(", ")
    return ", ".join(parts)
