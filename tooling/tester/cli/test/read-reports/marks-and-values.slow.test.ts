/** A listing marks a line only if something went wrong on it, and shows the values that changed. */

import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { fixture, glomers } from "../utils/glomers.ts";
import { ADDS_AT_TWO_NODES, CUT_OFF, script, TWO_ADDS } from "../utils/lines-of-a-lost-value.ts";

const IMPORTS = 'import { answer, ask, on, post, self } from "./wire.mjs";';
const TWO_BROADCASTS = script("broadcast", 1, "1s n0 broadcast 50", "2s n0 broadcast 60");

/** Returns the report, and the source of its listed and marked lines. */
async function report(source: string, args: readonly string[]) {
  const wire = readFileSync(fixture("lost-values/wire.mjs"), "utf8");
  const folder = createProject({ "node.mjs": source, "wire.mjs": wire });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(folder, "node_modules"));
  const { code, out } = await glomers(folder, "test", ...args, "--module", "node.mjs", "--seed", "1");
  expect(code, out).toBe(1);
  const lines = source.split("\n").map((line) => line.trim());
  const quote = (row: RegExp) => [...out.matchAll(row)].map(([, line]) => lines[Number(line) - 1]);
  return { out, listed: quote(/^[ ▶] [ ⋮] node\.mjs:(\d+) /gm), marked: quote(/^▶ [ ⋮] node\.mjs:(\d+) /gm) };
}

function writeBroadcast(before: string, after = ""): string {
  return `${IMPORTS}
let seen = [];
on.broadcast = (request) => {
  const { message } = request.body;
  answer(request);
  ${before}
  seen.push(message);
  ${after}
};
on.gossip = ({ body }) => seen.includes(body.message) || seen.push(body.message);
on.read = (request) => answer(request, { messages: seen });`;
}

const SEND = 'for (const peer of self.peers) post(peer, { type: "gossip", message });';

test.each([
  { name: "marks an erasure", line: "seen = [];", args: TWO_BROADCASTS, isMarked: true },
  { name: "marks a message lost without a retry", line: SEND, args: CUT_OFF, isMarked: true },
  {
    name: "does not mark a resent message",
    line: SEND,
    after: `setTimeout(() => { ${SEND} }, 100);`,
    args: CUT_OFF,
  },
  { name: "does not mark a rejection", line: "if (message > 50) return;", args: TWO_BROADCASTS },
  { name: "shows a shadowing declaration", line: "const seen = [];", args: TWO_BROADCASTS },
])("the listing $name", async ({ line, after, args, isMarked }) => {
  const { out, listed, marked } = await report(writeBroadcast(line, after), args);
  expect(listed, out).toContain(line);
  expect(marked, out).toEqual(isMarked ? [line] : []);
});

test("a write that overwrote another node's value is marked", async () => {
  const write = 'await ask("lin-kv", { type: "write", key: "sum", value: request.body.delta });';
  const source = `${IMPORTS}
on.add = async (request) => {
  ${write}
  answer(request);
};
on.read = async (request) => {
  const { body } = await ask("lin-kv", { type: "read", key: "sum" });
  answer(request, { value: body.value });
};`;
  const { out, marked } = await report(source, ADDS_AT_TWO_NODES);
  expect(marked, out).toEqual([write]);
});

test.each([
  {
    name: "the table of a computed key",
    store: "sums[delta % 1] = delta;",
    note: "sums = [4, 0] (was [3, 0])",
  },
  {
    name: "the iteration that changed state",
    store: "for (const [slot, sum] of [delta, 0].entries()) {\n    sums[slot] = sum;\n  }",
    note: "sums[slot] = 4 (was 3)",
  },
])("a wrong sum shows $name, and its read has no mark", async ({ store, note }) => {
  const source = `${IMPORTS}
const sums = [0, 0];
on.add = (request) => {
  const { delta } = request.body;
  ${store}
  answer(request);
};
on.read = (request) => answer(request, { value: sums[0] + sums[1] });`;
  const { out, marked } = await report(source, TWO_ADDS);
  expect(out).toContain(note);
  expect(marked, out).toEqual([]);
});

test("a constructor's plain argument is listed, and the library's node is not", async () => {
  const source = `import { broadcast } from "@gossip-glomers/protocol";
class Values {
  seen = [];
  constructor(node, limit) {
    this.node = node;
    this.limit = limit;
  }
  add(value) {
    if (this.node.id && this.seen.length < this.limit) this.seen.push(value);
  }
}
export function server(node) {
  const values = new Values(node, 1);
  node.serve(broadcast, {
    topology() {},
    broadcast: ({ message }) => values.add(message),
    read: () => ({ messages: values.seen }),
  });
}`;
  const { out, listed } = await report(source, TWO_BROADCASTS);
  expect(listed, out).toContain("const values = new Values(node, 1);");
  expect(listed, out).not.toContain("this.node = node;");
  expect(out).toContain("values = {seen: [], limit: 1}");
});
