"""Records which statements a node executes, and with which values, for the code listing in a failure report.

`rewrite/records.py` inserts calls of these hooks, and `record/python-recorder.ts` reads the effects that they
emit. A hook's `description` is a JSON string that identifies its statement.
"""

from __future__ import annotations

import builtins
import itertools
import sys
from types import FrameType
from typing import Any, TypeVar

from . import channel, scheduler, sources, state, values

#: The expressions whose values a line shows. Each is a pair of source text and path.
Shown = tuple[tuple[str, values.Path], ...]
Result = TypeVar("Result")

#: After a statement has run this many times in a turn, record only its integers and strings. Formatting a
#: collection in every iteration of a long loop would dominate the recording time.
MAX_DETAILED_VISITS = 30
MAX_REPLY_KEYS = 16

#: Maps each statement's description to an index. We send the description once, and the index from then on.
_indexes: dict[str, int] = {}
_visits_in_turn: dict[int, int] = {}


def _get_index(description: str) -> int:
    index = _indexes.get(description)
    if index is None:
        index = _indexes[description] = len(_indexes)
        channel.emit("statement", description)
    return index


def _emit_value(kind: str, index: int, name: str, value: object) -> None:
    is_surplus = _visits_in_turn.get(index, 0) > MAX_DETAILED_VISITS
    if value is values.UNKNOWN or (is_surplus and type(value) is not int and type(value) is not str):
        return
    text = values.show(value)
    if text is not None:
        channel.emit(kind, scheduler.current.strand.number, index, name, text)


def _emit_values(kind: str, index: int, shown: Shown, frame: FrameType) -> None:
    for name, path in shown:
        _emit_value(kind, index, name, values.look_up(path, frame))


def _emit_accesses(index: int, accesses: tuple[state.Access, ...], frame: FrameType) -> None:
    if _visits_in_turn.get(index, 0) > MAX_DETAILED_VISITS:
        return
    for access in accesses:
        kind, path = state.resolve(access, frame)
        if path:
            channel.emit("access", scheduler.current.strand.number, index, kind, *path)


def _emit_line(description: str, frame: FrameType) -> int:
    index = _get_index(description)
    _visits_in_turn[index] = _visits_in_turn.get(index, 0) + 1
    strand = scheduler.current.strand
    timer_mark = int(scheduler.current.is_woken_by_timer)
    channel.emit("line", strand.number, index, strand.message_id, timer_mark, str(values.identify(frame)))
    return index


def record_line(
    description: str,
    is_entry: bool,
    operands: Shown = (),
    replaced: Shown = (),
    accesses: tuple[state.Access, ...] = (),
) -> None:
    """Runs before a statement. `is_entry` marks a function's first statement, and `replaced` what it
    overwrites.
    """
    frame = sys._getframe(1)
    if is_entry:
        caller = sources.identify_call(frame.f_back)
        channel.emit(
            "call", scheduler.current.strand.number, str(values.identify(frame)), frame.f_code.co_name, caller
        )
    index = _emit_line(description, frame)
    _emit_values("value", index, operands, frame)
    _emit_values("before", index, replaced, frame)
    if accesses:
        _emit_accesses(index, accesses, frame)


def record_store(
    description: str, replaced: Shown, accesses: tuple[state.Access, ...], value: Result
) -> Result:
    """Runs between the evaluation of `value` and its assignment. Returns `value` unchanged."""
    index = _get_index(description)
    _emit_values("before", index, replaced, sys._getframe(1))
    _emit_accesses(index, accesses, sys._getframe(1))
    return value


def record_values(description: str, shown: Shown) -> None:
    """Runs after an assignment, and records the new values."""
    _emit_values("value", _get_index(description), shown, sys._getframe(1))


def record_false(description: str) -> None:
    """Runs when the condition of an `if` is false."""
    channel.emit("false", scheduler.current.strand.number, _get_index(description))


def record_result(description: str, name: str, result: Result) -> Result:
    """Wraps the operand of a `return`. Returns `result` unchanged."""
    index = _get_index(description)
    _emit_value("value", index, name, result)
    # The caller may send this result as a reply. Report its keys, so that the simulator can match the two.
    fields: Any = result if type(result) is dict else values.list_data_fields(result)
    keys = list(itertools.islice(fields, MAX_REPLY_KEYS))
    if keys or type(result) is dict:
        names = [key if type(key) is str else "" for key in keys]
        channel.emit("result", scheduler.current.strand.number, index, str(id(result)), *names)
    return result


def record_exception(description: str, name: str) -> None:
    _emit_value("value", _emit_line(description, sys._getframe(1)), name, sys.exc_info()[1])


def _is_busy_receiver(thread: scheduler.Thread) -> bool:
    """Whether the thread receives the node's messages, but is busy.

    It is either inside an event loop's callback, or it reads stdin and is still handling its last message.
    """
    strand = thread.strand
    is_reader = strand.decoded_count > 1 and strand.source is None
    return thread.busy_loop is not None or (is_reader and strand.message is not None)


def _report_stalls() -> None:
    """At the end of a turn, reports where each busy receiver is blocked. New messages must wait for such a
    thread.
    """
    for thread in filter(_is_busy_receiver, scheduler.threads.values()):
        frame = sys._current_frames().get(thread.real_ident)
        while frame is not None:
            file = frame.f_code.co_filename
            if file in sources.files and not sources.is_library(file):
                channel.emit("stall", thread.strand.number, file, frame.f_lineno)
                break
            frame = frame.f_back


def install() -> None:
    scheduler.on_turn_end.append(_report_stalls)
    scheduler.on_turn.append(lambda *_: _visits_in_turn.clear())
    vars(builtins).update(
        __line__=record_line,
        __storing__=record_store,
        __values__=record_values,
        __false__=record_false,
        __returned__=record_result,
        __caught__=record_exception,
    )
