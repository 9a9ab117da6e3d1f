/** The reports on mistakes that many learners make. */

import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";
import { describeFact } from "@gossip-glomers/report/terminal";
import { expect, test } from "vitest";
import { createTestDirectory, glomers } from "../utils/glomers.ts";
import { script } from "../utils/lines-of-a-lost-value.ts";
import { findFalseListings } from "../utils/true-listing.ts";
import { ANY_WORD, toPattern } from "../utils/wording.ts";

const hasPython = findPythonOrWarn() !== null;

const ONE_ECHO = ["test", ...script("echo", 1, '1s n0 echo "hi"')];

/** Runs a program that must fail. Returns the report, and the source of each line that its listing marks. */
async function fail(source: string, args: readonly string[], file = "node.mjs") {
  const { path } = createTestDirectory();
  writeFileSync(join(path, file), source);
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(path, "node_modules"));
  const { code, out } = await glomers(path, ...args, "--module", file, "--seed", "1");
  expect(code, out).not.toBe(0);
  const numbers = [...out.matchAll(/^▶ [ ⋮] node\.\w+:(\d+) /gm)].map(([, line]) => Number(line));
  const lines = source.split("\n");
  return { code, out, path, marked: numbers.map((number) => lines[number - 1]?.trim()) };
}

test.each(["g-counter", ...includeIfNightly("kafka")])(
  "a %s node that reads a missing key is told to use a default",
  async (workload) => {
    const source = `import { gCounter, kafka, kv } from "@gossip-glomers/protocol";
    export function server(node) {
      const load = () => node.rpc("seq-kv", kv.read, { key: "n" });
      node.serve(gCounter, { add: load, read: load });
      node.serve(kafka, {
        send: load,
        poll: () => ({ msgs: {} }),
        commit_offsets() {},
        list_committed_offsets: () => ({ offsets: {} }),
      });
    }`;
    const { out } = await fail(source, ["test", ...script(workload, 1), "--time-limit", "1", "--rate", "20"]);
    const forwardAdvice = phrase("error-not-forwarded", { node: "n0", type: ANY_WORD, code: 20 });
    expect(out).toMatch(toPattern(phrase("advice-default-for-missing-key", { service: "seq-kv" })));
    expect(out).not.toMatch(toPattern(forwardAdvice));
  },
);

function createEchoNode(beforeParsing: string): string {
  return `import { createInterface } from "node:readline";
    createInterface({ input: process.stdin }).on("line", (line) => {
      ${beforeParsing}
      const { src, dest, body } = JSON.parse(line);
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`;
}

test.each(["console.log(line);", 'if (line.includes("echo")) console.log(line);'])(
  "a node that prints its input fails at that line: %s",
  async (print) => {
    const { code, out, marked } = await fail(createEchoNode(print), ONE_ECHO);
    expect(code).toBe(1);
    expect(out).toMatch(toPattern(phrase("input-printed", { node: "n0" })));
    expect(marked).toEqual([print]);
  },
);

test("a print before the input is parsed is marked, and the reply is not listed", async () => {
  const print = 'console.log("a line has arrived");';
  const { out, marked } = await fail(createEchoNode(print), ONE_ECHO);
  expect(marked).toEqual([print]);
  expect(out).not.toContain("JSON.stringify");
});

test.skipIf(!hasPython)("a Python print is marked, although a later line flushes it", async () => {
  const print = 'print("got", len(line), "characters")';
  const source = [
    "import json, sys",
    "for line in sys.stdin:",
    `    ${print}`,
    "    message = json.loads(line)",
    '    body = message["body"]',
    '    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}',
    '    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)',
  ];
  const { marked } = await fail(source.join("\n"), ONE_ECHO, "node.py");
  expect(marked).toEqual([print]);
});

/** Returns a node whose hub, n0, sends each peer's queue in turn, and waits for each reply. */
function createHub(dequeue: string): string {
  return `import { broadcast, message } from "@gossip-glomers/protocol";
    const gossip = message("gossip");
    export function server(node) {
      const seen = new Set();
      const outbox = new Map();
      function learn(value, from) {
        if (seen.has(value)) return;
        seen.add(value);
        for (const peer of node.id === "n0" ? node.peers : ["n0"]) {
          if (peer !== from) outbox.getOrInsert(peer, new Set()).add(value);
        }
      }
      node.on(gossip, ({ values }, { src }) => {
        for (const value of values) learn(value, src);
      });
      node.serve(broadcast, {
        broadcast: ({ message }, { src }) => learn(message, src),
        read: () => ({ messages: [...seen] }),
        topology() {},
      });
      node.every(50, async () => {
        for (const [peer, pending] of outbox) {
          if (pending.size === 0) continue;
          const values = [...pending];
          await node.rpc(peer, gossip, { values });
          ${dequeue}
        }
      });
    }`;
}

