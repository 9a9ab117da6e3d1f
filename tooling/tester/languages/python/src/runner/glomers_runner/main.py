"""Runs an unmodified Python program in virtual time.

The runner replaces the lowest layer of the standard library: threads and locks, raw streams, `select`, clocks
and randomness. The layers above, such as `threading`, `queue` and asyncio, are Python's own. One process, the
fork server, installs the replacements once, and then forks the nodes. A node runs only while the simulator
waits for it. See `scheduler.py`.
"""

from __future__ import annotations

import os
import site
import sys

from . import (
    affinity,
    channel,
    clocks,
    descriptors,
    fork_server,
    guards,
    hashes,
    loader,
    observers,
    patches,
    preemption,
    program,
    randomness,
    real_pipes,
    scheduler,
    selection,
    settings,
    stack_dump,
    strands,
    streams,
    threads,
    waits,
)

#: Modules to preload in the fork server. Importing asyncio alone takes as long as some runs.
COMMON_MODULES = ("asyncio", "concurrent.futures.thread", "dataclasses", "datetime", "typing", "uuid")


def main(modules_at_start: frozenset[str]) -> None:
    """`modules_at_start` names the modules that the interpreter had loaded before the runner."""
    install()
    prepare_imports(modules_at_start)
    identity = fork_server.serve()
    randomness.seed(identity.seed, identity.pid)
    threads.renew_native_id()
    real_pipes.install()
    stack_dump.install()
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
    randomness.install()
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
    # Process the .pth files now. We started Python with -S to defer them, because one may import `threading`
    # before we have patched it.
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
    """Lists the standard modules that a user's file shadows, such as `uuid` if the folder contains a
    `uuid.py`.
    """
    standard = {name.removesuffix(".py") for name in os.listdir(os.path.dirname(os.__file__))}
    own = set()
    for name in os.listdir(folder):
        if name.endswith(".py") or os.path.exists(os.path.join(folder, name, "__init__.py")):
            own.add(name.removesuffix(".py"))
    return own & standard
