"""Finds the user's line that sent a message, by inspecting the stack. Compare
`javascript/src/run/source-locator.ts`.

The innermost frame is seldom the right one, because nearly every program writes through a library or its own
`send` and `reply` helpers. A helper may have any name, so we recognise it by behaviour: its lines are on the
stack for several message types, starting with `init_ok`. We call such lines *shared*.

If a handler returns its reply, the handler's frame is gone by the time of the write. Only a recording can
find that line.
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

#: Maps each line to the only message type for which it was on the stack, or to None if the line is shared.
_served_types: dict[tuple[str, int], str | None] = {}


def find_sender(data: bytes, frame: FrameType | None) -> tuple[str, int] | tuple[()]:
    """Returns the file and the line that are writing `data` to stdout, or nothing if that would be a guess."""
    match = MESSAGE_TYPE.search(data)
    # Give up if one write contains several messages, because the stack explains at most the last.
    if match is None or data.find(b"\n", 0, -1) >= 0:
        return ()
    message_type = match[1].decode(errors="replace")
    strand = scheduler.current.strand
    stack = sources.list_own_positions(frame)
    own_depth = len(stack)
    index = _find_sending_frame(stack, message_type)
    # Always update the producer's stack too, even if the sending line is in the worker. That way, we learn
    # that the line which submits work to a pool is shared.
    _note_served(strand.source_stack, message_type)
    sender = strand
    if (
        index is None
        and strand.producer is not None
        and (message_type == "init_ok" or _may_only_write(stack))
    ):
        sender = strand.producer
        stack += strand.source_stack
        index = _find_sending_frame(stack, message_type)
    elif index is None and not message_type.endswith("_ok") and _only_forwards(stack):
        # The helper runs as its own task, as in `gather(*(send(peer) for peer in peers))`.
        stack += strand.creation_stack
        index = _find_sending_frame(stack, message_type)
    if settings.IS_RECORDING:
        # If no line is certain enough for the trace, the listing falls back to the innermost frame that is
        # not a forwarder.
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
    """Whether a worker may just be writing a message that another strand built, as a thread that drains an
    outbox does.
    """
    return scheduler.current.strand.decoded_count == 0 and all(
        sources.is_library(code.co_filename) or _served_types[code.co_filename, line] is None
        for code, line in stack
    )


def _note_served(stack: list[Position], message_type: str) -> None:
    for code, line in stack:
        if _served_types.setdefault((code.co_filename, line), message_type) != message_type:
            _served_types[code.co_filename, line] = None


def _find_sending_frame(stack: list[Position], message_type: str) -> int | None:
    """Returns the index of the frame that sent the message, or None if we cannot tell.

    Prefers the innermost function that contains the message type as a literal. Otherwise chooses the
    innermost unshared line outside the forwarders.
    """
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
        # A shared line that is further out than a handler belongs to the dispatcher, so stop looking for a
        # caller.
        is_below_handler = is_below_handler or (is_shared and caller is not None)
        if is_below_handler:
            continue
        # A function named `send` or `write` is not a forwarder if it is the handler for that request type.
        if FORWARDER_NAME.fullmatch(code.co_name) and f"{code.co_name}_ok" != message_type:
            caller = None
        elif caller is None and not is_shared:
            caller = index
    if frame_with_type_literal is not None:
        return frame_with_type_literal
    # When the node answers `init`, we have not yet seen which lines are shared.
    if caller is None or message_type == "init_ok":
        return None
    return None if message_type.endswith("_ok") and _is_only_library(stack) else caller


def _has_type_literal(position: Position, message_type: str) -> bool:
    """Whether the frame's function contains the message type as a string literal.

    A helper gets the type from its caller, so a literal marks the real sender. The exception is "error",
    which helpers such as `reply_error` contain.
    """
    code = position[0]
    strings = sources.files[code.co_filename].string_literals.get((code.co_firstlineno, code.co_name), ())
    return message_type in strings and message_type != "error"


def _is_only_library(stack: list[Position]) -> bool:
    """Whether all functions are in one imported file, as when a library sends what a handler has returned."""
    paths = {code.co_filename for code, _ in stack if code.co_name != "<module>"}
    return len(paths) == 1 and settings.SCRIPT not in paths
