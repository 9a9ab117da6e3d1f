// Holds since release 0f13afb5a.

import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { echo } from "@gossip-glomers/protocol";
import { serveStreams } from "@gossip-glomers/protocol/stdio";
import { expect, test } from "vitest";

test("10 MB of escapes beside a large number get a reply, and so does the next request", async () => {
  const bodies = [
    { type: "init", node_id: "n0", node_ids: ["n0"] },
    { type: "echo", echo: ["\n".repeat(5_000_000), 1e300] },
    { type: "echo", echo: 1 },
  ];
  const stdin = new PassThrough();
  const stdout = new PassThrough();
  const output = text(stdout);
  const { ended } = serveStreams(
    (node) => {
      // The solutions turn on the check that their release has.
      const check = Reflect.get(node, "refuseRoundedNumbers") ?? node.refuseUnsafeIntegers;
      check.call(node, echo);
      node.on(echo.echo, () => ({ echo: "received" }));
    },
    { stdin, stdout, stderr: () => new PassThrough().resume() },
  );
  const messages = bodies.map((body, index) => ({ src: "c1", dest: "n0", body: { ...body, msg_id: index } }));
  stdin.end(messages.map((message) => `${JSON.stringify(message)}\n`).join(""));
  await ended;
  stdout.end();
  const replies = (await output).trim().split("\n");
  expect(replies.map((reply) => JSON.parse(reply).body.in_reply_to)).toEqual([0, 1, 2]);
});
