import { createCrashedOutcome } from "@gossip-glomers/engine";
import { parseTestArguments } from "@gossip-glomers/engine/data";
import type { TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { PARTS } from "../challenges.ts";
import { readTraceFacts } from "./facts.ts";

describe("how far a run has got", () => {
  /** n0 gets two requests before 1.5 s and one after, and n1 gets two. The main phase lasts 2 s. */
  function readCounts(exitSeconds: number) {
    const op = { type: "invoke", process: 0, f: "echo", value: null, index: 0, time: 0 } as const;
    const sends = ["n0", "n1", "n0", "n1", "n0"].map(
      (dest, id): TraceEvent => ({
        kind: "send",
        at: id * 0.4e9,
        id,
        src: "c1",
        dest,
        body: { type: "echo" },
      }),
    );
    const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] } as const;
    const events: TraceEvent[] = [
      { kind: "op", at: 0, op },
      ...sends,
      { kind: "fault", at: exitSeconds * 1e9, node: "n0", fault },
    ];
    const [part] = PARTS;
    if (part === undefined) throw new Error("no challenge");
    const { requests, failedAfter } = readTraceFacts(
      part,
      { run: "smoke", status: "crashed", problem: "crash", metrics: [] },
      {
        outcome: createCrashedOutcome(events, ""),
        options: parseTestArguments(["-w", "echo", "--bin", "node", "--time-limit", "2"]),
      },
    );
    return { requests, failedAfter };
  }

  it("is the number of requests to its busiest node", () => {
    expect(readCounts(1.5)).toEqual({ requests: 3, failedAfter: 2 });
  });

  it("does not matter for a crash after the main phase, which every pass reaches", () => {
    expect(readCounts(2.5).failedAfter).toBeUndefined();
  });
});
