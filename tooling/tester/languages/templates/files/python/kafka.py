#!/usr/bin/env python3
"""A node for Maelstrom's workload kafka."""

from maelstrom import serve, unknown

logs = {}  # the offset of a message is its index
committed = {}


async def handle(body, src):
    kind = body["type"]
    if kind == "send":
        log = logs.setdefault(body["key"], [])
        log.append(body["msg"])
        return {"type": "send_ok", "offset": len(log) - 1}
    if kind == "poll":
        msgs = {}
        for key, first in body["offsets"].items():
            if key in logs:
                log = logs[key]
                msgs[key] = [[offset, log[offset]] for offset in range(first, len(log))]
        return {"type": "poll_ok", "msgs": msgs}
    if kind == "commit_offsets":
        committed.update(body["offsets"])
        return {"type": "commit_offsets_ok"}
    if kind == "list_committed_offsets":
        offsets = {key: committed[key] for key in body["keys"] if key in committed}
        return {"type": "list_committed_offsets_ok", "offsets": offsets}
    return unknown(body)


serve(handle)
