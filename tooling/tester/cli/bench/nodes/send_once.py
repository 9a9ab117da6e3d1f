#!/usr/bin/env python3
"""A node that fails challenge 3c: it sends each value to every peer only once."""

from maelstrom import peers, send, serve, unknown

values = set()


async def handle(body, src):
    kind = body["type"]
    if kind == "broadcast":
        values.add(body["message"])
        for peer in peers:
            send(peer, {"type": "gossip", "message": body["message"]})
        return {"type": "broadcast_ok"}
    if kind == "gossip":
        values.add(body["message"])
        return None
    if kind == "read":
        return {"type": "read_ok", "messages": list(values)}
    if kind == "topology":
        return {"type": "topology_ok"}
    return unknown(body)


serve(handle)
