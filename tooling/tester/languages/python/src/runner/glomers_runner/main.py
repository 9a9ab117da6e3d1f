"""Runs an unchanged Python program in virtual time.

The runner replaces the lowest layer of the standard library: threads and locks, the raw streams, `select`, the clocks
and chance. All above it, such as `threading`, `queue` and asyncio, is Python's own. One process, the fork server, does
that once and forks the nodes. A node then runs only while the simulator waits for it: see `scheduler.py`.
"""

from __future__ import annotations

import os
import site
import sys

from . import (
    affinity,
    chance,
    channel,
    clocks,
    descriptors,
    fork_server,
    guards,
    hashes,
    last_words,
    loader,
    observers,
    patches,
    preemption,
    program,
    real_pipes,
    scheduler,
    selection,
    settings,
    strands,
    streams,
    threads,
    waits,
)

#: Loaded before the fork, so that no node must. asyncio alone takes as long as some runs.
COMMON_MODULES = ("asyncio", "concurrent.futures.thread", "dataclasses", "datetime", "typing", "uuid")


def main(modules_at_start: frozenset[str]) -> None:
    """`modules_at_start` names the modules that the interpreter had loaded before the runner."""
    install()
    prepare_imports(modules_at_start)
    identity = fork_server.serve()
    chance.seed(identity.seed, identity.pid)
    threads.renew_native_id()
    real_pipes.install()
    last_words.install()
    scheduler.begin_turn()
    guards.watch_events()
    channel.finish("exit", program.run())


def install() -> None:
    patches.install()
    threads.install()
    descriptors.install()
    streams.install()
    selection.install()
    clocks.install()
    chance.install()
    affinity.install()
    hashes.install()
    guards.install()
    program.install()
    strands.install()
    observers.install()
    preemption.install()
    waits.install()
    loader.install()
    if settings.IS_RECORDING:
        from . import record

        record.install()


def prepare_imports(modules_at_start: frozenset[str]) -> None:
    # Python was started with -S, because a .pth file may import `threading` before it is patched.
    site.main()
    folder = program.find_import_folder()
    shadowed = list_shadowed_modules(folder) - modules_at_start
    if not shadowed:
        for name in COMMON_MODULES:
            __import__(name)
    for name in [name for name in sys.modules if name.partition(".")[0] in shadowed]:
        del sys.modules[name]
    if not getattr(sys.flags, "safe_path", False):
        sys.path.insert(0, folder)


def list_shadowed_modules(folder: str) -> set[str]:
    """Lists the standard modules for which a real start would import the user's file, such as a `uuid.py`."""
    standard = {name.removesuffix(".py") for name in os.listdir(os.path.dirname(os.__file__))}
    own = set()
    for name in os.listdir(folder):
        if name.endswith(".py") or os.path.exists(os.path.join(folder, name, "__init__.py")):
            own.add(name.removesuffix(".py"))
    return own & standard
