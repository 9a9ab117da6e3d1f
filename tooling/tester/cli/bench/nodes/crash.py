#!/usr/bin/env python3
"""A node for challenge 1 that exits at its first request: the body is a dict, and has no attributes."""

from maelstrom import serve


def handle(body, src):
    return {"type": "echo_ok", "echo": body.echo}


serve(handle)
