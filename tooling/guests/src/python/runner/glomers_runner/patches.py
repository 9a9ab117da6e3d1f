"""Patches modules of the standard library as they are imported."""

from __future__ import annotations

import sys
from importlib.machinery import SourceFileLoader
from types import ModuleType
from typing import Callable

from . import streams, world
from .sources import is_own

PATCHES: dict[str, Callable[[ModuleType], object]] = {
    "socket": streams.patch_socket,
    "datetime": world.patch_datetime,
    "uuid": world.patch_uuid,
    "asyncio.tasks": world.patch_tasks,
    "threading": lambda module: world.hash_by_age(module.Thread),
    "concurrent.futures._base": lambda module: world.hash_by_age(module.Future),
}


def install() -> None:
    exec_module = SourceFileLoader.exec_module

    def exec_and_patch(self: SourceFileLoader, module: ModuleType) -> None:
        exec_module(self, module)
        if module.__name__ in PATCHES and not is_own(self.path):
            PATCHES[module.__name__](module)

    setattr(SourceFileLoader, "exec_module", exec_and_patch)
    sys.dont_write_bytecode = True
