#!/usr/bin/env python3
"""A node for challenge 3b that also forwards the values which it already has, so they go round for ever."""

import maelstrom
from maelstrom import send, serve, unknown

values = set()
neighbours = []


def handle(body, src):
    kind = body["type"]
    if kind == "broadcast":
        values.add(body["message"])
        for neighbour in neighbours:
            if neighbour != src:
                send(neighbour, {"type": "broadcast", "message": body["message"]})
        return {"type": "broadcast_ok"} if "msg_id" in body else None
    if kind == "read":
        return {"type": "read_ok", "messages": list(values)}
    if kind == "topology":
        neighbours[:] = body["topology"][maelstrom.node_id]
        return {"type": "topology_ok"}
    return unknown(body)


serve(handle)
