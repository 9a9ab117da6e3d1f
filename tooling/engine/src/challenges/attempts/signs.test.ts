import { type FindingKind, phrase, plainFinding } from "@gossip-glomers/diagnostics";
import type { Run, TraceEvent } from "@gossip-glomers/history";
import { describe, expect, it } from "vitest";
import { parseTestArguments } from "../../options/command-line.ts";
import type { RunOutcome } from "../../run/outcome.ts";
import { judgeRecording } from "../../run/run-and-judge.ts";
import { TraceBuilder } from "../trace-builder.fixture.ts";
import { addShortWaits } from "./signs.ts";

/** Returns a judged outcome that has only this trace, this error and one stall of this length. */
async function createOutcome(run: Run, kind: FindingKind, stallMs: number): Promise<RunOutcome> {
  const options = parseTestArguments(["-w", "echo", "--bin", "node"]);
  const events: TraceEvent[] = [];
  const outcome = await judgeRecording({ options, seed: 1 }, { events, crash: null, stopReason: null });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  const findings = [plainFinding(kind, "error", { headline: phrase("case-unexplained") })];
  const machineLoad = { seconds: 1, latestMs: stallMs, starvedSeconds: 0 };
  return { ...outcome, judged: { ...outcome.judged, run, findings, machineLoad } };
}

describe("for a process that is to confirm a pass", () => {
  it.each<[string, string, FindingKind, number, boolean]>([
    ["a short wait explains an exit after a call", "n1", "exited", 60, false],
    ["the waits of an idle machine do not", "n1", "exited", 20, true],
    ["no wait explains an exit of a node that calls nobody", "c1", "exited", 900, true],
    ["no wait explains a malformed line", "n1", "not-json", 900, true],
  ])("%s", async (_, dest, kind, stallMs, isProven) => {
    const trace = new TraceBuilder();
    trace.message(1, "n0", dest, { type: "ping" });
    const signs = addShortWaits(
      { hasFailed: true, isProven: true },
      await createOutcome(trace.run(), kind, stallMs),
    );
    expect([signs.isProven, signs.wait === undefined]).toEqual([isProven, isProven]);
  });
});
