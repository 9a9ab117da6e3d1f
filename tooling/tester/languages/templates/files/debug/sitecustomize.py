"""
Pauses a node in pdb when it receives SIGUSR2, which `glomers debug` sends before a message. Python imports
this file automatically, before the node's program.

The node's stdin carries its messages, so pdb opens the terminal directly. pdb skips the standard library and
`maelstrom.py`, so it stops in the node's own code, just after the message has been read.
"""

import os
import signal
import sys
import threading


def prepare(folder, terminal):
    debugger = None

    def trace(frame, event, argument):
        """After the first prompt, other threads stop only at breakpoints, or they would compete for the terminal."""
        if debugger and (not debugger.has_prompted or debugger.break_anywhere(frame)):
            return debugger.trace_dispatch(frame, event, argument)

    def follow(frame, event, argument):
        """Traces frames that predate the debugger. One of them may be waiting for the next message."""
        if debugger.break_anywhere(frame):
            debugger.trace_dispatch(frame, event, argument)
        return follow

    def stop(number, frame):
        nonlocal debugger
        if debugger is None:
            debugger = create_debugger(terminal)
            for running in sys._current_frames().values():
                while running:
                    running.f_trace = follow
                    running = running.f_back
        debugger.set_trace(frame)

    threading.settrace(trace)
    signal.signal(signal.SIGUSR2, stop)
    with open(os.path.join(folder, "pid.new"), "w") as file:
        file.write(str(os.getpid()))
    os.replace(file.name, os.path.join(folder, "pid"))


def create_debugger(terminal):
    import pdb  # noqa: T100 (this file starts the debugger)

    terminal_lock = threading.RLock()

    class Debugger(pdb.Pdb):
        has_prompted = False

        def interaction(self, *arguments):
            with terminal_lock:
                self.has_prompted = True
                super().interaction(*arguments)

        def set_quit(self):
            """Ends the process at once, because Python would wait for the node's other threads."""
            os._exit(0)

        def user_opcode(self, frame):
            """Ignores a stop in a skipped module. Python 3.15 makes one at the first instruction after `set_trace`."""
            if self.stop_here(frame):
                super().user_opcode(frame)

    library = getattr(sys, "stdlib_module_names", None)
    if library is None:
        # Python 3.9 has no such list, so read the standard library's folder.
        files = os.listdir(os.path.dirname(os.__file__))
        library = [name.partition(".")[0] for name in files]
    skip = [pattern for name in library for pattern in (name, name + ".*")]
    return Debugger(
        stdin=open(terminal),
        stdout=open(terminal, "w"),
        skip=[*skip, "maelstrom", __name__],
    )


if "GLOMERS_STOP" in os.environ:
    prepare(os.environ["GLOMERS_STOP"], os.environ["GLOMERS_TERMINAL"])
