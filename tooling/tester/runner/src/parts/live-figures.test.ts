import { PARTS, type Part, planRuns } from "@gossip-glomers/challenges";
import { parseTestArguments } from "@gossip-glomers/engine";
import { seconds } from "@gossip-glomers/simulator";
import type { Datum, Operation, TraceSink } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { type FigureWatch, LiveFigures } from "./live-figures.ts";

function findPart(id: string): Part {
  const part = PARTS.find((candidate) => candidate.id === id);
  if (part === undefined) throw new Error(`there is no part ${id}`);
  return part;
}

function watch(figures: LiveFigures, name: string): FigureWatch {
  const planned = planRuns(findPart("3e")).find((run) => run.name === name);
  const watched =
    planned && figures.watch(planned, parseTestArguments([...planned.args, "--module", "a.js"]));
  if (!watched) throw new Error(`the run ${name} is not watched`);
  return watched;
}

function writeOperation(
  sink: TraceSink,
  at: number,
  f: string,
  value: Datum,
  extra: Partial<Operation> = {},
): void {
  const op = { index: 0, time: seconds(at), process: 0, f, value, ...extra };
  for (const type of ["invoke", "ok"] as const) sink.write({ kind: "op", at: op.time, op: { ...op, type } });
}

function writeGossip(sink: TraceSink, at: number, count: number): void {
  for (let id = 0; id < count; id += 1)
    sink.write({ kind: "send", at: seconds(at), id, src: "n0", dest: "n1", body: {} });
}

/** Writes 100 operations and 500 messages. The last read that misses a value comes 250 ms after it. */
function writeOfficialTest(sink: TraceSink): void {
  const values: number[] = [];
  for (let value = 0; value < 50; value += 1) {
    writeOperation(sink, value / 4, "read", values.slice(0, -1));
    writeOperation(sink, value / 4, "broadcast", value);
    values.push(value);
  }
  writeGossip(sink, 10, 500);
}

test("shows the figures beside their limits, and says that an unmeasured recovery will raise the count", () => {
  const official = watch(new LiveFigures(findPart("3e")), "official");
  writeOfficialTest(official);
  expect(official.describe(seconds(10))).toEqual([
    "Official test so far: messages per operation 5 (limit 20)",
    "Gossip after the clients stop counts too, so that figure will rise.",
    "Latency: median 250 ms (limit 1000), max 250 ms (limit 2000)",
  ]);
});

test("adds the idle traffic of a smoke test that ends after the official test has started", () => {
  const figures = new LiveFigures(findPart("3e"));
  const official = watch(figures, "official");
  const smoke = watch(figures, "smoke");
  writeOfficialTest(official);
  writeOperation(smoke, 1, "broadcast", 1);
  // The first burst spreads the value. The rest is idle traffic, at 40 messages per second.
  writeGossip(smoke, 1.5, 1000);
  for (let second = 5; second < 11; second += 1) writeGossip(smoke, second, 40);
  writeOperation(smoke, 11, "read", [1], { final: true });

  // The 10 s of recovery add 400 messages to the test's 200 operations.
  expect(official.describe(seconds(10))).toEqual([
    expect.stringContaining(" 7 (limit 20)"),
    expect.stringContaining("Latency"),
  ]);
  writeGossip(official, 25, 200);
  expect(official.describe(seconds(25))[0]).toContain(" 9 (limit 20)");
});

test("a part without latency limits has no figures", () => {
  const part = findPart("3c");
  const options = parseTestArguments(["-w", "broadcast", "--module", "a.js"]);
  expect(planRuns(part).filter((run) => new LiveFigures(part).watch(run, options) !== null)).toEqual([]);
});

test("shows no latency while no read has succeeded", () => {
  const official = watch(new LiveFigures(findPart("3e")), "official");
  for (let value = 0; value < 100; value += 1) writeOperation(official, value / 10, "broadcast", value);
  expect(official.describe(seconds(10)).join("\n")).not.toContain("Latency");
});
