import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { findFalseListings } from "../utils/true-listing.ts";

const SOURCE = ["for (;;) {", "  const item = await take();", "  send(item);", "}"].join("\n");

function createTurn(item: number): readonly object[] {
  const values = [{ name: "item", text: String(item) }];
  return [
    { line: 1, action: "pass", values: [] },
    { line: 2, values },
    { line: 3, values },
  ];
}

function checkListing(taken: number, sent: number): readonly string[] {
  const turns = [...createTurn(7), ...createTurn(8)];
  const lines = turns.map((line, index) => ({
    ...line,
    file: "main.mjs",
    messages: [],
    call: 0,
    order: index + 1,
  }));
  const code = {
    sources: [{ file: "main.mjs", text: SOURCE }],
    executions: [{ node: "n0", message: null, at: 5e8, lines }],
  };
  const folder = createProject({ "store/latest/code.json": JSON.stringify(code) });
  const listing = [
    "  n0 runs at 0.5 s",
    `    main.mjs:2  const item = await take();  // item = ${taken}`,
    `    main.mjs:3  send(item);  // item = ${sent}`,
  ];
  return findFalseListings(listing.join("\n"), folder);
}

test("the check of listings accepts rows from one turn", () => {
  expect(checkListing(8, 8)).toEqual([]);
});

test("the check of listings rejects rows from two turns that are shown as one", () => {
  expect(checkListing(7, 8)).toEqual(["The rows of n0 are no true excerpt"]);
});

const STORE = { file: "main.mjs", line: 1, writes: ["total"], messages: [] };
const LOAD = { file: "main.mjs", line: 2, reads: ["total"], messages: [9] };

/** Message 1 stores 1, message 2 stores 2, and message 3 reads 2. The diagram marks the read's reply. */
function checkHandlers(listed: readonly number[]): readonly string[] {
  const executions = [STORE, STORE, LOAD].map((line, index) => {
    const values = [{ name: "total", text: String(Math.min(index + 1, 2)) }];
    return { node: "n0", message: index + 1, at: 0, lines: [{ ...line, values, order: index + 1 }] };
  });
  const folder = createProject({ "store/latest/code.json": JSON.stringify({ sources: [], executions }) });
  const rows = ["▶ 1.000  ✗  n0 returns 2  (message 9, main.mjs:2)", ""];
  for (const { message, lines } of executions.filter(({ message }) => listed.includes(message))) {
    rows.push(`  n0 handles message ${message}`);
    for (const { line, values } of lines)
      rows.push(`    main.mjs:${line}  run();  // total = ${values[0]?.text}`);
  }
  return findFalseListings(rows.join("\n"), folder);
}

test("the check of listings requires the execution of the marked step", () => {
  expect(checkHandlers([1, 2])).toEqual(["The execution of the marked message 9 is not listed"]);
});

test("the check of listings requires the last write between a write and a read of another value", () => {
  expect(checkHandlers([1, 2, 3])).toEqual([]);
  expect(checkHandlers([1, 3])).toEqual(["Line 2 reads total = 2, but the last listed write left 1"]);
});

interface Access {
  readonly state: string;
  readonly first: string;
  readonly second: string;
  readonly read: string;
  readonly readFields?: object;
}

/** Messages 1 and 2 write the state, and message 3 reads it. Each of the notes is `name = value`. */
function checkAccess(
  { state, first, second, read, readFields }: Access,
  listed: readonly number[],
): string[] {
  const notes = [first, second, read];
  const executions = notes.map((note, index) => {
    const [name, text] = note.split(" = ");
    const fields = index < 2 ? { writes: [state] } : { reads: [state], ...readFields };
    const values = [{ name, text, ...(index < 2 && { before: "0" }) }];
    const line = { file: "main.mjs", line: index + 1, order: index + 1, messages: [], values, ...fields };
    return { node: "n0", message: index + 1, at: 0, lines: [line] };
  });
  const folder = createProject({ "store/latest/code.json": JSON.stringify({ sources: [], executions }) });
  const rows = listed.map(
    (id) => `  n0 handles message ${id}\n    main.mjs:${id}  run();  // ${notes[id - 1]}`,
  );
  return findFalseListings(rows.join("\n"), folder);
}

test.each<Access>([
  { state: ".commit", first: "r.commit = 1", second: "r.commit = 2", read: "r.commit = 2" },
  {
    state: "store",
    first: "store = {1 => 0}",
    second: "store = {1 => 1}",
    read: "found = 1",
    readFields: { assigns: ["found"] },
  },
  {
    state: ".topics",
    first: "topic = [3]",
    second: "topic = [3, 4]",
    read: "topic = [3, 4]",
    readFields: { assigns: ["topic"] },
  },
])("the check of listings requires the write between $first and $read", (access) => {
  expect(checkAccess(access, [1, 2, 3])).toEqual([]);
  expect(checkAccess(access, [1, 3])).toEqual([expect.stringContaining(`reads ${access.read}`)]);
});

test("the check of listings requires the last write before a read whose handler goes on to write", () => {
  const accesses = [STORE, STORE, LOAD, { ...STORE, line: 3 }];
  const lines = ["1", "2", "2", "3"].map((text, index) => ({
    ...accesses[index],
    values: [{ name: "total", text }],
    order: index + 1,
  }));
  const executions = [lines.slice(0, 1), lines.slice(1, 2), lines.slice(2)].map((own, index) => ({
    node: "n0",
    message: index + 1,
    at: 0,
    lines: own,
  }));
  const folder = createProject({ "store/latest/code.json": JSON.stringify({ sources: [], executions }) });
  const rows = [
    "  n0 handles message 1",
    "    main.mjs:1  run();  // total = 1",
    "  n0 handles message 3",
    "    main.mjs:2  run();  // total = 2",
    "    main.mjs:3  run();  // total = 3",
  ];
  expect(findFalseListings(rows.join("\n"), folder)).toEqual([
    "Line 2 reads total = 2, but the last listed write left 1",
  ]);
});
