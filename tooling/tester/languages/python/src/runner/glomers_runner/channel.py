"""The node's side of the protocol in `host/src/process/protocol.ts`.

The simulator sends a request for each turn. The node replies with a list of *effects*: tuples that describe
what it did during the turn, such as a write to stdout.
"""

from __future__ import annotations

import json
import os
from _json import encode_basestring_ascii, make_encoder
from typing import NoReturn

REQUESTS_FD = 3
REPLIES_FD = 4
READ_BYTES = 1 << 16
#: The wake-up time of a node that has no pending timer.
ONLY_FOR_INPUT = -1
#: Once this much output is pending, we send it in mid-turn, so that the simulator can stop an endless
#: printing loop.
MAX_UNSENT_BYTES = 1 << 18

# The originals, before other modules of the runner replace them.
_read = os.read
_write = os.write
_dup2 = os.dup2
exit_process = os._exit

# Create the encoder once. `JSONEncoder.encode` would create one per reply, which costs more than the
# encoding.
_encode = make_encoder(
    None, json.JSONEncoder().default, encode_basestring_ascii, None, ":", ",", False, False, True
)

#: The effects since the last reply.
effects: list[tuple[object, ...]] = []
_unsent_bytes = 0


def emit(*effect: object) -> None:
    """Adds an effect to the next reply. The first item is its kind, and all items must be JSON values."""
    effects.append(effect)


def emit_write(kind: str, data: bytes, *place: object) -> None:
    global _unsent_bytes
    effects.append((kind, data.decode("latin1"), *place))
    _unsent_bytes += len(data)
    if _unsent_bytes > MAX_UNSENT_BYTES:
        emit("more")
        reply()
        receive()


def ask(*question: object) -> bytes:
    """Requests data from the simulator. No virtual time passes, and no other thread runs meanwhile."""
    emit("ask", *question)
    reply()
    return receive()[1]


def finish(*effect: object) -> NoReturn:
    """Ends the process with a last effect."""
    effects.append(effect)
    reply()
    exit_process(0)


def reply(clock: int = 0, wake_at: int = ONLY_FOR_INPUT) -> None:
    global _unsent_bytes
    # Send a copy, because encoding may trigger the garbage collector, and destructors may emit further
    # effects.
    batch = effects[:]
    del effects[: len(batch)]
    _unsent_bytes = 0
    data = "".join(_encode((clock, wake_at, batch), 0)).encode() + b"\n"
    while data:
        data = data[_write(REPLIES_FD, data) :]


def read_requests_from(fd: int) -> None:
    _dup2(fd, REQUESTS_FD)
    os.close(fd)


def receive() -> tuple[list[bytes], bytes]:
    """Waits for a request. Returns the words of its header line, and its payload."""
    data = _read_or_exit()
    while b"\n" not in data:
        data += _read_or_exit()
    head, _, payload = data.partition(b"\n")
    words = head.split()
    length = int(words.pop())
    while len(payload) < length:
        payload += _read_or_exit()
    return words, payload


def _read_or_exit() -> bytes:
    return _read(REQUESTS_FD, READ_BYTES) or exit_process(0)
