/** Builds `TestOptions` from a command line: parses each option, then resolves those that interact. */
import { unknownModels } from "@gossip-glomers/checkers";
import type { Script } from "@gossip-glomers/simulator";
import { parseScript } from "../script/notation.ts";
import {
  isMaelstromWorkload,
  isTransactional,
  isWorkloadFile,
  selectWorkload,
} from "../workloads/registry.ts";
import type { Workload } from "../workloads/workload.ts";
import { noteOtherWorkloadsOptions, noteUnusedOptions } from "./ineffective-options.ts";
import { getLongFlag, OptionError, type OptionReader, readTable, type ValuesOf } from "./option.ts";
import type { Subject, TestOptions } from "./resolved-options.ts";
import {
  callOptions,
  clusterOptions,
  computeDefaultHopMs,
  ignoredOptions,
  type ReadFile,
  runOptions,
} from "./test-options.ts";
import { assertPossibleInRealTime } from "./virtual-time-features.ts";

/** Jepsen's and Maelstrom's default (MAELSTROM.md 1.1). */
const DEFAULT_NODES = ["n1", "n2", "n3", "n4", "n5"];

/**
 * @param nodeArgs - the arguments after `--`
 * @param loadedWorkload - the workload that `-w` names; required if that is a file
 * @throws {OptionError} for the first invalid option
 */
export function readTestOptions(
  reader: OptionReader,
  nodeArgs: readonly string[],
  readFile: ReadFile,
  loadedWorkload?: Workload,
): TestOptions {
  const cluster = readTable(clusterOptions, reader, { readFile });
  const workload = selectWorkload(cluster.workload, loadedWorkload);
  const nodes = resolveNodes(cluster);

  // The remaining options are validated against these.
  const timeLimitSeconds = runOptions.timeLimitSeconds.read(reader, {});
  const context = { workload, nodes, timeLimitSeconds, readFile };
  const run = readTable(runOptions, reader, context);
  const { scriptFile, ...call } = readTable(callOptions, reader, context);

  const scriptLines = [...(scriptFile ?? []), ...run.script.flat()];
  const script = scriptLines.length === 0 ? null : parseScript(scriptLines, context);
  const concurrency = needsDefaultOfTwoClients(reader, workload.name) ? 2 * nodes.length : run.concurrency;
  const faults = new Set([...(run.nemesis ?? []), ...(run.faults ?? [])]);
  const options = {
    ...run,
    ...call,
    subject: toSubject(cluster, nodeArgs),
    workload: workload.name,
    workloadFile: isWorkloadFile(cluster.workload) ? cluster.workload : null,
    nodes,
    concurrency: Math.max(concurrency, countScriptedClients(script)),
    nemesis: faults.has("partition") ? ["partition" as const] : [],
    faults: [...faults].filter((kind) => kind !== "partition"),
    slowMs: run.slowMs ?? new Map(),
    script,
    finalPhase: run.finalPhase ?? hasFinalPhaseByDefault({ ...run, script }),
    isRecoveryGiven: reader.spelling("--recovery") !== null,
    isLatencyFixed: reader.spelling("--latency") !== null || scriptFile !== null || hasOperations(script),
  };
  if (options.subject.kind === "bin") assertPossibleInRealTime(options);
  const isGiven = (flag: string): boolean => reader.spelling(flag) !== null;
  const notes = [
    ...collectNotes(reader, options),
    ...noteOtherWorkloadsOptions(options, isGiven),
    ...noteUnusedOptions({ ...options, notes: [] }, isGiven),
  ];
  return { ...options, notes };
}

/**
 * Whether the script lists client operations. Such a script reproduces an exact schedule, so the run's
 * latency must stay fixed.
 */
export function hasOperations(script: Script | null): boolean {
  return script !== null && script.operations.length > 0;
}

/**
 * Fills in the default `--latency` for virtual time. Handlers take no time there, so without latency they
 * would never overlap.
 */
export function withDefaultLatency(options: TestOptions): TestOptions {
  if (options.isLatencyFixed) return options;
  const latencyMs = computeDefaultHopMs(options.rate);
  return { ...options, latencyMs, latencyDistribution: "constant", isLatencyFixed: true };
}

/** Reads `--bin` and `--module`, exactly one of which must be given. */
export function readSubject(reader: OptionReader, nodeArgs: readonly string[]): Subject {
  const { bin, module, build, env } = clusterOptions;
  return toSubject(readTable({ bin, module, build, env }, reader, {}), nodeArgs);
}

