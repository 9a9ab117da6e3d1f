/**
 * `simulate`, for tests of one's own: a sweep of a server that is at hand. Each seed is the run that `glomers sweep` would
 * make of it.
 */
import { parseTestArguments } from "@gossip-glomers/engine";
import { LATENCY_DISTRIBUTIONS } from "@gossip-glomers/simulator";
import { type RunResult, runCase } from "../run/run-case.ts";
import { shownEvents } from "../run/shown-events.ts";
import { causeOf } from "../sweep/cause.ts";
import { drawRun, HARMS, type Range } from "../sweep/swarm.ts";
import type * as api from "./api.ts";
import { failureOf, withSeed } from "./failure.ts";
import { simulatedRun } from "./simulated-run.ts";

const NAMES: readonly (keyof api.SimulateOptions)[] = [
  "workload",
  "nodes",
  "faults",
  "script",
  "seeds",
  "latency",
  "rate",
  "timeLimit",
  "options",
];

export const simulate: typeof api.simulate = async (server, options, also) => {
  refuseTypos(options);
  const range = rangeOf(options);
  const subject = { kind: "module", server } as const;
  let hasShown = false;
  let undecided: RunResult | null = null;
  for (const seed of seedsOf(options)) {
    const run = parseTestArguments(drawRun(range, seed));
    const ran = await runCase({ options: run, seed }, { subject, trace: shownEvents(run, toStderr) });
    const { ending } = ran;
    if (ending.kind === "crashed" || causeOf(ending) !== null) throw failureOf(ran);
    if (ending.judged.valid === true) hasShown = true;
    else undecided ??= ran;
    try {
      await also?.(simulatedRun(seed, ending.judged.run, ending.results));
    } catch (error) {
      throw withSeed(error, ran);
    }
  }
  // One run may show too little to be judged, or faults may keep every client waiting, but a test in which all runs do would never fail.
  if (undecided !== null && !hasShown) throw failureOf(undecided);
};

/** Most test runners don't check types. A misspelled fault would be one that no run has, and the test would pass. */
function refuseTypos(options: api.SimulateOptions): void {
  const refuse = (what: string, names: readonly string[], known: readonly string[]): void => {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) throw new TypeError(`Unknown ${what} "${unknown}". Use ${known.join(", ")}.`);
  };
  refuse("option", Object.keys(options), NAMES);
  refuse("fault", options.faults ?? [], HARMS);
  if (seedsOf(options).length === 0) throw new TypeError("seeds must be at least 1.");
}

/** What `--log-stderr` and its like show; stdout belongs to the test runner. */
const toStderr = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

function seedsOf({ seeds = 20 }: api.SimulateOptions): readonly number[] {
  return typeof seeds === "number" ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
}

function rangeOf(options: api.SimulateOptions): Range {
  const { workload, nodes = [1, 2, 3, 5], faults = [], latency = [0, 10, 100] } = options;
  const { rate = 20, timeLimit = 10 } = options;
  return {
    workload,
    subject: { kind: "module", file: "FILE" },
    nodeCounts: listOf(nodes),
    harms: faults,
    latenciesMs: listOf(latency),
    // One latency that was asked for is that of every message, as in `glomers test`.
    distributions: typeof latency === "number" ? ["constant"] : LATENCY_DISTRIBUTIONS,
    rates: [rate],
    timeLimitSeconds: timeLimit,
    recoverySeconds: 10,
    maxLoss: 0.2,
    common: [
      // Who says what happens means that, and no more clients than it takes.
      ...(options.script === undefined ? [] : ["--concurrency", "1n"]),
      ...linesOf(options.script).flatMap((line) => ["--at", line]),
      ...(options.options ?? "").split(/\s+/).filter((word) => word !== ""),
    ],
  };
}

function listOf(value: number | readonly number[]): readonly number[] {
  return typeof value === "number" ? [value] : value;
}

function linesOf(script: string | readonly string[] = []): readonly string[] {
  const lines = typeof script === "string" ? script.split("\n") : script;
  return lines.map((line) => line.trim()).filter((line) => line !== "");
}
