#!/usr/bin/env python3
"""A node for challenge 5b: each record has a key in lin-kv, and the send that creates that key owns the offset."""

import itertools
from collections import defaultdict

from maelstrom import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, RpcError, lin_kv, serve, unknown

next_offsets = defaultdict(itertools.count)  # For each key, no offset below the next of these is free.
records = {}  # A record never changes. Without this cache, the final poll of the whole log would time out.


async def read_if_exists(key):
    try:
        return await lin_kv.read(key)
    except RpcError as error:
        if error.code != KEY_DOES_NOT_EXIST:
            raise
        return None


async def append(key, msg):
    while True:
        # Two sends of one node may claim neighbouring offsets in either order. A poll stops at the gap.
        offset = next(next_offsets[key])
        try:
            await lin_kv.cas(f"record {key} {offset}", "free", msg, create_if_not_exists=True)
            records[key, offset] = msg
            return offset
        except RpcError as error:
            if error.code != PRECONDITION_FAILED:
                raise


async def poll(offsets):
    msgs = defaultdict(list)
    for key, first in offsets.items():
        for offset in itertools.count(first):
            msg = records.get((key, offset))
            if msg is None:
                msg = await read_if_exists(f"record {key} {offset}")
            if msg is None:
                break
            records[key, offset] = msg
            msgs[key].append([offset, msg])
    return msgs


async def handle(body, src):
    kind = body["type"]
    if kind == "send":
        return {"type": "send_ok", "offset": await append(body["key"], body["msg"])}
    if kind == "poll":
        return {"type": "poll_ok", "msgs": await poll(body["offsets"])}
    if kind == "commit_offsets":
        for key, offset in body["offsets"].items():
            await lin_kv.write(f"committed {key}", offset)
        return {"type": "commit_offsets_ok"}
    if kind == "list_committed_offsets":
        found = {key: await read_if_exists(f"committed {key}") for key in body["keys"]}
        offsets = {key: offset for key, offset in found.items() if offset is not None}
        return {"type": "list_committed_offsets_ok", "offsets": offsets}
    return unknown(body)


serve(handle)
