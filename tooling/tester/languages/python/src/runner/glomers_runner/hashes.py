"""Gives objects deterministic hashes.

The default hash derives from an object's address, so a set of objects would iterate in a different order in
each run. We number the objects instead, in the order in which they are first hashed. That number is the
object's *age*.
"""

from __future__ import annotations

import builtins
import functools
import itertools
import weakref
from types import ModuleType
from typing import Any, TypeVar

from .patches import after_import, replace
from .values import identify

T = TypeVar("T")

#: Maps an object's address to its age and a weak reference. We cannot store the age in an attribute, because
#: that would appear in `vars`, and could end up in messages.
_ages: dict[int, tuple[int, object]] = {}
_age_count = itertools.count(1)


def _hash(self: object) -> int:
    key = identify(self)
    entry = _ages.get(key)
    if entry is not None:
        return entry[0]
    # In `class Key(Mixin, str)`, the mixin's hash must not hide that of the string.
    cls: type = type(self)
    hidden = _find_hidden_hash(cls)
    if hidden is None:
        raise TypeError(f"unhashable type: '{cls.__name__}'")
    if hidden is not object.__hash__:
        return int(hidden(self))
    age = next(_age_count)
    _ages[key] = age, weakref.ref(self, lambda _: _ages.pop(key, None))
    return age


@functools.cache
def _find_hidden_hash(cls: type) -> Any:
    """Returns the `__hash__` that would be inherited in place of ours."""
    hashes = [vars(base)["__hash__"] for base in cls.__mro__ if "__hash__" in vars(base)]
    later = hashes[hashes.index(_hash) :] if _hash in hashes else [object.__hash__]
    return next(candidate for candidate in later if candidate is not _hash)


def hash_by_age(cls: T) -> T:
    """A decorator that `rewrite/sites.py` adds to every user class. It does not change a class that defines a
    hash.
    """
    # Skip a `Protocol`, because `isinstance` would then require the added attribute.
    if not isinstance(cls, type) or getattr(cls, "_is_protocol", False):
        return cls
    current: object = cls.__hash__
    if current is object.__hash__ and cls.__weakrefoffset__:
        replace(cls, __hash__=_hash)
    return cls


def _derive(base: type) -> Any:
    """Returns a subclass that hashes by age. Used for types that are written in C, which we cannot patch."""
    return hash_by_age(type(base.__name__, (base,), {"__module__": base.__module__}))


def _patch_event_loop(module: ModuleType) -> None:
    # Do not replace `asyncio.Future` itself, because tasks must remain instances of it.
    future = _derive(module.futures.Future)
    replace(module.BaseEventLoop, create_future=lambda loop: future(loop=loop))


def install() -> None:
    replace(builtins, __hash_by_age__=hash_by_age)
    after_import("threading", lambda module: hash_by_age(module.Thread))
    after_import("concurrent.futures._base", lambda module: hash_by_age(module.Future))
    after_import("asyncio.tasks", lambda module: replace(module, Task=_derive(module.Task)))
    after_import("asyncio.base_events", _patch_event_loop)