function toSubject(
  { bin, module, build, env }: Pick<ValuesOf<typeof clusterOptions>, "bin" | "module" | "build" | "env">,
  args: readonly string[],
): Subject {
  if (bin !== null && module !== null) {
    throw new OptionError(
      "Expected --bin or --module, not both: a program runs in real time, a module in virtual time",
    );
  }
  const common = {
    args,
    ...(build !== null && { build }),
    ...(env.length > 0 && { env: Object.fromEntries(env) }),
  };
  if (bin !== null) return { kind: "bin", file: bin, ...common };
  if (module === null) {
    throw new OptionError("Expected a --bin PATH_TO_BINARY to test (or a --module to test in virtual time)");
  }
  return { kind: "module", file: module, ...common };
}

function resolveNodes(cluster: ValuesOf<typeof clusterOptions>): readonly string[] {
  if (cluster.nodeCount !== null) return Array.from({ length: cluster.nodeCount }, (_, index) => `n${index}`);
  const names = new Set<string>();
  for (const name of [...(cluster.nodesFile ?? []), ...(cluster.nodes ?? []), ...cluster.node]) {
    if (names.has(name)) {
      throw new OptionError(`Expected each node to be named once, but ${name} is named twice`);
    }
    names.add(name);
  }
  return names.size > 0 ? [...names] : DEFAULT_NODES;
}

/**
 * Returns 2 for lin-kv, which cannot run with Maelstrom's default of 1n (MAELSTROM.md 10.6). Workloads that
 * Maelstrom lacks also get 2, so that even a single node sees contention.
 */
export function getDefaultClientsPerNode(workload: string): 1 | 2 {
  return workload === "lin-kv" || !isMaelstromWorkload(workload) ? 2 : 1;
}

function needsDefaultOfTwoClients(reader: OptionReader, workload: string): boolean {
  return getDefaultClientsPerNode(workload) === 2 && reader.spelling("--concurrency") === null;
}

/** `--rate 0` asks for a run without requests, as Maelstrom's tutorial does to watch an election. */
export function hasFinalPhaseByDefault({
  maelstromCompat,
  rate,
  script,
}: Pick<TestOptions, "maelstromCompat" | "rate" | "script">): boolean {
  return !maelstromCompat && (rate > 0 || hasOperations(script));
}

/**
 * Whether the run's command sets `--recovery`. If so, a run in virtual time never ends the recovery early.
 */
export function hasFixedRecovery({ isRecoveryGiven, recoverySeconds }: TestOptions): boolean {
  return isRecoveryGiven || String(recoverySeconds) !== runOptions.recoverySeconds.fallback;
}

/** Counts the client threads, including those that the final phase adds so that every node has one. */
export function countClients({ concurrency, nodes, finalPhase }: TestOptions): number {
  return finalPhase ? Math.max(concurrency, nodes.length) : concurrency;
}

export function countScriptedClients(script: Script | null): number {
  return (script?.operations ?? []).reduce((count, { thread }) => Math.max(count, thread + 1), 0);
}

function collectNotes(reader: OptionReader, options: Omit<TestOptions, "notes">): readonly string[] {
  const { workload, nodes } = options;
  const notes: string[] = [];
  for (const { flags } of ignoredOptions) {
    const flag = reader.spelling(getLongFlag(flags));
    if (flag !== null) notes.push(`${flag} is ignored; glomers accepts it for compatibility with Maelstrom`);
  }
  if (reader.spelling("--workload") === null) {
    notes.push("no -w given, so the workload is lin-kv, as in Maelstrom");
  }
  // Warn now, because Maelstrom accepts any model name and reports an unknown one only after the whole run.
  const misspelledModels = isTransactional(workload) ? unknownModels(options.consistencyModels) : [];
  for (const model of misspelledModels) {
    notes.push(
      `${model} is not a known consistency model, so the verdict will be unknown, as in Maelstrom; ` +
        "known models are read-uncommitted, read-committed, read-atomic, snapshot-isolation, serializable, " +
        "strict-serializable and many more",
    );
  }
  // The user may have meant `--nodes 5` as a count, but it creates one node named "5".
  const [firstNode = ""] = nodes;
  if (nodes.length === 1 && /^\d+$/.test(firstNode)) {
    notes.push(
      `there is a single node, named ${firstNode}; for ${firstNode} nodes, use --node-count ${firstNode}`,
    );
  }
  return notes;
}
