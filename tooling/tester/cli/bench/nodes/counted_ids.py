#!/usr/bin/env python3
"""A node for challenge 2."""

from itertools import count

import maelstrom

numbers = count()


def handle(body, src):
    if body["type"] == "generate":
        return {"type": "generate_ok", "id": f"{maelstrom.node_id}-{next(numbers)}"}
    return maelstrom.unknown(body)


maelstrom.serve(handle)
