/**
 * Determines the workload and the checker options for a stored run.
 *
 * The command line takes precedence. Next comes what the run recorded: our trace's header, or Maelstrom's
 * arguments. The workload can also be inferred from the folder's name or from the history. Any remaining
 * assumption is reported, because the verdict depends on it.
 */
import type { RunOrigin } from "@gossip-glomers/checkers";
import { type PlainContent, phrase } from "@gossip-glomers/diagnostics";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { flagValue, isRecord, type StoredRun } from "@gossip-glomers/trace";
import { OptionError } from "../options/option.ts";
import { InvalidValue, oneOf, type Parse } from "../options/parsers.ts";
import { parseAvailability, parseModels } from "../options/test-options.ts";
import { WORKLOAD_FILE_OPTION } from "../options/write-options.ts";
import type { Checks } from "../run/judge-run.ts";
import { DEFAULT_MODELS, readRecordedChecks } from "../run/recorded-checks.ts";
import { maelstromWorkloads } from "../workloads/maelstrom.ts";
import { workloadNames } from "../workloads/names.ts";
import {
  describeWorkloadChoices,
  findExample,
  findWorkload,
  isSetOrCounter,
  isTransactional,
} from "../workloads/registry.ts";
import type { Workload } from "../workloads/workload.ts";
import type { CheckSettings } from "./check-settings.ts";
import { configureWorkload } from "./configure-workload.ts";
import { assertOptionsApply } from "./inapplicable-options.ts";
import { inferWorkload } from "./infer-workload.ts";
import { UnknownWorkloadError } from "./workload-errors.ts";

/** The settings that a run is checked with, merged from all sources. */
export interface CheckConfig extends Required<Checks> {
  /** The workload's name. */
  readonly workload: string;
  /**
   * Null if the run used a workload file and the user has not passed that file with `-w`. We then keep the
   * stored verdict.
   */
  readonly definition: Workload | null;
  readonly origin: RunOrigin;
  /** Whether the stored verdict, if any, follows Maelstrom's rules. */
  readonly isStoredVerdictMaelstroms: boolean;
  /** A warning for each setting that had to be assumed. */
  readonly assumed: readonly PlainContent[];
}

type RunWithOrigin = StoredRun & { readonly origin: RunOrigin };

/** @throws {OptionError} if the workload cannot be determined, or an override does not apply to it */
export function resolveCheckConfig(run: RunWithOrigin, overrides: CheckSettings): CheckConfig {
  const recorded = readRecordedSettings(run);
  const { workload, definition } = resolveWorkload(run, overrides.workload, recorded?.workload ?? null);
  assertOptionsApply(run, definition, overrides);
  const configured = definition === null ? null : configureWorkload(run, definition, overrides);

  const assumed = [...(configured?.assumed ?? [])];
  // `assertOptionsApply` has accepted only synonyms of linearizable for a set or a counter.
  const chosenModels =
    overrides.consistencyModels && isSetOrCounter(workload) ? ["linearizable"] : overrides.consistencyModels;
  const consistencyModels = chosenModels ?? recorded?.consistencyModels ?? null;
  if (consistencyModels === null && recorded === null && isTransactional(workload)) {
    assumed.push({
      headline: phrase("assumed-models", { models: DEFAULT_MODELS }),
      because: [phrase("advice-set-models")],
    });
  }
  let availability = overrides.availability ?? recorded?.availability ?? null;
  if (availability === null && recorded === null && hasFailedAvailability(run)) {
    availability = "total";
    assumed.push({ headline: phrase("assumed-availability") });
  }
  return {
    ...readRecordedChecks(run.trace?.header ?? { options: {} }),
    workload,
    definition: configured?.workload ?? null,
    consistencyModels: consistencyModels ?? DEFAULT_MODELS,
    availability,
    maelstromCompat: overrides.maelstromCompat || recorded?.maelstromCompat === true,
    origin: run.origin,
    isStoredVerdictMaelstroms: run.origin !== "glomers" || recorded?.maelstromCompat === true,
    assumed,
  };
}

/**
 * Like `resolveCheckConfig`, but accepts an unknown workload. If a run has no history, we can explain it
 * without knowing the workload.
 */
