import type { AnomalyKind } from "@gossip-glomers/checkers";
import type { TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { createFailure, type Failure } from "./examined-attempt.fixture.ts";
import { type Overlap, type RealTimeContext, readRealTimeFacts } from "./real-time-facts.ts";

async function read(failure: Failure, facts: RealTimeContext) {
  return readRealTimeFacts(...(await createFailure(failure)), facts);
}

function sendTo(dest: string): TraceEvent[] {
  return [{ kind: "send", at: 0, id: 0, src: "n0", dest, body: { type: "ping" } }];
}

it.each<[string, boolean, RealTimeContext, boolean]>([
  ["it explains nothing if the run was alone", false, { overlap: "none" }, false],
  ["it may explain a failure", false, { overlap: "own runs" }, true],
  ["it cannot silence a node", true, { overlap: "other parts" }, false],
  ["unless through a file", true, { overlap: "own runs", hasUsedFile: true }, true],
])("a neighbouring cluster: %s", async (_, hasFallenSilent, facts, hasOverlapped) => {
  expect(await read({ evidence: { hasFallenSilent } }, facts)).toMatchObject({ real: { hasOverlapped } });
});

describe("a crash in the process run", () => {
  const crash = { run: "process", evidence: { isProven: true } } as const;

  it.each<[string, string, AnomalyKind, number, boolean]>([
    ["may be due to a short wait, after a call", "n1", "exit", 60, false],
    ["is not due to the waits of an idle machine", "n1", "exit", 20, true],
    ["is due to no wait if the node calls nobody", "c1", "exit", 900, true],
    ["is due to no wait if a line is malformed", "n1", "bad-output", 900, true],
  ])("%s", async (_, dest, anomaly, stallMs, isProven) => {
    const facts = await read({ ...crash, events: sendTo(dest), anomaly, stallMs }, { overlap: "none" });
    expect([facts.isProven, facts.wait === undefined]).toEqual([isProven, isProven]);
  });

  it.each([
    ["is due to no wait for a peer under a partition", "n1", true],
    ["may still be due to a wait for a service there", "seq-kv", false],
  ])("%s", async (_, dest, isProven) => {
    const op = {
      type: "info",
      process: "nemesis",
      f: "start-partition",
      value: null,
      index: 0,
      time: 0,
    } as const;
    const events: TraceEvent[] = [{ kind: "op", at: 0, op }, ...sendTo(dest)];
    expect(await read({ ...crash, events, stallMs: 60 }, { overlap: "none" })).toMatchObject({ isProven });
  });

  it.each<[string, string, Overlap, boolean]>([
    ["must recur alone if virtual time can have delayed a call", "n1", "own runs", true],
    ["need not if the node calls nobody", "c1", "own runs", false],
    ["must recur alone if another part can have held a port", "c1", "other parts", true],
  ])("%s", async (_, dest, overlap, hasOverlapped) => {
    expect(await read({ ...crash, events: sendTo(dest) }, { overlap })).toMatchObject({
      real: { hasOverlapped },
    });
  });
});

it("a suspended run is repeated even if it seems to pass, and is blamed on nothing else", async () => {
  for (const problem of [null, "validity unknown"] as const) {
    const facts = await read({ evidence: { problem }, stallMs: 40_000 }, { overlap: "none" });
    expect(facts).toMatchObject({ hasFailed: true, wait: "the run was suspended for 40 s" });
  }
});

it("a wait does not excuse a crash in any other run", async () => {
  const crash = { evidence: { isProven: true }, events: sendTo("n1"), stallMs: 900 };
  expect(await read(crash, { overlap: "none" })).toMatchObject({ isProven: true, wait: undefined });
});
