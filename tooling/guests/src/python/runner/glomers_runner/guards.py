"""Notices what only a real process can do, so that the node is run in real time instead of being misjudged."""
import os
import signal
import sys
import time

from . import channel
from . import scheduler as s

real_sleep, read_cpu = time.sleep, time.process_time
STEP_SECONDS = 5  # Less than the worker's limit, whose message cannot tell waiting from computing.
WRITES = os.O_WRONLY | os.O_RDWR
ACTIONS = {
    "subprocess.Popen": "starts a process",
    "os.fork": "starts a process",
    "os.posix_spawn": "starts a process",
    "os.system": "starts a process",
    "os.exec": "replaces its process",
    "socket.bind": "opens a socket",
    "socket.connect": "opens a socket",
    "socket.sendto": "opens a socket",
    "sqlite3.connect": "opens a database",
    "os.mkdir": "changes a file",
    "os.rename": "changes a file",
    "os.remove": "changes a file",
    "open": None,
    "import": None,
}
# These wait in native code, or start processes without an audit event.
MODULES = {"uvloop", "gevent", "eventlet", "trio", "_multiprocessing"}


def give_up(action):
    channel.finish("unsupported", action)


def audit(event, args):
    if event not in ACTIONS:
        return
    if event == "open":
        if args[0] in (0, 1, 2):
            give_up("opens a standard stream in a way that is not simulated")
        if args[2] & WRITES and args[0] != os.devnull:
            give_up(f"writes the file {args[0]}")
    elif event == "import":
        if args[0] in MODULES:
            give_up(f"imports {args[0]}")
    else:
        give_up(ACTIONS[event])


def watch():
    """The simulator's thread is blocked in a read during a turn, where nothing can interrupt it."""
    turn = seconds = cpu = 0
    while True:
        real_sleep(1)
        if not s.is_in_turn or turn != s.turn_count:
            turn, seconds, cpu = s.turn_count, 0, read_cpu()
            continue
        seconds += 1
        if read_cpu() - cpu >= STEP_SECONDS:
            channel.finish("stuck", f"has computed for {STEP_SECONDS} s without waiting")
        if seconds >= STEP_SECONDS and read_cpu() - cpu < 0.02:
            give_up("waits in a call that is not simulated")


def install():
    signal.alarm = signal.setitimer = signal.pause = lambda *_: give_up("waits for a signal")
    s.start_real_thread(watch, ())
    sys.addaudithook(audit)
