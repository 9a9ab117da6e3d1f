"""Notices what only a real process can do, so that the node runs in real time instead of being misjudged."""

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

#: The audit events (PEP 578) of each action.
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

#: These wait in native code, or use processes and files without an audit event.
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
        # `logging` makes its path absolute, with a working directory that the process will not have.
        folder, base_name = os.path.split(name)
        give_up(f"writes the file {base_name if folder == os.getcwd() else name}")
    # These have the machine's chance, clocks and processes.
    if name.startswith(("/dev/", "/proc/")):
        give_up(f"reads {name}")


def _check_folder(path: object) -> None:
    if isinstance(path, (str, bytes, os.PathLike)) and os.path.normpath(os.fsdecode(path)) == DATA_DIRECTORY:
        give_up("uses its data directory")


def _check_import(name: str, *_: object) -> None:
    if name in NATIVE_MODULES:
        give_up(f"imports {name}")


def watch_events() -> None:
    """Call it in the node, after the fork server has done what a node must not."""
    checks: dict[str, Callable[..., None]] = {
        "open": _check_open,
        "import": _check_import,
        "os.listdir": _check_folder,
        "os.scandir": _check_folder,
        "os.chdir": _check_folder,
    }
    for action, events in EVENTS.items():
        checks.update(dict.fromkeys(events.split(), refuse(action)))

    # Each `id`, `sys._getframe` and `frame.f_code` calls this too, so the runner uses them sparingly.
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
        # Nobody sends a node a signal that it survives.
        pause=lambda: scheduler.wait(),
    )
    replace_builtins(_thread, interrupt_main=refuse("sends a signal"))
    replace_builtins(os, times=refuse("reads the machine's clock"))
