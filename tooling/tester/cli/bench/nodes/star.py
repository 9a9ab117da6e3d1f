#!/usr/bin/env python3
"""A node for challenge 3d: n0 is the centre of a star, and each value is repeated until it is acknowledged."""

import maelstrom
from maelstrom import RpcError, peers, rpc, serve, spawn, unknown

CENTRE = "n0"

values = set()


async def deliver(peer, value):
    while True:
        try:
            await rpc(peer, {"type": "broadcast", "message": value})
            return
        except RpcError:
            continue


async def handle(body, src):
    kind = body["type"]
    if kind == "broadcast":
        if body["message"] not in values:
            values.add(body["message"])
            for peer in peers:
                if CENTRE in (peer, maelstrom.node_id) and peer != src:
                    spawn(deliver(peer, body["message"]))
        return {"type": "broadcast_ok"}
    if kind == "read":
        return {"type": "read_ok", "messages": list(values)}
    if kind == "topology":
        return {"type": "topology_ok"}
    return unknown(body)


serve(handle)
