#!/usr/bin/env python3
"""A node for Maelstrom's workload unique-ids."""

import maelstrom

count = 0


async def handle(body, src):
    global count
    if body["type"] == "generate":
        count += 1
        return {"type": "generate_ok", "id": f"{maelstrom.node_id}-{count}"}
    return maelstrom.unknown(body)


maelstrom.serve(handle)
