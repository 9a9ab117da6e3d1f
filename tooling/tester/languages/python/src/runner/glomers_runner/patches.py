"""Helpers that patch standard library modules, either immediately or when they are imported."""

from __future__ import annotations

import os
import sys
from importlib.machinery import SourceFileLoader
from types import FunctionType, ModuleType
from typing import Callable

STANDARD_LIBRARY = os.path.join(os.path.dirname(os.__file__), "")

_patches: dict[str, list[Callable[[ModuleType], object]]] = {}


def replace(target: object, **attributes: object) -> None:
    for name, value in attributes.items():
        setattr(target, name, value)


def replace_builtins(module: ModuleType, **functions: Callable[..., object]) -> None:
    """Replaces C functions of a module. Skips any function that the module lacks on this system.

    A C function does not become a bound method when a class stores it, and `logging.Formatter` relies on that
    for `time.localtime`. A Python function would be bound, so we install its `__call__` instead.
    """
    for name, function in functions.items():
        if hasattr(module, name):
            setattr(module, name, function.__call__ if isinstance(function, FunctionType) else function)


def after_import(name: str, patch: Callable[[ModuleType], object]) -> None:
    _patches.setdefault(name, []).append(patch)
    if name in sys.modules:
        patch(sys.modules[name])


def install() -> None:
    exec_module = SourceFileLoader.exec_module

    def exec_and_patch(self: SourceFileLoader, module: ModuleType) -> None:
        exec_module(self, module)
        if self.path.startswith(STANDARD_LIBRARY):
            for patch in _patches.get(module.__name__, ()):
                patch(module)

    replace(SourceFileLoader, exec_module=exec_and_patch)