export function resolveAbortedConfig(run: RunWithOrigin, overrides: CheckSettings): CheckConfig {
  try {
    return resolveCheckConfig(run, overrides);
  } catch (error) {
    if (!(error instanceof UnknownWorkloadError)) throw error;
    return {
      ...readRecordedChecks({ options: {} }),
      workload: "unknown workload",
      definition: null,
      origin: run.origin,
      isStoredVerdictMaelstroms: true,
      assumed: [],
    };
  }
}

function resolveWorkload(
  run: StoredRun,
  chosen: CheckSettings["workload"],
  recorded: CheckSettings["workload"],
): Pick<CheckConfig, "workload" | "definition"> {
  const header = run.trace?.header;
  if (chosen === null && header?.options[WORKLOAD_FILE_OPTION] === true) {
    return { workload: header.workload, definition: null };
  }
  const reference =
    chosen ?? recorded ?? inferWorkloadFromFolder(run) ?? inferWorkload(run.history, run.results);
  const definition = typeof reference === "string" ? findWorkload(reference) : reference;
  if (definition === null) throw createMissingWorkloadError(run);
  return { workload: definition.name, definition };
}

function createMissingWorkloadError({ directory, history }: StoredRun): OptionError {
  const knownFunctions = new Set(Object.values(maelstromWorkloads).flatMap(({ functions }) => functions));
  const unsupported = history.find(({ process, f }) => process !== "nemesis" && !knownFunctions.has(f));
  if (unsupported === undefined) return new UnknownWorkloadError(directory);
  const problem = `none of Maelstrom's workloads has the function ${unsupported.f}`;
  const functions = history.filter(({ process }) => process !== "nemesis").map(({ f }) => f);
  // Treat `drain`, which appears only in history files, as a series of dequeues.
  const example = findExample(functions.map((f) => (f === "drain" ? "dequeue" : f)));
  if (example !== null) return new OptionError(`${directory}: ${problem}; use -w ${example.name}`);
  return new OptionError(`${directory}: ${problem}; set -w to one of ${describeWorkloadChoices()}`);
}

function readRecordedSettings({ trace, arguments: argv }: StoredRun): CheckSettings | null {
  if (trace !== null) {
    return {
      ...readRecordedChecks(trace.header),
      workload: findWorkload(trace.header.workload),
      total: null,
    };
  }
  if (argv === null) return null;
  return readSettings(argv);
}

/** Maelstrom stores a run in `store/<workload>/<time>`. */
function inferWorkloadFromFolder({ directory }: StoredRun): WorkloadName | null {
  const parent = directory.split("/").at(-2);
  return workloadNames.find((name) => name === parent) ?? null;
}

function hasFailedAvailability({ results }: StoredRun): boolean {
  return isRecord(results?.availability) && results.availability["valid?"] === false;
}

const WORKLOAD_FLAGS = ["-w", "--workload"];
const MAELSTROM_DEFAULT_WORKLOAD = "lin-kv";

/**
 * Reads the settings from a stored command line. Ignores invalid values, because the user cannot correct
 * them. An unknown workload becomes null rather than Maelstrom's default, because it probably belongs to
 * another Jepsen test.
 */
export function readSettings(argv: readonly string[]): CheckSettings {
  const testArguments = withoutNodeArguments(argv);
  const hasWorkloadFlag = testArguments.some((argument) =>
    WORKLOAD_FLAGS.some((flag) => argument.startsWith(flag)),
  );
  const workload = hasWorkloadFlag
    ? parseStoredFlag(testArguments, WORKLOAD_FLAGS, oneOf(workloadNames))
    : MAELSTROM_DEFAULT_WORKLOAD;
  // Maelstrom accepts models for every workload, but uses them only for transactions.
  const hasModels = workload === null || isTransactional(workload);
  return {
    workload,
    consistencyModels: hasModels
      ? parseStoredFlag(testArguments, ["--consistency-models"], parseModels)
      : null,
    availability: parseStoredFlag(testArguments, ["--availability"], parseAvailability),
    maelstromCompat: false,
    total: null,
  };
}

/** Drops `--` and the arguments after it, which are for the nodes. */
export function withoutNodeArguments(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf("--");
  return end < 0 ? argv : argv.slice(0, end);
}

/** Parses a flag's last value. Returns null if the flag is absent or its value is invalid. */
export function parseStoredFlag<T>(
  argv: readonly string[],
  flags: readonly string[],
  parse: Parse<T>,
): T | null {
  const text = flagValue(argv, flags);
  try {
    return text === null ? null : parse(text);
  } catch (error) {
    if (error instanceof InvalidValue) return null;
    throw error;
  }
}
