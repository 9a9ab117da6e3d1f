/**
 * `simulate`: a sweep that users call from their own tests, with the server as a function. Seeds are mapped
 * to runs in the same way as in `glomers sweep`.
 */

import "../abort-signal-any.ts";
import { inspect } from "node:util";
import {
  exampleNames,
  findWorkload,
  getDefaultClientsPerNode,
  isWorkload,
  parseRunOptions,
  type Workload,
  workloadNames,
} from "@gossip-glomers/engine";
import { isRpcError } from "@gossip-glomers/protocol";
import { escapeControls, escapeWorkflowCommands } from "@gossip-glomers/report/terminal";
import { LATENCY_DISTRIBUTIONS } from "@gossip-glomers/simulator";
import { redirectBuiltins } from "@gossip-glomers/simulator/node";
import { failureCause } from "../run/cause.ts";
import { createEventLogger } from "../run/event-logger.ts";
import { type CompletedRun, runForVerdict, withSourceLines } from "../run/run-test.ts";
import { SWEEP_FAULTS, Swarm, type SweepRange } from "../sweep/swarm.ts";
import { assertInvariants, loadInvariants } from "../workload/load-invariants.ts";
import type * as api from "./api.ts";
import { appendSeed, createSimulationError } from "./failure.ts";
import { toSimulatedRun } from "./simulated-run.ts";

type Options = api.SimulateOptions<api.AnyWorkload>;

/**
 * Stands in for the workload's path in the stored command. The test imports the workload itself, so we do not
 * know the real path.
 */
const WORKLOAD_PLACEHOLDER = "./WORKLOAD";

const OPTION_NAMES: readonly (keyof Options)[] = [
  "workload",
  "nodes",
  "faults",
  "script",
  "seeds",
  "latency",
  "rate",
  "timeLimit",
  "invariants",
  "options",
];

// This must happen on import, before the test loads the server and its packages.
redirectBuiltins();

export const simulate: typeof api.simulate = async (server, options, also) => {
  validateOptions(options);
  const range = toSweepRange(options);
  const workload = resolveWorkload(options.workload);
  assertValidLoad(range);
  const swarm = new Swarm(range, workload);
  const sourceRoot = { folder: process.cwd(), directory: process.cwd() };
  const uncaughtErrors: unknown[] = [];
  function onUncaughtError(_node: string, error: unknown): void {
    if (uncaughtErrors.length === 0 && !isFailedRpc(error)) uncaughtErrors.push(error);
  }
  const subject = { kind: "function", server, sourceRoot, onUncaughtError } as const;
  let hasValidRun = false;
  let firstInconclusive: CompletedRun | null = null;
  for (const seed of listSeeds(options)) {
    const run = swarm.draw(seed);
    const invariants = options.invariants ?? (await loadInvariants(run.invariantsFile, process.cwd()));
    const test = { subject, workload, invariants, options: run, seed };
    const result = await runForVerdict(test, { trace: createEventLogger(run, writeToStderr) });
    const { outcome } = result;
    if (outcome.kind === "crashed" || failureCause(outcome) !== null)
      throw await explainRun(result, uncaughtErrors[0]);
    if (uncaughtErrors.length > 0) throw appendSeed(toError(uncaughtErrors[0]), result);
    if (outcome.judged.valid === true) hasValidRun = true;
    else firstInconclusive ??= result;
    try {
      await also?.(toSimulatedRun(seed, outcome.judged.run, outcome.results));
    } catch (error) {
      throw appendSeed(error, result);
    }
  }
  // Fail if no run was valid, because then the test has checked nothing. Otherwise, tolerate runs that were
  // inconclusive, or unavailable because of faults.
  if (firstInconclusive !== null && !hasValidRun) throw await explainRun(firstInconclusive);
};

/** @param uncaughtError - may be the cause of the failure */
async function explainRun(run: CompletedRun, uncaughtError?: unknown): Promise<Error> {
  const error = createSimulationError(await withSourceLines(run, {}));
  if (uncaughtError !== undefined) error.cause = uncaughtError;
  return error;
}

