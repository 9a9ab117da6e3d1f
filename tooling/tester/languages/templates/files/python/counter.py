#!/usr/bin/env python3
"""A node for Maelstrom's workloads g-counter and pn-counter."""

from maelstrom import peers, send, serve, unknown

total = 0


async def handle(body, src):
    global total
    kind = body["type"]
    if kind == "add":
        total += body["delta"]
        for peer in peers:
            send(peer, {"type": "gossip", "delta": body["delta"]})
        return {"type": "add_ok"}
    if kind == "gossip":
        total += body["delta"]
        return None
    if kind == "read":
        return {"type": "read_ok", "value": total}
    return unknown(body)


serve(handle)
