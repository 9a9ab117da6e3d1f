"""Detects operations that virtual time cannot simulate, so that the node moves to real time and is not
misjudged.
"""

from __future__ import annotations

import _thread
import os
import signal
import sys
from typing import Any, Callable

from . import scheduler
from .patches import replace_builtins
from .unsupported import give_up, refuse

DATA_DIRECTORY = os.environ.get("GLOMERS_DATA_DIR", "")
WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

#: Maps the description of each unsupported operation to its audit events (PEP 578).
EVENTS = {
    "starts a process": "subprocess.Popen os.fork os.forkpty os.posix_spawn os.system os.exec",
    "opens a socket": "socket.bind socket.connect socket.sendto socket.sendmsg",
    "looks up a host": "socket.getaddrinfo socket.gethostbyname socket.gethostbyaddr socket.getnameinfo",
    "opens a database": "sqlite3.connect",
    "changes a file": "os.rename os.remove os.rmdir os.link os.symlink os.truncate os.chmod os.chown os.utime",
    "creates a folder": "os.mkdir",
    "locks a file": "fcntl.flock fcntl.lockf",
    "sends a signal": "os.kill os.killpg signal.pthread_kill",
    "calls native code through ctypes": "ctypes.dlsym",
}

#: Unsupported modules. They block in native code, or use processes and files without raising an audit event.
NATIVE_MODULES = frozenset("uvloop gevent eventlet trio _multiprocessing _posixshmem _dbm _gdbm".split())


def _check_open(path: object, _mode: object, flags: int) -> None:
    if path == 0:
        give_up("reads stdin through a raw file")
    if not isinstance(path, (str, bytes, os.PathLike)):
        return
    name = os.fsdecode(path)
    if name == os.devnull:
        return
    if flags & WRITE_FLAGS:
        # Omit the working directory from the message. `logging` adds it to a relative path, but a real
        # process would run in another directory.
        folder, base_name = os.path.split(name)
        give_up(f"writes the file {base_name if folder == os.getcwd() else name}")
    # These files expose the real machine's randomness, clocks and processes.
    if name.startswith(("/dev/", "/proc/")):
        give_up(f"reads {name}")


def _check_folder(path: object) -> None:
    if isinstance(path, (str, bytes, os.PathLike)) and os.path.normpath(os.fsdecode(path)) == DATA_DIRECTORY:
        give_up("uses its data directory")


def _check_import(name: str, *_: object) -> None:
    if name in NATIVE_MODULES:
        give_up(f"imports {name}")


def watch_events() -> None:
    """Installs the audit hook. Call this after the fork, because the fork server performs forbidden
    operations.
    """
    checks: dict[str, Callable[..., None]] = {
        "open": _check_open,
        "import": _check_import,
        "os.listdir": _check_folder,
        "os.scandir": _check_folder,
        "os.chdir": _check_folder,
    }
    for action, events in EVENTS.items():
        checks.update(dict.fromkeys(events.split(), refuse(action)))

    # `id`, `sys._getframe` and `frame.f_code` also raise audit events. The runner avoids them where it can,
    # because each one calls this hook.
    def audit(event: str, args: tuple[Any, ...]) -> None:
        if event in checks:
            checks[event](*args)

    sys.addaudithook(audit)


def install() -> None:
    """Replaces the functions that have no audit event."""
    wait_for_signal = refuse("waits for a signal")
    replace_builtins(
        signal,
        alarm=wait_for_signal,
        setitimer=wait_for_signal,
        raise_signal=refuse("sends a signal"),
        # Block forever, because the simulator never sends a signal that a node survives.
        pause=lambda: scheduler.wait(),
    )
    replace_builtins(_thread, interrupt_main=refuse("sends a signal"))
    replace_builtins(os, times=refuse("reads the machine's clock"))
