import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

/** The ids number the replies of an echo node, because the official test of challenge 2 has 30,000 requests. */
const SNOWFLAKE_NODE = `#!/usr/bin/env python3
import json
import sys
import time

EPOCH_MS = 1_780_272_000_000  # 1 June 2026

for sequence, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = message["body"]
    elapsed_ms = time.time_ns() // 1_000_000 - EPOCH_MS
    if body["type"] == "init":
        reply = {"type": "init_ok"}
    elif elapsed_ms < 0:
        reply = {"type": "error", "code": 11, "text": "the clock has moved backwards"}
    else:
        reply = {"type": "echo_ok", "echo": body["echo"], "msg_id": elapsed_ms << 12 | sequence}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

it("a node whose Snowflake ids count from a recent epoch passes", () => {
  const folder = createFolder({ "node.py": SNOWFLAKE_NODE });
  expect(glomers(folder, "challenges 1 --maelstrom-compat --seed 1").code).toBe(0);
});
