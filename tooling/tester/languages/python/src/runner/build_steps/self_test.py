"""An echo node that calls each blocking API that the runner replaces. Each reply takes 0.4 s."""

import asyncio
import json
import queue
import select
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

WAIT_SECONDS = 0.1

lines: "queue.Queue[str]" = queue.Queue()


def read_lines() -> None:
    for line in sys.stdin:
        lines.put(line)


def block() -> None:
    time.sleep(WAIT_SECONDS)
    threading.Event().wait(WAIT_SECONDS)
    select.select([], [], [], WAIT_SECONDS)


async def wait() -> None:
    start = time.monotonic()
    await asyncio.sleep(WAIT_SECONDS)
    with ThreadPoolExecutor(1) as executor:
        await asyncio.get_running_loop().run_in_executor(executor, block)
    if time.monotonic() - start < 3.9 * WAIT_SECONDS:
        raise RuntimeError("the clock has not followed the waits")


def reply(request: Any, **fields: object) -> None:
    body = {"in_reply_to": request["body"]["msg_id"], **fields}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)


threading.Thread(target=read_lines, daemon=True).start()
while True:
    message = json.loads(lines.get())
    if message["body"]["type"] == "init":
        reply(message, type="init_ok")
    else:
        asyncio.run(wait())
        reply(message, type="echo_ok", echo=message["body"]["echo"])
