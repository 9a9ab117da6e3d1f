#!/usr/bin/env python3
"""A node for Maelstrom's workload g-set."""

from maelstrom import peers, send, serve, unknown

elements = []


async def handle(body, src):
    kind = body["type"]
    if kind == "add":
        elements.append(body["element"])
        for peer in peers:
            send(peer, {"type": "gossip", "element": body["element"]})
        return {"type": "add_ok"}
    if kind == "gossip":
        elements.append(body["element"])
        return None
    if kind == "read":
        return {"type": "read_ok", "value": elements}
    return unknown(body)


serve(handle)
