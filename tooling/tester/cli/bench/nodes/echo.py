#!/usr/bin/env python3
"""A node for challenge 1."""

from maelstrom import serve, unknown


def handle(body, src):
    if body["type"] == "echo":
        return {"type": "echo_ok", "echo": body["echo"]}
    return unknown(body)


serve(handle)
