"""Advances virtual time in a polling loop, such as one that calls `select(..., 0)` or `sleep(0)`.

Such calls normally take no virtual time, so the loop would never end.
"""

from __future__ import annotations

from . import scheduler
from .unsupported import report_divergence

#: A thread may poll this many times without I/O before its polls take time. The allowance is generous,
#: because an event loop polls once per batch of callbacks.
FREE_POLLS = 200
#: Each further poll waits, starting with this duration. A simulator turn costs more than a real poll, so the
#: wait grows by this amount every `POLLS_PER_STEP` polls.
FIRST_WAIT_SECONDS = 0.001
MAX_WAIT_SECONDS = 0.008
POLLS_PER_STEP = 20


def count_poll() -> float:
    """Counts a non-blocking call. Returns the seconds that the caller must wait anyway, which may be 0."""
    me = scheduler.current
    surplus = me.polls - FREE_POLLS
    me.polls += 1
    if surplus < 0:
        return 0
    if surplus == 0:
        # The loop may be doing useful work, which our waits would slow down. So do not trust a failure of
        # this run.
        report_divergence("polls at full speed")
    return min(MAX_WAIT_SECONDS, FIRST_WAIT_SECONDS * (1 + surplus // POLLS_PER_STEP))


def wait(seconds: float) -> None:
    """Waits like `scheduler.wait`, but does not reset the thread's poll count."""
    me = scheduler.current
    polls = me.polls
    scheduler.wait(seconds)
    me.polls = polls
