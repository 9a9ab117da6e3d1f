#!/usr/bin/env python3
"""A node for challenge 4: one total in seq-kv, which a node changes with a cas, and reads after a write."""

import uuid

from maelstrom import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, RpcError, seq_kv, serve, unknown


async def read_total():
    # Writing a value that seq-kv has never held brings this node up to the newest state.
    await seq_kv.write("sync", str(uuid.uuid4()))
    try:
        return await seq_kv.read("total")
    except RpcError as error:
        if error.code != KEY_DOES_NOT_EXIST:
            raise
        return 0


async def add(delta):
    while True:
        total = await read_total()
        try:
            await seq_kv.cas("total", total, total + delta, create_if_not_exists=True)
            return
        except RpcError as error:
            if error.code != PRECONDITION_FAILED:
                raise


async def handle(body, src):
    if body["type"] == "add":
        await add(body["delta"])
        return {"type": "add_ok"}
    if body["type"] == "read":
        return {"type": "read_ok", "value": await read_total()}
    return unknown(body)


serve(handle)
