#!/usr/bin/env python3
"""A node for challenge 1 that refuses every request, as that of glomers new --empty does."""

from maelstrom import serve


def handle(body, src):
    return {"type": "error", "code": 10, "text": "the echo handler is not implemented"}


serve(handle)
