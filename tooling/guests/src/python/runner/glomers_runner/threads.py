"""Replaces `_thread` and `_queue`. The unchanged `threading`, `queue` and `concurrent.futures` build on them."""
import _thread
import collections
import sys
import types

from . import scheduler as s


class Lock:
    def __init__(self):
        self._is_locked = False
        self._holder = None
        self._waiters = []

    def acquire(self, blocking=True, timeout=-1):
        if self._is_locked:
            if not blocking or timeout == 0:
                return False
            deadline = None if timeout < 0 else s.now + timeout * 1e9
            while self._is_locked:
                if not s.wait_in(self._waiters, deadline and max(0, deadline - s.now) / 1e9, self):
                    return False
        self._is_locked = True
        self._holder = s.current
        return True

    def release(self):
        if not self._is_locked:
            raise RuntimeError("release unlocked lock")
        self._is_locked = False
        if self._waiters:
            s.wake_one(self._waiters)

    def locked(self):
        return self._is_locked

    __enter__ = acquire

    def __exit__(self, *_):
        self.release()

    _at_fork_reinit = __init__


class RLock:
    def __init__(self):
        self._lock = Lock()
        self._owner = None
        self._count = 0

    def acquire(self, blocking=True, timeout=-1):
        if self._owner is not s.current:
            if not self._lock.acquire(blocking, timeout):
                return False
            self._owner = s.current
        self._count += 1
        return True

    def release(self):
        if self._owner is not s.current:
            raise RuntimeError("cannot release un-acquired lock")
        self._count -= 1
        if self._count == 0:
            self._owner = None
            self._lock.release()

    def locked(self):
        return self._owner is not None

    __enter__ = acquire

    def __exit__(self, *_):
        self.release()

    def _is_owned(self):
        return self._owner is s.current

    def _recursion_count(self):
        return self._count if self._is_owned() else 0

    def _release_save(self):
        count, self._count = self._count, 1
        self.release()
        return count

    def _acquire_restore(self, count):
        self.acquire()
        self._count = count

    _at_fork_reinit = __init__


class Empty(Exception):
    pass


class SimpleQueue:
    __class_getitem__ = classmethod(types.GenericAlias)

    def __init__(self):
        self._items = collections.deque()
        self._waiters = []

    def put(self, item, block=True, timeout=None):
        self._items.append(item)
        s.wake_one(self._waiters)

    def get(self, block=True, timeout=None):
        while not self._items:
            if not block or not s.wait_in(self._waiters, timeout, self):
                raise Empty
        return self._items.popleft()

    put_nowait = put

    def get_nowait(self):
        return self.get(False)

    def empty(self):
        return not self._items

    def qsize(self):
        return len(self._items)


def start_new_thread(function, args, kwargs=None):
    def run():
        try:
            function(*args, **(kwargs or {}))
        except SystemExit:
            pass
        except BaseException:
            sys.excepthook(*sys.exc_info())

    return s.spawn(run).ident


def set_sentinel():
    """Up to Python 3.12, `join` waits for a lock that is released when the thread ends."""
    sentinel = Lock()
    s.current.on_end.append(lambda: sentinel.locked() and sentinel.release())
    return sentinel


class ThreadHandle:
    """From Python 3.13 on, `join` waits for a handle."""

    def __init__(self, ident=0):
        self.ident = ident
        self._is_done = False
        self._waiters = []

    def is_done(self):
        return self._is_done

    def join(self, timeout=None):
        if not self._is_done:
            s.wait_in(self._waiters, None if timeout is None or timeout < 0 else timeout, self)

    def _set_done(self):
        self._is_done = True
        awaited_at_exit.pop(self, None)
        s.wake_all(self._waiters)


awaited_at_exit = {}


def start_joinable_thread(function, handle=None, daemon=True):
    handle = handle or ThreadHandle()

    def run():
        try:
            function()
        finally:
            handle._set_done()

    if not daemon:
        awaited_at_exit[handle] = True
    handle.ident = start_new_thread(run, ())
    return handle


def join_all():
    while awaited_at_exit:
        next(iter(awaited_at_exit)).join()


def install():
    assert "threading" not in sys.modules
    _thread.allocate_lock = _thread.LockType = _thread.lock = Lock
    _thread.RLock = RLock
    _thread.start_new_thread = start_new_thread
    _thread.get_ident = _thread.get_native_id = lambda: s.current.ident
    _thread._set_sentinel = set_sentinel
    _thread.start_joinable_thread = start_joinable_thread
    _thread._ThreadHandle = _thread._make_thread_handle = ThreadHandle
    _thread._get_main_thread_ident = lambda: 1
    _thread._shutdown = join_all
    queue = sys.modules["_queue"] = types.ModuleType("_queue")
    queue.Empty, queue.SimpleQueue = Empty, SimpleQueue
