/** Serializes `TestOptions`: as the arguments of a command, and as the header of a trace. */
import type { TraceHeader } from "@gossip-glomers/trace";
import { formatScript } from "../script/notation.ts";
import { isMaelstromWorkload } from "../workloads/registry.ts";
import { getLongFlag, negateFlag, type OptionEntry } from "./option.ts";
import { hasFinalPhaseByDefault, hasOperations } from "./read-options.ts";
import type { Subject, TestOptions } from "./resolved-options.ts";
import { runOptions } from "./test-options.ts";

/** Returns the arguments of `glomers test` that parse to these options. Omits the seed and all defaults. */
export function toTestArguments(options: TestOptions): readonly string[] {
  const { subject, workload, workloadFile } = options;
  return ["-w", workloadFile ?? workload, ...toSubjectArguments(subject), ...toRunArguments(options)];
}

/** Returns the arguments that follow the workload and the program. */
export function toRunArguments(options: TestOptions): readonly string[] {
  const { nodes, script } = options;
  const argv: string[] = [];

  const hasGeneratedNames = nodes.every((node, index) => node === `n${index}`);
  if (hasGeneratedNames) argv.push("--node-count", String(nodes.length));
  else argv.push("--nodes", nodes.join(","));

  for (const { name, flags, fallback, value } of listRunOptions(options)) {
    if (name === "script") continue;
    if (name === "finalPhase") {
      const isDefault = options.finalPhase === hasFinalPhaseByDefault(options);
      if (!isDefault) argv.push(options.finalPhase ? flags : negateFlag(flags));
      continue;
    }
    if (name === "jitter" && value === false) argv.push(negateFlag(flags));
    const text = name === "concurrency" ? formatConcurrency(options) : formatValue(value);
    const isDefault = text === fallback && isFallbackCertain(name, options);
    if (text === null || isDefault) continue;
    if (typeof value === "boolean") argv.push(flags);
    else argv.push(getLongFlag(flags), text);
  }

  if (script !== null) {
    for (const line of formatScript(script, nodes)) argv.push("--at", line);
  }
  return argv;
}

/** Returns the options that select the program under test. Omits the arguments passed to that program. */
export function toSubjectArguments({
  kind,
  file,
  build,
  env = {},
}: Omit<Subject, "args">): readonly string[] {
  const words = [`--${kind}`, file];
  if (build !== undefined) words.push("--build", build);
  for (const [name, value] of Object.entries(env)) words.push("--env", `${name}=${value}`);
  return words;
}

/**
 * Whether omitting the option always gives its `fallback` value. That is not true of every option, because
 * some defaults depend on other options.
 */
function isFallbackCertain(
  name: string,
  { workload, subject, script, isLatencyFixed, isRecoveryGiven }: TestOptions,
): boolean {
  // The fallback concurrency comes from Maelstrom, and applies only to Maelstrom's workloads.
  if (name === "concurrency") return isMaelstromWorkload(workload);
  if (name === "recoverySeconds") return !isRecoveryGiven;
  if (name === "latencyMs") return !isLatencyFixed || subject.kind === "bin" || hasOperations(script);
  return true;
}

/**
 * The trace header sets this option if the workload comes from a file. The workload's name cannot show that,
 * because a built-in example may have the same name.
 */
export const WORKLOAD_FILE_OPTION = "workload-file";

/**
 * Options that the header records even when they are unset. All others are omitted unless set, so that adding
 * a new option does not change existing traces.
 */
const RECORDED_WHEN_UNSET: readonly string[] = ["availability", "keyCount", "maelstromCompat"];

/** Builds the first line of a trace. It has no paths and no times, so it is the same on every machine. */
export function buildTraceHeader(options: TestOptions, seed: number): TraceHeader {
  const { workload, nodes, subject } = options;
  return {
    kind: "run",
    version: 1,
    workload,
    nodes,
    clock: subject.kind === "module" ? "virtual" : "wall",
    seed,
    options: Object.fromEntries(listHeaderOptions(options)),
    keyOrder: "maelstrom",
  };
}

/** Returns the options that a trace records, as pairs of a flag name and a JSON value. */
function listHeaderOptions(options: TestOptions) {
  const { nodes, script, workloadFile } = options;
  const recorded = [];
  for (const { name, flags, value } of listRunOptions(options)) {
    if (name === "script") {
      if (script !== null) recorded.push([name, formatScript(script, nodes)]);
      continue;
    }
    // Skip the path, which differs between machines.
    if (name === "invariantsFile") continue;
    const isUnset = value === null || value === false;
    if (isUnset && !RECORDED_WHEN_UNSET.includes(name)) continue;
    const json = value instanceof Map ? Object.fromEntries(value) : value;
    recorded.push([getLongFlag(flags).replace(/^--/, ""), json]);
  }
  if (workloadFile !== null) recorded.push([WORKLOAD_FILE_OPTION, true]);
  return recorded;
}

interface OptionWithValue extends OptionEntry {
  readonly name: string;
  readonly value: unknown;
}

function listRunOptions(options: TestOptions): readonly OptionWithValue[] {
  return Object.entries<OptionEntry>(runOptions).map(([name, entry]) => ({
    ...entry,
    name,
    value: Reflect.get(options, name),
  }));
}

/** Formats a value as a user would type it. Returns null if they would omit the option. */
function formatValue(value: unknown): string | null {
  if (value === null || value === false) return null;
  if (value instanceof Map) return formatValue([...value].map((pair) => pair.join("=")));
  if (Array.isArray(value)) return value.length === 0 ? null : value.join(",");
  return String(value);
}

function formatConcurrency({ concurrency, nodes }: TestOptions): string {
  return concurrency % nodes.length === 0 ? `${concurrency / nodes.length}n` : String(concurrency);
}
