import type { AnomalyKind } from "@gossip-glomers/checkers";
import { judgeSimulation } from "@gossip-glomers/engine";
import { parseTestArguments } from "@gossip-glomers/engine/data";
import type { TraceEvent } from "@gossip-glomers/trace";
import { PARTS, type Part } from "../challenges.ts";
import type { Evidence } from "../evidence.ts";
import { planRuns, type RunName } from "../plan.ts";
import { getFirstConditions } from "./attempt.ts";
import type { ExaminedAttempt } from "./facts.ts";

export interface Failure {
  readonly run?: RunName;
  readonly events?: readonly TraceEvent[];
  readonly anomaly?: AnomalyKind;
  readonly evidence?: Partial<Evidence>;
  /** The longest time for which the machine has stalled. */
  readonly stallMs?: number;
}

/** Returns a failed attempt at a run of 3c, in real time. */
export async function createFailure(failure: Failure): Promise<[Part, ExaminedAttempt]> {
  const { run = "smoke", events = [], anomaly = "exit", evidence, stallMs = 0 } = failure;
  const part = PARTS.find(({ id }) => id === "3c");
  const planned = part && planRuns(part, { hasProcessRun: true }).find(({ name }) => name === run);
  const options = parseTestArguments(["-w", "echo", "--bin", "node", "--node-count", "2"]);
  const empty = await judgeSimulation({ options, seed: 1 }, { events: [], stopReason: null });
  if (part === undefined || planned === undefined || empty.kind === "crashed")
    throw new Error(`3c has no ${run} run`);

  const listAnomalies = () => [{ kind: anomaly, check: null }];
  const machineLoad = { seconds: 1, latestMs: stallMs, starvedSeconds: 0 };
  const outcome = { ...empty, events, judged: { ...empty.judged, listAnomalies, machineLoad } };
  return [
    part,
    {
      planned,
      conditions: getFirstConditions("real"),
      evidence: { run, status: "invalid", problem: "invalid", metrics: [], machineLoad, ...evidence },
      run: { outcome, options, seed: 1, machineLoad },
    },
  ];
}
