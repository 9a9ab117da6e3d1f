#!/usr/bin/env python3
"""A node for Maelstrom's workload broadcast."""

from maelstrom import peers, send, serve, unknown

messages = []


async def handle(body, src):
    kind = body["type"]
    if kind == "broadcast":
        messages.append(body["message"])
        for peer in peers:
            send(peer, {"type": "gossip", "message": body["message"]})
        return {"type": "broadcast_ok"}
    if kind == "gossip":
        messages.append(body["message"])
        return None
    if kind == "read":
        return {"type": "read_ok", "messages": messages}
    if kind == "topology":
        return {"type": "topology_ok"}
    return unknown(body)


serve(handle)
