/** A listing shows whole turns of a loop that waits, and chooses the turn that lost the value. */
import { readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { fixture, glomers, glomersAtSmallTerminal } from "../utils/glomers.ts";
import { script } from "../utils/lines-of-a-lost-value.ts";
import { findFalseListings, parseListing } from "../utils/true-listing.ts";

const hasPython = findPythonOrWarn() !== null;

const LANGUAGES: Readonly<Record<string, string>> = { ".py": "python", ".go": "go" };

async function report(
  file: string,
  args: readonly string[],
  edit = (source: string) => source,
  run = glomersAtSmallTerminal,
) {
  const parent = createProject({});
  const folder = join(parent, "node");
  await glomers(parent, "new", "node", "--lang", LANGUAGES[extname(file)] ?? "js", "--empty");
  const entry = `main${extname(file)}`;
  writeFileSync(join(folder, entry), edit(readFileSync(fixture(`listings/${file}`), "utf8")));
  const { code, out } = await run(folder, ...args, "--module", entry, "--seed", "1");
  expect(code, out).toBe(1);
  expect(findFalseListings(out, folder), out).toEqual([]);
  const rows = parseListing(out);
  const marked = rows.filter(({ isMarked }) => isMarked).map(({ text }) => text);
  const passages = [...new Set(rows.map(({ passage }) => passage))].map((number) =>
    rows.flatMap(({ passage, text }) => (passage === number ? text : [])).join("\n"),
  );
  return { folder, out, marked, passages };
}

const DROPPING_TURN = expect.stringMatching(/parcel = \[9, 5\].*rpc.*\[9,5\].*\.put/s);

test("the turn that dropped a value after a timeout is listed whole", async () => {
  const { out, passages } = await report("mailbox-worker.mjs", ["challenges", "3c"]);
  expect(passages, out).toContainEqual(DROPPING_TURN);
});

test.skipIf(!hasPython)(
  "in Python, the dropping turn is listed whole, with the queued item",
  { tags: "nightly" },
  async () => {
    const { out, passages } = await report("queue_worker.py", ["challenges", "3c"]);
    expect(passages, out).toContainEqual(DROPPING_TURN);
    expect(passages.join("\n"), out).toMatch(/put_nowait\(first\).*first = 9/);
  },
);

test("the turn that rejected a value is listed, if the value had to wait in the queue", async () => {
  const source = `import { node, send, serve } from "./maelstrom.mjs";
const seen = [];
const inbox = [];
let wake = () => {};
async function work() {
  let highest = -1;
  for (;;) {
    while (inbox.length === 0) await new Promise((resolve) => (wake = resolve));
    const update = inbox.shift();
    if (update.value <= highest) continue;
    highest = update.value;
    seen.push(update.value);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}
work();
function enqueue(value) {
  inbox.push({ value });
  wake();
}
serve({
  topology: () => ({ type: "topology_ok" }),
  broadcast({ message }) {
    enqueue(message);
    for (const peer of node.peers) send(peer, { type: "gossip", message });
    return { type: "broadcast_ok" };
  },
  gossip({ message }) {
    enqueue(message);
  },
  read: () => ({ type: "read_ok", messages: seen }),
});`;
  const args = script("broadcast", 2, "0.5s n0 broadcast 20", "0.6s n0 broadcast 10");
  const { out, passages } = await report("endless-retry.mjs", ["test", ...args], () => source);
  expect(passages, out).toContainEqual(
    expect.stringMatching(/<= highest\) continue.*value = 10, highest = 20/s),
  );
});

