#!/usr/bin/env python3
"""A node for Maelstrom's workload txn-list-append."""

from maelstrom import serve, unknown

store = {}


async def handle(body, src):
    if body["type"] != "txn":
        return unknown(body)
    done = []
    for f, key, value in body["txn"]:
        if f == "r":
            value = store.get(key)
        else:
            store[key] = store.get(key, []) + [value]
        done.append([f, key, value])
    return {"type": "txn_ok", "txn": done}


serve(handle)
