"""Lets time pass in a loop that polls, as with `select(..., 0)` or `sleep(0)`. A call takes no virtual time."""

from __future__ import annotations

from . import scheduler
from .unsupported import report_divergence

#: An event loop polls once for each round of its callbacks, so a thread may do so this often without input or output.
FREE_POLLS = 200
#: Further polls wait. A turn costs more than a real poll, so the waits grow while nothing happens.
FIRST_WAIT_SECONDS = 0.001
MAX_WAIT_SECONDS = 0.008
POLLS_PER_STEP = 20


def count_poll() -> float:
    """Returns how long a call that would not wait must wait all the same."""
    me = scheduler.current
    surplus = me.polls - FREE_POLLS
    me.polls += 1
    if surplus < 0:
        return 0
    if surplus == 0:
        # The loop may be doing work, which then takes far longer than it would.
        report_divergence("polls at full speed")
    return min(MAX_WAIT_SECONDS, FIRST_WAIT_SECONDS * (1 + surplus // POLLS_PER_STEP))


def wait(seconds: float) -> None:
    """Waits within a poll. Unlike other waits, this does not end the thread's series of polls."""
    me = scheduler.current
    polls = me.polls
    scheduler.wait(seconds)
    me.polls = polls
