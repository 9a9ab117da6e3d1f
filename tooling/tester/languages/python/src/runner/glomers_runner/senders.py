"""Finds the user's line behind a message, from the stack, as `javascript/src/run/source-locator.ts` does.

The innermost frame is seldom the one to show: nearly every program writes through its own `send` and `reply`, or
through a library. A helper may have any name. It gives itself away by serving several types of message, beginning with
`init_ok`. A reply that a handler returns is written when the handler's frame is gone, so only a recording has its line.
"""

from __future__ import annotations

import re
from types import FrameType

from . import channel, scheduler, settings, sources
from .sources import Position

MESSAGE_TYPE = re.compile(rb'"type": ?"([^"\\]+)"')
#: The usual names of functions that only pass a message on, such as `send`, `reply_to` or `sync_rpc`.
FORWARDER_NAME = re.compile(
    r"_*(sync|async|retry)?_?(send|reply|respond|rpc|write|print|output|emit)_?"
    r"(message|msg|reply|response|rpc|request|body|json|line|error|raw|to|sync|async|out|stdout)?",
    re.IGNORECASE,
)

#: The one type of message that each line has served, or None if there were several.
_served_types: dict[tuple[str, int], str | None] = {}


def find_sender(data: bytes, frame: FrameType | None) -> tuple[str, int] | tuple[()]:
    """Returns the file and the line that are writing `data` to stdout, or nothing if that would be a guess."""
    match = MESSAGE_TYPE.search(data)
    # Of several messages in one write, the stack explains at most the last.
    if match is None or data.find(b"\n", 0, -1) >= 0:
        return ()
    message_type = match[1].decode(errors="replace")
    strand = scheduler.current.strand
    stack = sources.list_own_positions(frame)
    own_depth = len(stack)
    index = _choose(stack, message_type)
    # A pool's submitter passes on every type of message, so note each one, even if the worker has the sending line.
    _note_served(strand.source_stack, message_type)
    sender = strand
    if index is None and strand.client is not None and (message_type == "init_ok" or _may_only_write(stack)):
        sender = strand.client
        stack += strand.source_stack
        index = _choose(stack, message_type)
    elif index is None and not message_type.endswith("_ok") and _only_forwards(stack):
        # The helper runs as its own task, as in `gather(*(send(peer) for peer in peers))`.
        stack += strand.creation_stack
        index = _choose(stack, message_type)
    if settings.IS_RECORDING:
        # Where no line is sure enough for the trace, the listing shows the first one that is in no forwarder.
        depths = [
            depth for depth, (code, _) in enumerate(stack) if not FORWARDER_NAME.fullmatch(code.co_name)
        ]
        frames = sources.encode_stack(stack)
        channel.emit("stack", strand.number, frames, min(depths, default=0), sender.number, own_depth)
    if index is None:
        return ()
    sender.latest_send = (stack[index], stack[index - 1]) if index > 0 else None
    return stack[index][0].co_filename, stack[index][1]


def _only_forwards(stack: list[Position]) -> bool:
    return all(
        sources.is_library(code.co_filename) or FORWARDER_NAME.fullmatch(code.co_name) for code, _ in stack
    )


def _may_only_write(stack: list[Position]) -> bool:
    """Whether a worker may have only written what it was given, as a thread that empties an outbox does."""
    return scheduler.current.strand.decoded_count == 0 and all(
        sources.is_library(code.co_filename) or _served_types[code.co_filename, line] is None
        for code, line in stack
    )


def _note_served(stack: list[Position], message_type: str) -> None:
    for code, line in stack:
        if _served_types.setdefault((code.co_filename, line), message_type) != message_type:
            _served_types[code.co_filename, line] = None


def _choose(stack: list[Position], message_type: str) -> int | None:
    _note_served(stack, message_type)
    caller = frame_with_type_literal = None
    is_below_handler = False
    for index, (code, line) in enumerate(stack):
        path = code.co_filename
        if sources.is_library(path):
            continue
        is_shared = _served_types[path, line] is None
        if frame_with_type_literal is None and _has_type_literal(stack[index], message_type):
            frame_with_type_literal = index
        # Beneath a handler, a shared line is the dispatcher.
        is_below_handler = is_below_handler or (is_shared and caller is not None)
        if is_below_handler:
            continue
        # The handler of `send` or `write` only has the name of a forwarder.
        if FORWARDER_NAME.fullmatch(code.co_name) and f"{code.co_name}_ok" != message_type:
            caller = None
        elif caller is None and not is_shared:
            caller = index
    if frame_with_type_literal is not None:
        return frame_with_type_literal
    # Nothing is known to be shared yet when `init` is answered.
    if caller is None or message_type == "init_ok":
        return None
    return None if message_type.endswith("_ok") and _is_only_library(stack) else caller


def _has_type_literal(position: Position, message_type: str) -> bool:
    """A helper, whatever its name, gets the type from its caller. Only `reply_error` has its own."""
    code = position[0]
    strings = sources.files[code.co_filename].spelled_strings.get((code.co_firstlineno, code.co_name), ())
    return message_type in strings and message_type != "error"


def _is_only_library(stack: list[Position]) -> bool:
    """Whether all functions are in one imported file, as when a library sends what a handler has returned."""
    paths = {code.co_filename for code, _ in stack if code.co_name != "<module>"}
    return len(paths) == 1 and settings.SCRIPT not in paths