test.for([
  ["one entry", "for (const id in theirs) counts[id] = theirs[id];", /counts\[id\] = 2 \(was 7\)/],
  ["the whole map", "counts = { ...counts, ...theirs };", /counts = \{.*n1: 2.*\(was \{.*n1: 7/],
] as const)(
  "for a wrong total, the merge that lowered %s is listed, without a mark",
  async ([, merge, row]) => {
    const source = `import { every, node, send, serve } from "./maelstrom.mjs";
let counts = {};
every(500, () => {
  if (node.id === "n0" || counts.n1 === 2) send(node.peers[0], { type: "gossip", theirs: counts });
});
serve({
  add({ delta }) {
    counts[node.id] = (counts[node.id] ?? 0) + delta;
    return { type: "add_ok" };
  },
  gossip({ theirs }) {
    ${merge}
  },
  read: () => ({ type: "read_ok", value: Object.values(counts).reduce((a, b) => a + b, 0) }),
});`;
    const args = ["test", ...script("g-counter", 2, "0.2s n1 add 2", "0.7s n1 add 5")];
    const { out, passages, marked } = await report("endless-retry.mjs", args, () => source);
    expect(passages.join("\n"), out).toMatch(row);
    expect(marked, out).toEqual([]);
  },
);

test.for([
  ["a reply", 'job.resolve({ type: "echo_ok", echo: "wrong" });'],
  ["an error", 'job.reject("wrong");'],
])("%s from a worker is not attributed to a line that waits for it or wakes it", async ([, settle]) => {
  const source = `import { serve } from "./maelstrom.mjs";
const jobs = [];
let wake = () => {};
async function work() {
  for (;;) {
    while (jobs.length === 0) await new Promise((resolve) => (wake = resolve));
    const job = jobs.shift();
    ${settle}
  }
}
work();
function ask(body) {
  return new Promise((resolve, reject) => {
    jobs.push({ body, resolve, reject });
    wake();
  });
}
serve({ echo: ask });`;
  const { out, passages } = await report("endless-retry.mjs", ["challenges", "1", "--virtual"], () => source);
  expect(passages.join("\n"), out).toMatch(/job\.re(solve|ject)/);
  expect(passages.join("\n"), out).not.toMatch(/wake.*→ c\d/);
});

test("a timer that flushes a pending total is not taken for a merge that lowered it", async () => {
  const source = `import { every, node, send, serve } from "./maelstrom.mjs";
let total = 0;
let unsent = 0;
every(300, () => {
  if (unsent === 0) return;
  total += unsent;
  for (const peer of node.peers) send(peer, { type: "news", delta: unsent });
  unsent = 0;
});
serve({
  add({ delta }) {
    unsent += Math.min(delta, 3);
    return { type: "add_ok" };
  },
  news({ delta }) {
    total += delta;
  },
  read: () => ({ type: "read_ok", value: total + unsent }),
});`;
  const args = ["test", ...script("g-counter", 2, "0.2s n0 add 5")];
  const { folder, out } = await report("endless-retry.mjs", args, () => source);
  expect(readFileSync(join(folder, "store/latest/code.json"), "utf8"), out).not.toContain('"lowers"');
});

test("a negative delta does not take the place of the add that went wrong", async () => {
  const source = `import { node, send, serve } from "./maelstrom.mjs";
let total = 0;
function apply(delta) {
  total += Math.min(delta, 3);
}
serve({
  add({ delta }) {
    apply(delta);
    for (const peer of node.peers) send(peer, { type: "news", delta });
    return { type: "add_ok" };
  },
  news({ delta }) {
    apply(delta);
  },
  read: () => ({ type: "read_ok", value: total }),
});`;
  const args = ["test", ...script("pn-counter", 2, "0.2s n0 add 3", "0.3s n0 add -1", "0.7s n1 add 5")];
  const { out, passages } = await report("endless-retry.mjs", args, () => source);
  expect(passages.join("\n"), out).toContain("total = 5 (was 2)");
});

test("the turn that took a value and never sent it is listed", async () => {
  const writes = [10, 20, 30, 40].map((value, index) => `0.5${index}s n0 broadcast ${value}`);
  const args = ["test", ...script("broadcast", 2, ...writes), "--latency", "100"];
  const { out, passages, marked } = await report("mailbox-worker.mjs", args, (source) =>
    source.replace("values: parcel }", "values: parcel.slice(0, 2) }"),
  );
  expect(passages, out).toContainEqual(expect.stringMatching(/parcel = \[20, 30, 40\].*\[20,30\]/s));
  expect(marked, out).toEqual([]);
});

test("for a wrong total, the turn whose request failed is listed", async () => {
  const source = `import { linKv, serve } from "./maelstrom.mjs";
const deltas = [];
let wake = () => {};
async function work() {
  for (;;) {
    while (deltas.length === 0) await new Promise((resolve) => (wake = resolve));
    const delta = deltas.shift();
    const total = await linKv.read("total").catch(() => 0);
    try {
      await linKv.cas("total", total, total + delta, { createIfNotExists: true });
    } catch {
      continue;
    }
  }
}
work();
serve({
  add({ delta }) {
    deltas.push(delta);
    wake();
    return { type: "add_ok" };
  },
  read: async () => ({ type: "read_ok", value: await linKv.read("total").catch(() => 0) }),
});`;
  const args = "test -w g-counter --node-count 3 --time-limit 4 --rate 20 --latency 20".split(" ");
  const { out, passages } = await report("endless-retry.mjs", args, () => source);
  expect(passages.join("\n"), out).toMatch(/linKv\.cas.*"code":22.*continue/s);
});

test.skipIf(!hasGo)(
  "a Go worker's own variable is followed like shared state",
  { tags: "nightly", timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const { out, marked } = await report("state-owner.go", ["challenges", "3b"]);
    expect(marked, out).toEqual([expect.stringMatching(/outbox = nil \(was \[/)]);
  },
);

test.skipIf(!hasGo)(
  "the turn that removed a value from one peer's queue is listed, and no later turn",
  { tags: "nightly", timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    // A small terminal would cut the old value before the last peers' entries.
    const args = ["challenges", "3b", "--virtual"];
    const { out, passages, marked } = await report("queue-per-peer.go", args, undefined, glomers);
    // The peer that misses the value depends on the version of Go.
    const peer = /▶ .* sends "batch" to (n\d)/.exec(out)?.[1];
    const removal = new RegExp(`peer = "${peer}"\\ndelete\\(todo.*\\(was \\{.*"${peer}":\\[\\d`);
    expect(passages, out).toContainEqual(expect.stringMatching(removal));
    expect(passages.at(-1), out).toContain(`→ ${peer} batch`);
    expect(marked, out).toEqual([]);
    expect(out).not.toContain("JSON dropped");
  },
);

test("a JavaScript worker that init starts is listed in a turn that loses an add", async () => {
  const source = `import { linKv, node, serve } from "./maelstrom.mjs";
const queue = [];
let wake = () => {};
let share = 0;
async function work() {
  while (true) {
    const deltas = [...queue];
    for (const delta of deltas) share += delta;
    await linKv.write(node.id, share);
    queue.length = 0;
    await new Promise((resolve) => (wake = resolve));
  }
}
serve({
  init() {
    work();
  },
  add({ delta }) {
    queue.push(delta);
    wake();
    return { type: "add_ok" };
  },
  read: async () => ({ type: "read_ok", value: await linKv.read(node.id) }),
});`;
  const args = ["test", ...script("g-counter", 1, "1s n0 add 3", "1.05s n0 add 4"), "--latency", "100"];
  const { out, passages, marked } = await report("endless-retry.mjs", args, () => source);
  expect(passages.join("\n"), out).toMatch(/deltas = \[\.\.\.queue\].*linKv\.write.*queue\.push/s);
  expect(marked, out).toEqual([expect.stringContaining("queue.length = 0;")]);
});

test.skipIf(!hasPython)(
  "a Python worker that init starts is listed in a turn that loses an add",
  { tags: "nightly" },
  async () => {
    const args = ["test", ...script("g-counter", 1, "1s n0 add 3", "1.05s n0 add 4"), "--latency", "100"];
    const { out, passages, marked } = await report("init_worker.py", args);
    expect(passages.join("\n"), out).toMatch(/deltas = list\(queue\).*"write".*queue\.append/s);
    expect(marked, out).toEqual([expect.stringContaining("queue.clear()")]);
  },
);

test.skipIf(!hasPython)(
  "a listing ends at the wrong reply, before the requests in a backlog",
  { tags: "nightly" },
  async () => {
    const { out, passages } = await report("backlog.py", ["challenges", "5b"]);
    expect(passages.at(-1)?.split("\n").at(-1), out).toMatch(/^return \{"msgs": msgs\}.*→ c8 poll_ok/);
  },
);

test("a log entry that is applied twice is listed under the acknowledgement that applied it again", {
  tags: "nightly",
}, async () => {
  const args = "test -w lin-kv --node-count 2 --concurrency 2n --rate 30 --time-limit 10 --latency 10";
  const { out, passages } = await report("applies-twice.mjs", args.split(" "));
  expect(passages, out).toContainEqual(expect.stringMatching(/^while \(applied.*store\.set.*\(was /s));
  expect(out).toMatch(/handles message \d+ from n1: appended.*\n.*while \(applied/);
});

test("a long loop is listed as one pass that ran, without a false count", { tags: "nightly" }, async () => {
  const { out, passages } = await report("endless-retry.mjs", ["challenges", "4"]);
  expect(passages.join("\n"), out).toMatch(/while.*memo\.has.*await trySwap.*linKv\.cas.*catch.*isStored\)/s);
  expect(out).not.toMatch(/in \d+ passes/);
});

test("a pass of a long loop keeps the lines of its inner loop", async () => {
  const source = `import { node, send, serve } from "./maelstrom.mjs";
const seen = new Set();
async function announce() {
  for (let round = 0; round < 60; round++) {
    await new Promise((resolve) => setTimeout(resolve, 2));
    for (const peer of node.peers) {
      send(peer, { type: "news", id: 1000 + round, count: seen.size });
    }
  }
}
serve({
  topology: () => ({ type: "topology_ok" }),
  broadcast({ message }) {
    seen.add(message);
    setTimeout(announce, 10);
    return { type: "broadcast_ok" };
  },
  news() {},
  read: () => ({ type: "read_ok", messages: [...seen] }),
});`;
  const args = ["test", ...script("broadcast", 2, "0.5s n0 broadcast 40")];
  const { out, passages } = await report("endless-retry.mjs", args, () => source);
  expect(passages, out).toContainEqual(expect.stringMatching(/round = 40.*"id":1040/s));
});

test("a long loop that does not wait is listed in whole passes too", async () => {
  const source = `import { send, serve } from "./maelstrom.mjs";
const seen = new Set();
function announce() {
  for (let round = 0; round < 60; round++) {
    if (round % 2 === 0) {
      send("n1", { type: "news", even: 1000 + round });
    } else {
      send("n1", { type: "news", odd: 1000 + round });
    }
  }
}
serve({
  topology: () => ({ type: "topology_ok" }),
  broadcast({ message }) {
    seen.add(message);
    announce();
    return { type: "broadcast_ok" };
  },
  news() {},
  read: () => ({ type: "read_ok", messages: [...seen] }),
});`;
  const args = ["test", ...script("broadcast", 2, "0.5s n0 broadcast 10")];
  const { out, passages } = await report("endless-retry.mjs", args, () => source);
  const listing = passages.join("\n");
  const rounds = [...listing.matchAll(/round = (\d+)/g)].map(([, round]) => 1000 + Number(round));
  const sent = [...listing.matchAll(/"(?:even|odd)":(\d+)/g)].map(([, number]) => Number(number));
  expect(sent, out).not.toEqual([]);
  expect(rounds, out).toEqual(expect.arrayContaining(sent));
});

test("a store late in a long merge is not listed beneath the values of an earlier pass", async () => {
  const source = `import { every, node, send, serve } from "./maelstrom.mjs";
const seen = new Set();
every(500, () => {
  for (const peer of node.peers) send(peer, { type: "gossip", values: [...seen].filter((v) => v !== 80) });
});
serve({
  topology: () => ({ type: "topology_ok" }),
  broadcast({ message }) {
    seen.add(message);
    return { type: "broadcast_ok" };
  },
  gossip({ values }) {
    for (const value of values) {
      if (!seen.has(value)) {
        seen.add(value);
      }
    }
  },
  read: () => ({ type: "read_ok", messages: [...seen] }),
});`;
  const args = "test -w broadcast --node-count 2 --time-limit 4 --rate 60".split(" ");
  const { out, passages } = await report("endless-retry.mjs", args, () => source);
  const merge = passages.find((passage) => passage.includes("seen.add(value)"));
  expect(merge, out).toMatch(/of values.*seen\.has/s);
  expect(merge, out).not.toMatch(/value = |false/);
});

test.skipIf(!hasGo)(
  "the idle time of a library's goroutine pool is not shown as a wait of a job's last line",
  { tags: "nightly", timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const args = script("lin-kv", 1, "1s n0 write [0 1]", "2s n0 read [0 nil]");
    const module = fixture("listings/library-pool/node");
    const { out } = await glomers(createProject({}), "test", ...args, "--module", module, "--seed", "1");
    expect(out).toContain('value = request.Body["key"]');
    expect(out).not.toContain("waited");
  },
);
