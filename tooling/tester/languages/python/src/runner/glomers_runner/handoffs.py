"""Tracks items through queues, so that a worker's actions are attributed to the message that produced the
item.

A strand (see `strands.py`) that takes an item from a queue inherits the producer's current message. It also
remembers the producer's stack, which `senders.py` uses to find the line that sent a message.
"""

from __future__ import annotations

import sys

from . import scheduler, sources, strands
from .values import identify

#: The producer of each queued item, with its message and stack. The key is the ids of the queue and the item.
#: A parallel list would not work, because many queues reorder their items.
_origins: dict[tuple[int, int], tuple[strands.Strand, strands.OptionalMessage, list[sources.Position]]] = {}


def note_put(queue: object, item: object) -> None:
    strand = scheduler.current.strand
    stack = sources.list_own_positions(sys._getframe(2))
    _origins[identify(queue), identify(item)] = (strand, strand.message, stack)


def note_get(queue: object, item: object) -> None:
    producer, message, stack = _origins.pop((identify(queue), identify(item)), (None, None, []))
    strand = scheduler.current.strand
    is_reply = message is not None and message[1]
    # A handler may receive the reply to its own request through a queue. It then keeps its current message,
    # and does not become a worker. A thread that is running no user code, such as a new pool thread, cannot
    # be a handler.
    may_be_handler = strand.message is not None and strand.source is None
    if is_reply and may_be_handler and sources.list_own_positions(sys._getframe(2)):
        return
    if message is not None or strand.source is not None:
        strand.message = message
    strand.source = queue
    strand.source_stack = stack
    strand.producer = producer
