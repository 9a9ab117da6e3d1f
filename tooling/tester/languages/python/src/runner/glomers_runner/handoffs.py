"""Follows an item through a queue, so that a worker works for the message and the line that gave it the item."""

from __future__ import annotations

import sys

from . import scheduler, sources, strands
from .values import identify

#: By the ids of a queue and of an item in it. Many queues do not keep their items in order.
_origins: dict[tuple[int, int], tuple[strands.Strand, strands.OptionalMessage, list[sources.Position]]] = {}


def note_put(queue: object, item: object) -> None:
    strand = scheduler.current.strand
    stack = sources.list_own_positions(sys._getframe(2))
    _origins[identify(queue), identify(item)] = (strand, strand.message, stack)


def note_get(queue: object, item: object) -> None:
    client, message, stack = _origins.pop((identify(queue), identify(item)), (None, None, []))
    strand = scheduler.current.strand
    is_reply = message is not None and message[1]
    # A handler may get the reply to its own request through a queue. That does not make it a worker. But a thread
    # that runs none of the user's code, such as a new thread of a pool, is not a handler.
    may_be_handler = strand.message is not None and strand.source is None
    if is_reply and may_be_handler and sources.list_own_positions(sys._getframe(2)):
        return
    if message is not None or strand.source is not None:
        strand.message = message
    strand.source = queue
    strand.source_stack = stack
    strand.client = client
