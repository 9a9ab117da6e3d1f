"""A cooperative scheduler for the node's threads.

The threads are real, but only one runs at a time. Each has a lock, its *baton*, on which it blocks while
suspended. When a thread must wait, it picks a ready thread with the seeded random generator, and releases
that thread's baton. If no thread is ready, it ends the node's *turn*: it replies to the simulator, and blocks
until the simulator starts the next turn.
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
#: We treat longer timeouts as infinite. No run lasts this long, and a much later deadline would not fit in
#: the simulator's numbers.
FOREVER_SECONDS = 1e6
#: Each clock read advances the clock by this much, roughly the time of one line of Python. With a smaller
#: step, two results of `time.time()` could round to the same float.
CLOCK_READ_NS = 1_000
#: Once clock reads have put the node this far ahead of the simulator, it waits for the simulator to catch up.
#: This happens in loops such as `while time.time() < deadline`.
MAX_LEAD_NS = 1_000_000


class Thread:
    #: The strand that is running on this thread: the thread's own, or an asyncio task. `strands.py` sets it
    #: before the thread runs.
    strand: Strand

    def __init__(self, ident: int) -> None:
        self.ident = ident
        #: The thread's key in `sys._current_frames()`.
        self.real_ident = 0
        self.baton = allocate_real_lock()
        self.baton.acquire()
        #: Identifies the current wait. It is 0 while the thread is running or ready.
        self.wait_id = 0
        #: These three describe the latest wait.
        self.waits_since = 0
        self.has_deadline = False
        self.has_timed_out = False
        #: Whether a timer caused the thread's current work, directly or through other threads and callbacks.
        #: If so, a message that happens to arrive in the same turn is not the cause.
        self.is_woken_by_timer = False
        #: The number of non-blocking polls, and of `while` iterations, since the thread last waited.
        self.polls = 0
        self.rounds = 0
        #: Whether the thread has ever busy-waited. See `preemption.count_round`.
        self.has_spun = False
        #: The event loop whose callback is running on this thread, if any.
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
rng = random.Random(0)

#: Called when a turn begins. The arguments are the new bytes of stdin, the number of sites until the planned
#: pause (-1 for none), and the pause's length in milliseconds.
on_turn: list[Callable[[bytes, int, int], None]] = []
#: Called as a turn ends. It may emit effects.
on_turn_end: list[Callable[[], None]] = []
#: Called with each new thread, on the thread that starts it.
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
    # Check `wait_id`, because a destructor may read the clock while its thread is already entering a wait.
    if now - _turn_began_at > MAX_LEAD_NS and is_in_turn and not current.wait_id:
        # The program did not ask for this wait, so preserve the iteration count that detects busy-waiting.
        rounds = current.rounds
        wait(0)
        current.rounds = rounds
    now += CLOCK_READ_NS
    return now


def wait(seconds: float | None = None) -> bool:
    """Suspends the current thread until `wake`. Returns False if the time ran out first."""
    global _wait_count
    me = current
    _wait_count += 1
    me.has_deadline = False
    if seconds is not None and seconds < FOREVER_SECONDS:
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
    # Do nothing if a destructor calls this between turns, or while its thread is already entering a wait.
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
    """Like `wait`, but also joins `waiters`, so that `wake_one` or `wake_all` can wake the thread."""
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
            # Drop the function now, so that its destructors run while this thread still holds the baton.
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
    """Resumes a ready thread and returns it. It may be the caller. Ends turns until some thread is ready."""
    global current
    me = current
    if not _ready and _yielded:
        _ready.append(_yielded.pop(0))
    while not _ready:
        _end_turn()
        begin_turn()
    chosen = current = _ready.pop(rng.randrange(len(_ready)) if len(_ready) > 1 else 0)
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
