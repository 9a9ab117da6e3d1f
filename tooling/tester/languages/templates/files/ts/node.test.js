/** Sends the requests of conversation.json to the node, and compares the replies. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

// Works with `node --test`, and in a project that uses Vitest.
const { test } = await import(process.env.VITEST ? "vitest" : "node:test");

test("the node replies as expected", () => {
  const conversation = JSON.parse(readFileSync(new URL("conversation.json", import.meta.url), "utf8"));
  const requests = conversation.map(([request], msg_id) =>
    JSON.stringify({ src: "c1", dest: "n1", body: { ...request, msg_id } }),
  );
  const node = fileURLToPath(new URL("node.ts", import.meta.url));
  const output = execFileSync(node, { input: requests.join("\n"), encoding: "utf8" });
  const replies = output
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line).body);
  assert.deepEqual(
    replies,
    conversation.map(([, reply], in_reply_to) => ({ ...reply, in_reply_to })),
  );
});