test("the listing shows the clear that dropped a value, and not a later one", async () => {
  const operations = ["1s n0 broadcast 1", "1.1s n0 broadcast 2", "2s n0 broadcast 3"];
  const args = ["test", ...script("broadcast", 2, ...operations), "--latency", "100"];
  const { out, path, marked } = await fail(createHub("pending.clear();"), args);
  expect(marked).toEqual(["pending.clear();"]);
  expect(out).toContain("pending = {} (was {1, 2})");
  expect(findFalseListings(out, path)).toEqual([]);
});

test("a missed latency names the node that held the value, and the line at which it waited", async () => {
  const hub = createHub("for (const value of values) pending.delete(value);");
  // Only the official test has limits.
  const { out } = await fail(hub, ["challenges", "3d", "--maelstrom-compat"]);
  const wait = phrase("delay-wait", { node: "n0", duration: 4e9, receivers: [ANY_WORD] });
  const fact = describeFact({ kind: "delayed", duration: 4e9, count: 24 });
  // A round takes 24 times 200 ms, but the fractions of a second depend on the run.
  expect(out.replace(/\b4\.\d s/g, "4 s")).toMatch(toPattern(wait, "await node.rpc(", fact));
});

test("the listing shows the acknowledgement that stopped the retries, in a set too long to print", async () => {
  const source = `import { createInterface } from "node:readline";
    const values = new Set();
    const confirmed = { n1: new Set(), n2: new Set() };
    const callbacks = new Map();
    let self;
    let nextId = 1;
    const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
    setInterval(() => {
      for (var peer of self === "n0" ? ["n1", "n2"] : []) {
        const batch = [...values].filter((value) => !confirmed[peer].has(value));
        if (batch.length === 0) continue;
        callbacks.set(nextId, () => {
          for (const value of batch) confirmed[peer].add(value);
        });
        send(peer, { type: "share", msg_id: nextId++, batch });
      }
    }, 500);
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { src, body } = JSON.parse(line);
      if (body.in_reply_to !== undefined) return callbacks.get(body.in_reply_to)();
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id };
      if (body.type === "init") self = body.node_id;
      if (body.type === "broadcast") values.add(body.message);
      if (body.type === "share") for (const value of body.batch) values.add(value);
      if (body.type === "read") reply.messages = [...values];
      send(src, reply);
    });`;
  const earlier = Array.from({ length: 40 }, (_, index) => `${10 + index}ms n0 broadcast ${100 + index}`);
  const operations = [...earlier, "1-2s cut n2", "1.2s n0 broadcast 7", "3.2s n0 broadcast 8"];
  const { out, path, marked } = await fail(source, ["test", ...script("broadcast", 3, ...operations)]);
  const fact = describeFact({ kind: "settles", value: "7", peer: "n2", from: "n1" });
  expect(out).toMatch(toPattern('n1 sends n0 "share_ok"', "value = 7", fact, '→ n2 share {"batch":[8]}'));
  expect(marked).toEqual([]);
  expect(findFalseListings(out, path)).toEqual([]);
});

test
  .skipIf(!hasPython)
  .each([
    { place: "another thread", call: "threading.Thread(target=handle, args=(json.loads(line),)).start()" },
    ...includeIfNightly({ place: "the main thread", call: "handle(json.loads(line))" }),
  ])("the line that raised a Python exception in $place is marked", async ({ call }) => {
  const source = [
    "import json, sys, threading",
    "def handle(message):",
    '    body = message["body"]',
    '    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}',
    '    if "echo" in body:',
    '        reply["echo"] = body["eco"]',
    '    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)',
    "for line in sys.stdin:",
    `    ${call}`,
  ];
  const { marked } = await fail(source.join("\n"), ONE_ECHO, "node.py");
  expect(marked).toEqual(['reply["echo"] = body["eco"]']);
});
