#!/usr/bin/env python3
"""A node for Maelstrom's workload echo."""

from maelstrom import serve, unknown


async def handle(body, src):
    if body["type"] == "echo":
        return {"type": "echo_ok", "echo": body["echo"]}
    return unknown(body)


serve(handle)
