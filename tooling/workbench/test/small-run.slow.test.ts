/** Without a proven cause, `challenges` and `test` shrink a failure, and show all of the small run. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseTestArguments } from "@gossip-glomers/engine";
import { afterAll, expect, test, vi } from "vitest";
import { resolveSubject } from "../src/program/resolve-subject.ts";
import { SHRINKING } from "../src/run/progress.ts";
import { runTest } from "../src/run/run-test.ts";
import { createBuiltInTest } from "../src/run/test.ts";
import { shrinkForReport } from "../src/shrink/shrink-for-report.ts";
import { Trials } from "../src/shrink/trials.ts";
import { createTempDirectory, fixture, glomers, glomersInChild, glomersInterruptedAt } from "./glomers.ts";

const PROGRAM = ["--module", fixture("newest-total.mjs"), "--seed", "1"];
const COUNTER = [
  "-w",
  "g-counter",
  "--node-count",
  "3",
  "--rate",
  "300",
  "--time-limit",
  "1",
  "--latency",
  "10",
  ...PROGRAM,
];

const directory = createTempDirectory();
afterAll(() => directory.remove());

const latest = (...path: readonly string[]): string => join(directory.path, "store", "latest", ...path);

test.each([[["challenges", "4", ...PROGRAM]], [["test", ...COUNTER]]])(
  "%j shows the two adds that conflict, and keeps the original run",
  async (args) => {
    const { code, out } = await glomers(directory.path, ...args);
    expect(code).toBe(1);
    expect(out).toMatch(/^The same failure in a simpler run on 2 nodes: /m);
    const deltas = [...out.matchAll(/ to add (\d+)/g)].map(([, delta]) => delta);
    expect(deltas).toHaveLength(2);
    expect(new Set([...deltas, "0"]).size).toBe(3);
    expect(out.match(/"state": stamp 1,/g)).toHaveLength(2);
    expect(out).not.toMatch(/^Again .*--at/m);

    const [, headline = "no headline"] = /^(?:✗ 4|INVALID) +(.*)$/m.exec(out) ?? [];
    expect((await glomers(directory.path, "check", "store/latest")).out).toContain(headline);
    // `check` has written the page anew.
    expect(readFileSync(latest("page.html"), "utf8")).toContain(
      "The same failure in a simpler run on 2 nodes",
    );
    expect((await glomers(directory.path, "check", "store/latest/shrunk")).out).toMatch(/^INVALID /);
  },
);

test.each([[["challenges", "4", ...PROGRAM]], [["test", ...COUNTER]]])(
  "Ctrl-C while %j shrinks is an interruption, and still explains and stores the original run",
  async (args) => {
    const { code, out } = await glomersInterruptedAt(SHRINKING, directory.path, ...args);
    expect(code).toBe(130);
    expect(out).toContain("but the adds sum to");
    expect(existsSync(latest("page.html"))).toBe(true);
    expect(out).not.toContain("Shrunk");
    expect(existsSync(latest("shrunk"))).toBe(false);
    expect((await glomers(directory.path, "check", "store/latest")).code).toBe(1);
  },
);

test("every row has its verdict before the first failure is shrunk", async () => {
  const { code, out } = await glomersInterruptedAt(
    SHRINKING,
    directory.path,
    "challenges",
    "4",
    "6a",
    ...PROGRAM,
  );
  expect(out).toMatch(/^✗ 4 .*\n✗ 6a /m);
  expect(code).toBe(130);
});

test("a log that hides a key's only message is shrunk to one send, under the same headline", async () => {
  const program = ["--module", fixture("skips-only-message.mjs"), "--seed", "1"];
  const args = ["-w", "kafka", "--node-count", "1", "--rate", "20", "--time-limit", "1", ...program];
  const { out } = await glomers(directory.path, "test", ...args);
  expect(out).toMatch(/^INVALID +No successful poll showed value/m);
  expect(out).toMatch(/^The same failure in a simpler run on 1 node:/m);
  expect(out).not.toContain("No poll ever");
  expect(out.match(/ to send \d+/g)).toHaveLength(1);
  expect(out).toMatch(/poll_ok.*\d+ more/);
});

test("a failure with a proven cause is not shrunk", async () => {
  const args = [
    "-w",
    "broadcast",
    "--module",
    fixture("send-once.mjs"),
    "--nemesis",
    "partition",
    "--seed",
    "1",
  ];
  const { code, out } = await glomers(directory.path, "test", ...args, "--nemesis-interval", "2");
  expect(code).toBe(1);
  expect(out).not.toContain("Shrunk");
  expect(existsSync(latest("shrunk"))).toBe(false);
});

test("an interruption, such as a save under --watch, ends the shrinking and stores nothing", async () => {
  const options = parseTestArguments(COUNTER);
  const subject = await resolveSubject(options.subject, directory.path);
  const found = await runTest(createBuiltInTest(subject, options, 1));
  const empty = createTempDirectory();
  const controller = new AbortController();
  const repeat = vi.spyOn(Trials.prototype, "repeat");
  const onStart = () => void setImmediate(() => controller.abort());
  expect(
    await shrinkForReport(found, empty.path, {
      signal: controller.signal,
      version: "0",
      onStart,
    }),
  ).toBeNull();
  expect(controller.signal.aborted).toBe(true);
  expect(repeat).toHaveBeenCalledOnce();
  expect(readdirSync(empty.path)).toEqual([]);
  empty.remove();
});

test("a candidate whose node hangs is abandoned when the time is up", async () => {
  const source = readFileSync(fixture("newest-total.mjs"), "utf8");
  writeFileSync(
    join(directory.path, "hangs.mjs"),
    source.replace("const reply =", "for (;;);\nconst reply ="),
  );
  const options = parseTestArguments(["-w", "g-counter", "--module", "hangs.mjs"]);
  const candidate = createBuiltInTest(await resolveSubject(options.subject, directory.path), options, 1);
  const trials = new Trials(() => true, candidate, { ms: 2000 });
  expect(await trials.tryCandidate(candidate)).toBeNull();
  expect(trials.hasRunOutOfTime).toBe(true);
});

test.each([
  ["is shrunk", ""],
  ["keeps its verdict and is shrunk, although a smaller cluster hangs", "while (node.peers.length < 2);"],
])("a server's failure %s", async (_, hang) => {
  writeFileSync(
    join(directory.path, "server.mjs"),
    `const define = (type) => ({ type, replyType: type + "_ok", checkRequest: null, checkReply: null });
     const add = define("add");
     export function server(node) {
       let total = 0;
       node.on(define("read"), () => ({ value: total }));
       node.on(add, ({ delta }, { src }) => {
         ${hang}
         total += delta;
         if (!node.peers.includes(src)) for (const peer of node.peers) node.send(peer, add, { delta: total });
       });
     }`,
  );
  const { code, out } = await glomersInChild(
    { GLOMERS_STEP_SECONDS: "2" },
    directory.path,
    ..."challenges 4 --module server.mjs --seed 1".split(" "),
  );
  expect(out).toMatch(/✗ incorrect behaviour in the smoke run.*but the adds sum to/s);
  expect([code, out.includes("in a simpler run")]).toEqual([1, true]);
});
