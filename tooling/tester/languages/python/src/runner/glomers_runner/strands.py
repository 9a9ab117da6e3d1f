"""Tracks which message each *strand* is handling. A strand is a thread or an asyncio task.

A new strand inherits the message of the strand that started it. It switches to another message when it
decodes one, or when it takes an item from a queue (see `handoffs.py`). This is only bookkeeping for reports,
and never changes what the program does.
"""

from __future__ import annotations

import bisect
import itertools
import json
import re
import sys
from typing import Any, Optional

from . import channel, scheduler, settings, sources
from .patches import replace
from .sources import Position

#: Matches the start of a message from the simulator, and captures its id.
MESSAGE_START = re.compile(r'\{"id":(\d+),"src":')

#: A message's id, and whether it is a reply.
Message = tuple[int, bool]
OptionalMessage = Optional[Message]

# Skip 1, because the shared recorder treats thread 1 as Go's main goroutine.
_numbers = itertools.chain([0], itertools.count(2))


class Strand:
    #: The queue from which this strand took its latest item, and the producer's stack when it added that
    #: item.
    source: object = None
    source_stack: list[Position] = []
    #: The strand that produced that item.
    producer: Strand | None = None
    #: For a task, the stack that created it.
    creation_stack: list[Position] = []
    #: The number of messages that this strand has decoded.
    decoded_count = 0
    #: The line that sent this strand's latest message, and the position within the helper that the line
    #: called.
    latest_send: tuple[Position, Position] | None = None
    #: When a task last ran. For a thread, see `Thread.waits_since`.
    ran_at = 0
    #: When a thread began to busy-wait.
    spins_since = 0

    def __init__(self, unit: str, message: OptionalMessage) -> None:
        self.number = next(_numbers)
        self.unit = unit
        self.message = message
        self.has_ended = False

    @property
    def message_id(self) -> int | None:
        return None if self.message is None else self.message[0]


#: Whether input has arrived since a message was last decoded.
has_undecoded_input = False

#: The message that this turn delivered. Work by a strand without a message is attributed to it, unless a
#: timer woke the strand. None if the turn has several messages, or none.
_turn_message: OptionalMessage = None
_decoded_in_turn: set[int] = set()
_uses_json = False
_turn_starts: list[int] = []


def create_child(unit: str) -> Strand:
    thread = scheduler.current
    cause = None if thread.is_woken_by_timer else _turn_message
    child = Strand(unit, thread.strand.message or cause)
    if unit == "task":
        child.creation_stack = sources.list_own_positions(sys._getframe(1))
    if settings.IS_RECORDING:
        channel.emit("started", child.number, sources.identify_call(sys._getframe(1)))
    return child


def note_reading() -> None:
    """Called when a thread waits for input, which means that it has finished handling its message."""
    scheduler.current.strand.message = None


def to_turn(at: int) -> int:
    """Returns the index of the turn that contains the time `at`.

    We report turns and not times, because our clock advances during a turn, while the simulator's stands
    still.
    """
    return max(0, bisect.bisect_right(_turn_starts, at) - 1)


def _note_spawn(thread: scheduler.Thread) -> None:
    strand = thread.strand = create_child("thread")

    def end() -> None:
        strand.has_ended = True

    thread.on_end.append(end)


def _begin_turn(data: bytes, _steps: int, _pause_ms: int) -> None:
    global _turn_message, has_undecoded_input
    _turn_starts.append(scheduler.now)
    _turn_message = None
    if not data:
        return
    _decoded_in_turn.clear()
    has_undecoded_input = True
    # We cannot observe other decoders, such as pydantic's. If the program uses one, attribute the turn to its
    # message, provided that only one arrived.
    if not _uses_json and data.count(b"\n") == 1:
        _set_turn_message(_parse_message(data.decode("latin1"), 0))


def _parse_message(text: str, start: int) -> OptionalMessage:
    match = MESSAGE_START.match(text, start)
    return None if match is None else (int(match[1]), '"in_reply_to":' in text)


def _set_turn_message(message: OptionalMessage) -> None:
    global _turn_message
    _turn_message = message
    if settings.IS_RECORDING:
        channel.emit("cause", message and message[0])


def _note_decoded(message: Message) -> None:
    global has_undecoded_input, _uses_json
    _uses_json = True
    has_undecoded_input = False
    strand = scheduler.current.strand
    strand.message = message
    strand.decoded_count += 1
    scheduler.current.is_woken_by_timer = False
    _decoded_in_turn.add(message[0])
    _set_turn_message(message if len(_decoded_in_turn) == 1 else None)
    if settings.IS_RECORDING:
        channel.emit("decoded", strand.number, message[0])


def install() -> None:
    raw_decode = json.JSONDecoder.raw_decode

    def decode_message(self: json.JSONDecoder, s: str, idx: int = 0) -> tuple[Any, int]:
        result = raw_decode(self, s, idx)
        message = _parse_message(s, idx)
        if message is not None:
            _note_decoded(message)
        return result

    replace(json.JSONDecoder, raw_decode=decode_message)
    scheduler.current.strand = Strand("thread", None)
    scheduler.on_spawn.append(_note_spawn)
    scheduler.on_turn.append(_begin_turn)