/**
 * Timeouts, error replies and aborts happen in correct clusters too, so an uncaught one does not fail the
 * test.
 */
function isFailedRpc(error: unknown): boolean {
  return isRpcError(error) || Object(error).name === "AbortError";
}

/** Wraps a thrown value in an `Error` if necessary, so that the seed can be appended to its message. */
function toError(thrown: unknown): Error {
  return thrown instanceof Error
    ? thrown
    : new Error(`A node did not catch ${inspect(thrown)}`, { cause: thrown });
}

/**
 * Validates at run time, because most test runners do not check types. A misspelled fault would never be
 * injected, and the test would pass.
 */
function validateOptions(options: Options): void {
  const assertKnown = (noun: string, names: readonly string[], known: readonly string[]): void => {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) throw new TypeError(`Unknown ${noun} "${unknown}". Use ${known.join(", ")}.`);
  };
  assertKnown("option", Object.keys(options), OPTION_NAMES);
  assertKnown("fault", options.faults ?? [], SWEEP_FAULTS);
  if (options.invariants !== undefined) assertInvariants(options.invariants, "invariants");
  if (listSeeds(options).length === 0) throw new TypeError("seeds must be at least 1.");
}

/**
 * Ensures that the user can reproduce a failure with `glomers test`.
 *
 * @throws {OptionError} if that command would reject a rate or a latency
 */
function assertValidLoad({ rates, latenciesMs }: SweepRange): void {
  for (const rate of rates) parseRunOptions(["--rate", String(rate)]);
  for (const latencyMs of latenciesMs) parseRunOptions(["--latency", String(latencyMs)]);
}

function resolveWorkload(workload: unknown): Workload {
  if (isWorkload(workload)) return workload;
  const named = typeof workload === "string" ? findWorkload(workload) : null;
  if (named !== null) return named;
  const names = [...workloadNames, ...exampleNames].join(", ");
  throw new TypeError(`workload must be one of ${names}, or the result of defineWorkload.`);
}

/** Receives the output of `--log-stderr` and similar options. Stdout belongs to the test runner. */
const writeToStderr = (line: string): void => {
  process.stderr.write(`${escapeWorkflowCommands(escapeControls(line))}\n`);
};

function listSeeds({ seeds = 20 }: Options): readonly number[] {
  return typeof seeds === "number" ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
}

function toSweepRange(options: Options): SweepRange {
  const { workload, nodes = [1, 2, 3, 5], faults = [], latency = [0, 10, 100] } = options;
  const { rate = 20, timeLimit = 10 } = options;
  const clients = `${getDefaultClientsPerNode(typeof workload === "string" ? workload : workload.name)}n`;
  return {
    workload: typeof workload === "string" ? workload : WORKLOAD_PLACEHOLDER,
    subject: { kind: "module", file: "FILE", args: [] },
    nodeCounts: toList(nodes),
    faults: faults,
    latenciesMs: toList(latency),
    // A single latency applies to every message, as in `glomers test`.
    distributions: typeof latency === "number" ? ["constant"] : LATENCY_DISTRIBUTIONS,
    rates: [rate],
    timeLimitSeconds: timeLimit,
    recoverySeconds: 10,
    maxLoss: 0.2,
    testArguments: [
      // A script should run as written, without randomly drawn extra clients.
      ...(options.script === undefined ? [] : ["--concurrency", clients]),
      ...toScriptLines(options.script).flatMap((line) => ["--at", line]),
      ...(options.options ?? "").split(/\s+/).filter((word) => word !== ""),
    ],
  };
}

function toList(value: number | readonly number[]): readonly number[] {
  return typeof value === "number" ? [value] : value;
}

function toScriptLines(script: string | readonly string[] = []): readonly string[] {
  const lines = typeof script === "string" ? script.split("\n") : script;
  return lines.map((line) => line.trim()).filter((line) => line !== "");
}
