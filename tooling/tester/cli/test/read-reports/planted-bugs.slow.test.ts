/** Plants a bug at each stage of a value's path. The report must show the buggy line. */

import { readFileSync } from "node:fs";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test, vi } from "vitest";
import * as challengeReports from "../../src/challenges/run/render-failure.ts";
import * as testReports from "../../src/print/print-run.ts";
import { fixture, glomersAtSmallTerminal, SMALL_TERMINAL } from "../utils/glomers.ts";
import { script } from "../utils/lines-of-a-lost-value.ts";
import { omitListing } from "../utils/one-screen.ts";
import { findFalseListings } from "../utils/true-listing.ts";

const GOSSIP = `import { answer, on, post, self } from "./wire.mjs";
const seen = new Set();
const links = new Map();
on.topology = (request) => {
  const peers = self.peers.filter((peer) => peer !== self.id);
  for (const peer of peers) links.set(peer, { outbox: [], acked: 0 });
  answer(request);
};
on.broadcast = (request) => {
  const { message } = request.body;
  seen.add(message);
  for (const link of links.values()) {
    link.outbox.push(message);
  }
  answer(request);
};
function isDue(link) {
  return link.acked < link.outbox.length;
}
setInterval(() => {
  for (const [peer, link] of links) {
    if (!isDue(link)) continue;
    const values = link.outbox.slice(link.acked);
    post(peer, { type: "gossip", values, end: link.outbox.length });
  }
}, 300);
on.gossip = ({ src, body }) => {
  for (const value of body.values) {
    if (seen.has(value)) continue;
    seen.add(value);
  }
  post(src, { type: "ack", count: body.end });
};
on.ack = ({ src, body }) => {
  const link = links.get(src);
  link.acked = Math.max(link.acked, body.count);
};
on.read = (request) => {
  answer(request, { messages: [...seen] });
};`;

const LOG = `import { answer, ask, on, self } from "./wire.mjs";
const logs = {};
function onLeader(handle) {
  return async (request) => {
    if (self.id === "n0") return answer(request, handle(request.body));
    const { type, key, msg, offsets } = request.body;
    const { body } = await ask("n0", { type, key, msg, offsets });
    answer(request, { offset: body.offset, msgs: body.msgs });
  };
}
on.send = onLeader(({ key, msg }) => {
  logs[key] ??= [];
  logs[key].push([logs[key].length, msg]);
  return { offset: logs[key].length - 1 };
});
on.poll = onLeader(({ offsets }) => {
  const msgs = {};
  for (const key in offsets) msgs[key] = (logs[key] ?? []).slice(offsets[key]);
  return { msgs };
});
on.commit_offsets = answer;
on.list_committed_offsets = (request) => answer(request, { offsets: {} });`;

const COUNTER = `import { answer, ask, on } from "./wire.mjs";
async function load() {
  const { body } = await ask("lin-kv", { type: "read", key: "sum" });
  if (body.type === "error") return 0;
  return body.value;
}
on.add = async (request) => {
  const from = await load();
  const to = from + request.body.delta;
  await ask("lin-kv", { type: "write", key: "sum", value: to });
  answer(request);
};
on.read = async (request) => answer(request, { value: await load() });`;

const REPLICAS = `import { answer, on, post, self } from "./wire.mjs";
const store = new Map();
on.txn = (request) => {
  const writes = {};
  for (const step of request.body.txn) {
    const [kind, key, value] = step;
    if (kind === "r") step[2] = store.get(key) ?? null;
    else store.set(key, (writes[key] = value));
  }
  for (const peer of self.peers) post(peer, { type: "replicate", writes });
  answer(request, { txn: request.body.txn });
};
on.replicate = ({ body }) => {
  for (const [key, value] of Object.entries(body.writes)) store.set(Number(key), value);
};`;

const BROADCASTS = ["1s n0 broadcast 50", "2s n0 broadcast 60", "3s n0 broadcast 70", "4s n0 broadcast 80"];

