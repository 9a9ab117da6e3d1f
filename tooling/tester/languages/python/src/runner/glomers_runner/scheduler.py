"""Real threads, of which only one runs: the one that holds the baton.

A thread that must wait passes the baton to a ready one, which the seed chooses. If none is ready, it ends the node's
turn, and blocks until the simulator begins the next.
"""

from __future__ import annotations

import _thread
import heapq
import random
from typing import TYPE_CHECKING, Callable

from . import channel

if TYPE_CHECKING:
    from .strands import Strand

# The originals, before `threads.py` replaces them.
allocate_real_lock = _thread.allocate_lock
start_real_thread = _thread.start_new_thread
get_real_ident = _thread.get_ident

MAIN_IDENT = 1
#: No run lasts this long, and the simulator's numbers could not hold a much later deadline.
FOR_EVER_SECONDS = 1e6
#: About what a line of Python takes. With less, two results of `time.time()` would be the same float.
READING_NS = 1_000
#: A node that has read its clock this far ahead lets the simulator catch up, as in `while time.time() < deadline`.
MAX_LEAD_NS = 1_000_000


class Thread:
    #: The strand that it is running: its own, or a task. `strands.py` sets it before the thread runs.
    strand: Strand

    def __init__(self, ident: int) -> None:
        self.ident = ident
        #: The thread's key in `sys._current_frames()`.
        self.real_ident = 0
        self.baton = allocate_real_lock()
        self.baton.acquire()
        #: Names the current wait. It is 0 while the thread is running or ready.
        self.wait_id = 0
        #: These three describe the latest wait.
        self.waits_since = 0
        self.has_deadline = False
        self.has_timed_out = False
        #: Whether a timer started its current work, directly or through the threads and callbacks that woke it.
        #: A message can arrive in the turn in which a timer fires, and is not the cause of that work.
        self.is_woken_by_timer = False
        #: The calls that could have waited and did not, and the rounds of `while` loops, since the thread last waited.
        self.polls = 0
        self.rounds = 0
        self.has_spun = False
        #: The event loop whose callback it is running.
        self.busy_loop: object = None
        self.on_end: list[Callable[[], None]] = []


current = Thread(MAIN_IDENT)
current.real_ident = get_real_ident()
#: The threads that have not ended, by their idents.
threads = {MAIN_IDENT: current}
#: The number of threads that were ever started, with the main one.
thread_count = 1
#: Virtual time, in nanoseconds since the run began.
now = 0
#: The wall clock shows `now + wall_offset`.
wall_offset = 0
is_in_turn = False
chance = random.Random(0)

#: Called as a turn begins, with the new bytes of stdin, and the planned pause: its steps, or -1, and its milliseconds.
on_turn: list[Callable[[bytes, int, int], None]] = []
#: Called as a turn ends. It may emit effects.
on_turn_end: list[Callable[[], None]] = []
#: Called with each new thread, by the one that starts it.
on_spawn: list[Callable[[Thread], None]] = []
#: Called at the end of the run, while all threads wait. It may emit effects, but must not wait.
on_inspect: list[Callable[[], None]] = []

_ready: list[Thread] = []
#: The threads that are in `let_others_run`. They continue in the same turn, once no other thread is ready.
_yielded: list[Thread] = []
#: A heap of (deadline, wait_id, thread). An entry is stale once the thread has another `wait_id`.
_timers: list[tuple[int, int, Thread]] = []
_wait_count = 0
_turn_began_at = 0


def read_clock() -> int:
    global now
    # A destructor may read the clock while its thread is about to wait.
    if now - _turn_began_at > MAX_LEAD_NS and is_in_turn and not current.wait_id:
        # This is no wait of the program's, so a loop that watches the clock still spins.
        rounds = current.rounds
        wait(0)
        current.rounds = rounds
    now += READING_NS
    return now


