#!/usr/bin/env python3
"""A node for Maelstrom's workload lin-kv."""

from maelstrom import serve, unknown

store = {}


async def handle(body, src):
    kind = body["type"]
    if kind == "write":
        store[body["key"]] = body["value"]
        return {"type": "write_ok"}
    if kind in ("read", "cas") and body["key"] not in store:
        return {"type": "error", "code": 20, "text": "no such key"}
    if kind == "read":
        return {"type": "read_ok", "value": store[body["key"]]}
    if kind == "cas":
        if store[body["key"]] != body["from"]:
            return {"type": "error", "code": 22, "text": "it has another value"}
        store[body["key"]] = body["to"]
        return {"type": "cas_ok"}
    return unknown(body)


serve(handle)