const PROGRAMS = {
  gossip: { source: GOSSIP, args: ["test", ...script("broadcast", 3, ...BROADCASTS)] },
  log: { source: LOG, args: ["test", ...script("kafka", 2), "--rate", "20", "--time-limit", "2"] },
  counter: { source: COUNTER, args: ["test", ...script("g-counter", 2, "1s n0 add 3", "2s n1 add 4")] },
  replicas: { source: REPLICAS, args: ["challenges", "6b"] },
};

const MAX_LISTING_ROWS = 30;

/** These rows stay whole, so that the user can copy them. */
const LINK_OR_COMMAND = /^(HTML|Logs|More|Again) /;

const WIDE_COLUMNS = 100;

/** Renders each report of the current test at a second width, which saves running the command twice. */
function collectWideReports(): readonly string[] {
  const reports: string[] = [];
  const { printRun } = testReports;
  vi.spyOn(testReports, "printRun").mockImplementation((run, folder, context, options) => {
    const { rows: _rows, ...unlimitedHeight } = context.output;
    const output = { ...unlimitedHeight, columns: WIDE_COLUMNS, print: (text: string) => reports.push(text) };
    printRun(run, folder, { ...context, output }, options);
    printRun(run, folder, context, options);
  });
  const { renderFailure } = challengeReports;
  vi.spyOn(challengeReports, "renderFailure").mockImplementation((run, failure, presentation) => {
    reports.push(renderFailure(run, failure, { ...presentation, columns: WIDE_COLUMNS }).text);
    return renderFailure(run, failure, presentation);
  });
  return reports;
}

type PlantedBug = [stage: string, program: keyof typeof PROGRAMS, correct: string, wrong: string];

test.each<PlantedBug>([
  ["the handler of the write", "gossip", "outbox.push(message)", "outbox.unshift(message)"],
  ["a timer's message", "gossip", "slice(link.acked)", "slice(link.acked + 1)"],
  ["the receiver's condition", "gossip", "seen.has(value)", "seen.size > 1"],
  ["the read", "gossip", "[...seen]", "[...seen].slice(1)"],
  ["a leader's reply to a write", "log", "length - 1", "length"],
  ["a write to a service", "counter", "from + request.body.delta", "from + 1"],
  ...includeIfNightly<PlantedBug>(
    ["the setup", "gossip", "peer !== self.id", 'peer !== "n2"'],
    ["a helper that keeps a timer idle", "gossip", "link.acked < link", "link.acked > link"],
    ["the sender of an acknowledgement", "gossip", "count: body.end", "count: body.end + 1"],
    [
      "the handler of an acknowledgement",
      "gossip",
      "Math.max(link.acked, body.count)",
      "link.acked + body.count",
    ],
    ["the handling of an error", "counter", "return 0", "return 1"],
    ["a replica's store", "replicas", "Number(key)", "key"],
  ),
])("the screen lists a bug in %s, and fits 80 columns", async (_, program, correct, wrong) => {
  const { source, args } = PROGRAMS[program];
  const line = source.split("\n").findIndex((text) => text.includes(correct)) + 1;
  const folder = createProject({
    "node.mjs": source.replace(correct, wrong),
    "wire.mjs": readFileSync(fixture("lost-values/wire.mjs"), "utf8"),
  });
  const command = [...args, "--module", "node.mjs", "--seed", "1"];
  const wideReports = collectWideReports();
  const narrow = await glomersAtSmallTerminal(folder, ...command);
  expect(narrow.code, narrow.out).toBe(1);

  const out = wideReports.join("\n");
  expect(out).toMatch(new RegExp(`^[ ▶] [ ⋮] node\\.mjs:${line} `, "m"));
  expect(findFalseListings(out, folder), out).toEqual([]);
  const listingRows = out.split("\n").length - omitListing(out).split("\n").length;
  expect(listingRows, out).toBeLessThanOrEqual(MAX_LISTING_ROWS);

  expect(narrow.out).toContain(` node.mjs:${line} `);
  const rows = narrow.out.split("\n").filter((row) => !LINK_OR_COMMAND.test(row));
  expect(rows.filter((row) => row.length > SMALL_TERMINAL.columns)).toEqual([]);
});
