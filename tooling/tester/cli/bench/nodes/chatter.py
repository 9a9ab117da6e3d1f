#!/usr/bin/env python3
"""The same as `chatter.go`, in Python. A third argument makes a thread wake that often in a second."""

import sys
import threading
import time

from maelstrom import lin_kv, serve

rounds, size, wakeups = map(int, sys.argv[1:])
logs = {f"k{key}": [1, 2, 3, 4] for key in range(size)}


def wake():
    while wakeups > 0:
        time.sleep(1 / wakeups)


async def handle(body, src):
    for _ in range(rounds):
        await lin_kv.write("logs", logs)
        await lin_kv.read("logs")
    return {"type": "echo_ok", "echo": body["echo"]}


threading.Thread(target=wake, daemon=True).start()
serve(handle)
