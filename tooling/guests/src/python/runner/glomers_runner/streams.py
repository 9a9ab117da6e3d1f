"""Stdin, stdout, pipes and `select`. The buffers above them are Python's own, so a forgotten flush stays a bug."""
import _socket
import builtins
import io
import os
import select
import sys

from . import channel
from . import scheduler as s
from .guards import give_up
from .sources import find_sender
from .threads import RLock

FREE_POLLS = 100
MAX_POLL_SECONDS = 0.008
PATHS = {"/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}


class Pipe:
    def __init__(self):
        self.data = b""
        self.waiters = []

    def put(self, data):
        self.data += data
        s.wake_all(self.waiters)
        return len(data)

    def take(self, count, blocking):
        while not self.data:
            if not blocking:
                raise BlockingIOError(11, "Resource temporarily unavailable")
            s.wait_in(self.waiters)
        data, self.data = self.data[:count], self.data[count:]
        s.current.polls = 0
        return data


stdin = Pipe()
readers = {0: stdin}
writers = {}


def write_stdout(data):
    channel.effects.append(("out", str(data, "latin1"), *find_sender()))
    s.current.polls = 0
    return len(data)


def write_stderr(data):
    channel.effects.append(("err", str(data, "latin1")))
    return len(data)


def read_fd(fd, count):
    pipe = readers.get(fd)
    if pipe is None:
        return channel._read(fd, count)
    return pipe.take(count, pipe.data or os.get_blocking(fd))


def write_fd(fd, data):
    return writers[fd](data) if fd in writers else channel._write(fd, data)


class Raw(io.RawIOBase):
    def __init__(self, fd):
        self._fd = fd
        self.name = ("<stdin>", "<stdout>", "<stderr>")[fd]

    def fileno(self):
        return self._fd

    def readable(self):
        return self._fd == 0

    def writable(self):
        return self._fd != 0

    def readinto(self, buffer):
        data = read_fd(0, len(buffer))
        buffer[: len(data)] = data
        return len(data)

    def write(self, data):
        return writers[self._fd](data)


def serialize_reads(base):
    """A buffer holds a real lock while it waits. A second reader must wait for a simulated one instead."""
    def guard(method):
        def read(self, *args):
            with stdin_lock:
                return method(self, *args)
        return read

    names = ("read", "read1", "readline", "readlines", "peek", "__next__")
    return type(base.__name__, (base,), {name: guard(getattr(base, name)) for name in names if hasattr(base, name)})


stdin_lock = RLock()
BinaryReader, TextReader = serialize_reads(io.BufferedReader), serialize_reads(io.TextIOWrapper)


def open_stream(fd, mode="r", buffering=-1, encoding=None, errors=None, newline=None, *_, **__):
    stream = Raw(fd)
    if buffering != 0:
        stream = (io.BufferedWriter if fd else BinaryReader)(stream)
    if "b" in mode:
        return stream
    wrapper = io.TextIOWrapper if fd else TextReader
    return wrapper(stream, encoding or "utf-8", errors, newline, buffering == 1, buffering == 0)


def note_poll():
    """Returns how long a call that would not wait must wait all the same, so that a polling loop lets time pass."""
    surplus = s.current.polls - FREE_POLLS
    s.current.polls += 1
    return 0 if surplus < 0 else min(MAX_POLL_SECONDS, 0.001 * (1 + surplus // 20))


def to_fd(file):
    return file if isinstance(file, int) else file.fileno()


def select_fds(to_read, to_write, _errors, timeout=None):
    try:
        pipes = [(file, readers[to_fd(file)]) for file in to_read if to_fd(file) not in (1, 2)]
    except KeyError:
        give_up("waits for a socket or a file")
    readable = [file for file, pipe in pipes if pipe.data]
    if readable or to_write:
        return readable, list(to_write), []
    me, polls = s.current, 0
    if timeout == 0:
        timeout, polls = note_poll(), me.polls
        if timeout == 0:
            return [], [], []
    for _, pipe in pipes:
        pipe.waiters.append(me)
    s.wait(timeout)
    me.polls = polls
    for _, pipe in pipes:
        if me in pipe.waiters:
            pipe.waiters.remove(me)
    return [file for file, pipe in pipes if pipe.data], [], []


def connect(read_end, write_end):
    pipe = readers[read_end] = Pipe()
    writers[write_end] = pipe.put


def patch_socket(socket):
    """An event loop is woken through a pair of sockets. Their descriptors are real, but carry nothing."""
    class End(socket.socket):
        def send(self, data, flags=0):
            return write_fd(self.fileno(), data)

        def recv(self, count, flags=0):
            return readers[self.fileno()].take(count, self.getblocking())

        def close(self):
            readers.pop(self.fileno(), None)
            writers.pop(self.fileno(), None)
            super().close()

    def socketpair(*args):
        a, b = (End(fileno=end.detach()) for end in _socket.socketpair(*args))
        connect(a.fileno(), b.fileno())
        connect(b.fileno(), a.fileno())
        return a, b

    socket.socketpair = socketpair


def install():
    s.on_turn.append(lambda text, _steps, _pause_ms: text and stdin.put(text))
    writers.update({1: write_stdout, 2: write_stderr})
    # Whatever reads the real stdin must block, for the watchdog to find. The end of a file would look like an exit.
    os.dup2(os.pipe()[0], 0)
    # `connect_write_pipe` refuses a file, which our own stderr may be.
    os.dup2(1, 2)
    real_open = io.open

    def open_file(file, *args, **kwargs):
        fd = PATHS.get(file, file) if isinstance(file, (str, int)) else None
        return open_stream(fd, *args, **kwargs) if fd in (0, 1, 2) else real_open(file, *args, **kwargs)

    builtins.open = io.open = open_file
    os.read, os.write = read_fd, write_fd
    select.select = select_fds.__call__  # `SelectSelector` stores it, and it must not become a method.
    # `selectors` then falls back to `select`, on Linux and macOS alike.
    for name in ("poll", "epoll", "kqueue", "devpoll"):
        select.__dict__.pop(name, None)
    is_unbuffered = bool(os.environ.get("PYTHONUNBUFFERED"))
    sys.stdin = sys.__stdin__ = open_stream(0)
    sys.stdout = sys.__stdout__ = open_stream(1, "w", 0 if is_unbuffered else -1)
    sys.stderr = sys.__stderr__ = open_stream(2, "w", 1, errors="backslashreplace")