def wait(seconds: float | None = None) -> bool:
    """Suspends the current thread until `wake`. Returns False if the time ran out first."""
    global _wait_count
    me = current
    _wait_count += 1
    me.has_deadline = False
    if seconds is not None and seconds < FOR_EVER_SECONDS:
        me.has_deadline = True
        heapq.heappush(_timers, (now + int(seconds * 1e9) + 1, _wait_count, me))
    me.wait_id = _wait_count
    me.waits_since = now
    me.has_timed_out = False
    me.polls = me.rounds = 0
    if _pass_baton() is not me:
        me.baton.acquire()
    if me.has_timed_out:
        me.is_woken_by_timer = True
    return not me.has_timed_out


def let_others_run(duration_ns: int) -> None:
    """Runs the threads that are ready, or whose waits end within the duration, before the current one continues.

    Unlike `wait`, this does not end the turn, so it costs no round trip to the simulator.
    """
    global now
    me = current
    # A destructor may call this while its thread is about to wait.
    if not is_in_turn or me.wait_id:
        return
    end = now + duration_ns
    while _timers and _timers[0][0] <= end:
        now = max(now, _timers[0][0])
        _fire_due_timers()
    if not _ready and not _yielded:
        return
    _yielded.append(me)
    if _pass_baton() is not me:
        me.baton.acquire()


def wait_in(waiters: list[Thread], seconds: float | None = None) -> bool:
    """Like `wait`, in a queue for `wake_one` and `wake_all`."""
    me = current
    waiters.append(me)
    if wait(seconds):
        return True
    if me in waiters:
        waiters.remove(me)
    return False


def wake(thread: Thread) -> None:
    if thread.wait_id:
        thread.wait_id = 0
        thread.is_woken_by_timer = current.is_woken_by_timer
        _ready.append(thread)


def wake_one(waiters: list[Thread]) -> None:
    while waiters:
        thread = waiters.pop(0)
        if thread.wait_id:
            wake(thread)
            return


def wake_all(waiters: list[Thread]) -> None:
    for thread in waiters:
        wake(thread)
    waiters.clear()


def spawn(function: Callable[[], None]) -> Thread:
    global thread_count
    thread_count += 1
    thread = Thread(thread_count)
    thread.is_woken_by_timer = current.is_woken_by_timer

    def run() -> None:
        nonlocal function
        thread.baton.acquire()
        try:
            function()
        finally:
            # Destructors run now, while it is still this thread's turn.
            del function
            for callback in thread.on_end:
                callback()
            del threads[thread.ident]
            _pass_baton()

    thread.real_ident = start_real_thread(run, ())
    for callback in on_spawn:
        callback(thread)
    threads[thread.ident] = thread
    _ready.append(thread)
    return thread


def _pass_baton() -> Thread:
    global current
    me = current
    if not _ready and _yielded:
        _ready.append(_yielded.pop(0))
    while not _ready:
        _end_turn()
        begin_turn()
    chosen = current = _ready.pop(chance.randrange(len(_ready)) if len(_ready) > 1 else 0)
    if chosen is not me:
        chosen.baton.release()
    return chosen


def _end_turn() -> None:
    global is_in_turn
    while _timers and _timers[0][2].wait_id != _timers[0][1]:
        heapq.heappop(_timers)
    is_in_turn = False
    for callback in on_turn_end:
        callback()
    channel.reply(now, _timers[0][0] if _timers else channel.ONLY_FOR_INPUT)


def begin_turn() -> None:
    global now, wall_offset, is_in_turn, _turn_began_at
    words, text = channel.receive()
    at = int(words[1])
    now = max(now, at)
    if words[0] == b"inspect":
        for inspect in on_inspect:
            inspect()
        return
    is_in_turn = True
    _turn_began_at = now
    # Clear the flag of the thread that ended the last turn, because `wake` would pass it on to the readers of stdin.
    current.is_woken_by_timer = False
    wall_ms, wall_ns, steps, pause_ms = map(int, words[2:])
    wall_offset = wall_ms * 1_000_000 + wall_ns - at
    _fire_due_timers()
    for callback in on_turn:
        callback(text, steps, pause_ms)


def _fire_due_timers() -> None:
    while _timers and _timers[0][0] <= now:
        _, wait_id, thread = heapq.heappop(_timers)
        if thread.wait_id == wait_id:
            thread.has_timed_out = True
            wake(thread)
