"""Hashes objects by their age. The default hash is an address, so a set of them would change its order between runs."""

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

#: By the object's address. An attribute would show in `vars`, and from there get into messages.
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
    """Decorates each of the user's classes. It leaves one with a hash of its own alone."""
    # A protocol would demand each of its attributes.
    if not isinstance(cls, type) or getattr(cls, "_is_protocol", False):
        return cls
    current: object = cls.__hash__
    if current is object.__hash__ and cls.__weakrefoffset__:
        replace(cls, __hash__=_hash)
    return cls


def _derive(base: type) -> Any:
    """A type that is written in C cannot be changed."""
    return hash_by_age(type(base.__name__, (base,), {"__module__": base.__module__}))


def _patch_event_loop(module: ModuleType) -> None:
    # `asyncio.Future` itself stays, because a task must be an instance of it.
    future = _derive(module.futures.Future)
    replace(module.BaseEventLoop, create_future=lambda loop: future(loop=loop))


def install() -> None:
    replace(builtins, __hash_by_age__=hash_by_age)
    after_import("threading", lambda module: hash_by_age(module.Thread))
    after_import("concurrent.futures._base", lambda module: hash_by_age(module.Future))
    after_import("asyncio.tasks", lambda module: replace(module, Task=_derive(module.Task)))
    after_import("asyncio.base_events", _patch_event_loop)
