/** Validates the options of `simulate`, and maps each seed to a run in the same way as `glomers sweep`. */

import {
  exampleNames,
  findWorkload,
  getDefaultClientsPerNode,
  isWorkload,
  parseRunOptions,
  type Subject,
  type Workload,
  workloadNames,
} from "@gossip-glomers/engine";
import { Swarm } from "@gossip-glomers/runner/sweep/swarm";
import { SWEEP_FAULTS, type SweepRange } from "@gossip-glomers/runner/sweep/sweep-range";
import { assertInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { LATENCY_DISTRIBUTIONS } from "@gossip-glomers/simulator";
import { splitQuotedCommand } from "@gossip-glomers/trace";
import { hideSecrets } from "@gossip-glomers/trace/store";
import type * as api from "./api.ts";

type Options = api.SimulateOptions<api.AnyWorkload>;

/**
 * Replaces the workload's path in the stored command. The test imports the workload itself, so we do not know
 * the real path.
 */
export const WORKLOAD_PLACEHOLDER = "./WORKLOAD";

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
  "signal",
];

/** The flags of `glomers test` that `simulate` cannot use, and what to do instead. */
const UNSUPPORTED_FLAGS: ReadonlyMap<string, string> = new Map([
  ["--seed", "To choose the seeds, pass a list, such as seeds: [9]."],
  ["--test-count", "To set the number of runs, pass a number, such as seeds: 50."],
  ["--store", "A failed run is stored in the temporary directory."],
  ["--watch", "Use your test runner's watch mode."],
]);

export interface Plan {
  readonly subject: Subject;
  readonly workload: Workload;
  readonly seeds: readonly number[];
  readonly swarm: Swarm;
}

/** @param file - the module's path, or null for a function */
export function planRuns(file: string | null, options: Options): Plan {
  validateOptions(options);
  const workload = resolveWorkload(options.workload);
  const range = toSweepRange(file, options);
  assertValidLoad(range);
  assertSupportedFlags(range);
  const swarm = new Swarm(range, workload);
  swarm.assertOptionsTakeEffect();
  // Every seed has the same subject, which includes the variables of `--env`.
  const { subject } = swarm.draw(0);
  if (file !== null && (subject.file !== file || subject.build !== undefined)) {
    throw new TypeError("options cannot contain --module or --build. Pass the module as the first argument.");
  }
  return { subject, workload, seeds: listSeeds(options), swarm };
}

function assertSupportedFlags({ testArguments }: SweepRange): void {
  for (const [flag, advice] of UNSUPPORTED_FLAGS) {
    const isGiven = testArguments.some((word) => word === flag || word.startsWith(`${flag}=`));
    if (isGiven) throw new TypeError(`options cannot contain ${flag}. ${advice}`);
  }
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
  if (options.signal !== undefined && typeof Object(options.signal).throwIfAborted !== "function")
    throw new TypeError("signal must be an AbortSignal.");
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

function listSeeds({ seeds = 20 }: Options): readonly number[] {
  return typeof seeds === "number" ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
}

function toSweepRange(file: string | null, options: Options): SweepRange {
  const { workload, nodes = [1, 2, 3, 5], faults = [], latency = [0, 10, 100] } = options;
  const { rate = 20, timeLimit = 10 } = options;
  const clients = `${getDefaultClientsPerNode(typeof workload === "string" ? workload : workload.name)}n`;
  // `hideSecrets` moves credentials into environment variables. Prefix their names, or the nodes of the
  // caller's later tests would inherit them under their original names.
  const words = hideSecrets(splitQuotedCommand(options.options ?? ""), process.env, "TYPED_");
  // Only a module takes arguments.
  const end = file !== null && words.includes("--") ? words.indexOf("--") : words.length;
  const flags = words.slice(0, end);
  return {
    workload: typeof workload === "string" ? workload : WORKLOAD_PLACEHOLDER,
    subject: { kind: "module", file: file ?? "FILE", args: words.slice(end + 1) },
    nodeCounts: toList(nodes),
    hasNamedNodes: flags.some((flag) => /^(-n|--nodes?)(=|$)/.test(flag)),
    faults,
    latenciesMs: toList(latency),
    // A single latency applies to every message, as in `glomers test`.
    distributions: typeof latency === "number" ? ["constant"] : LATENCY_DISTRIBUTIONS,
    rates: [rate],
    timeLimitSeconds: timeLimit,
    maxLoss: 0.2,
    testArguments: [
      // A script should run as written, without randomly drawn extra clients.
      ...(options.script === undefined ? [] : ["--concurrency", clients]),
      ...toScriptLines(options.script).flatMap((line) => ["--at", line]),
      ...flags,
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
