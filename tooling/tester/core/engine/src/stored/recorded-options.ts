/**
 * The options that a run records in run.json, for `shrink` and `debug`.
 *
 * We store them as `glomers test` arguments, and update them when a later release reads them. The user's
 * original command may refer to a script file. The stored arguments inline the script, so they need no other
 * file.
 */

import { DEFAULT_START_DATE } from "@gossip-glomers/simulator/vocabulary";
import { type Files, joinPath, shellQuote, splitQuotedCommand, splitShellWords } from "@gossip-glomers/trace";
import {
  findRepeatSubcommand,
  parseTestArguments,
  splitOperands,
  withoutIneffectiveOptions,
} from "../options/command-line.ts";
import { listFormerFinalPhase, withoutRemovedFlags } from "../options/former-options.ts";
import { OptionError } from "../options/option.ts";
import type { TestOptions } from "../options/resolved-options.ts";
import { runOptions } from "../options/test-options.ts";
import { toTestArguments } from "../options/write-options.ts";
import { isWorkloadFile } from "../workloads/registry.ts";
import { parseStoredFlag } from "./check-config.ts";
import { isObject, readJson } from "./json-file.ts";

export type RecordedOptions = {
  readonly version?: number;
  readonly testArguments: readonly string[];
  /** The arguments after `--`. */
  readonly programArguments: readonly string[];
  readonly seed: number;
};

/**
 * The format version. Runs from older releases have no version, and used different defaults: `--even-turns`
 * was on, and `--module` runs had no latency. Up to version 2, the final phase was off by default.
 */
const VERSION = 3;

/** Challenges 3d and 3e use this many nodes. */
const EFFICIENT_BROADCAST_NODES = "25";

/** The virtual start date used by releases that did not record one. */
const FORMER_START_DATE = "2026-01-01";

export function toRecordedOptions(options: TestOptions, seed: number): RecordedOptions {
  return {
    version: VERSION,
    testArguments: toTestArguments(options),
    programArguments: options.subject.args,
    seed,
  };
}

/**
 * Returns the `startDate` for run.json, so that a later release with a different default can still repeat the
 * run.
 */
export function toRecordedStartDate({ subject, startDate }: TestOptions): string | null {
  return subject.kind === "module" ? (startDate ?? DEFAULT_START_DATE) : null;
}

/** Returns null if run.json is missing or malformed, or if `glomers test` cannot repeat the run. */
export function readRecordedOptions(directory: string, files: Files): RecordedOptions | null {
  const runJson = readRunJson(directory, files);
  const recorded = parseRecordedOptions(runJson);
  if (recorded === null) return null;
  const { testArguments } = recorded;
  const defaults = listFormerDefaults(testArguments, runJson);
  return { ...recorded, testArguments: [...withoutRemovedFlags(testArguments), ...defaults] };
}

/** Updates a stored command so that it still repeats the run in this release. */
export function updateRepeatCommand(command: string, directory: string, files: Files): string {
  const words = splitQuotedCommand(command);
  const subcommand = findRepeatSubcommand(words);
  if (subcommand < 0) return command;
  const runJson = readRunJson(directory, files);
  const defaults = listFormerDefaults(words, runJson);
  const kept = withoutRejectedFlags(words, runJson);
  if (defaults.length === 0 && kept.length === words.length) return command;
  return kept
    .toSpliced(subcommand + 1, 0, ...defaults)
    .map(shellQuote)
    .join(" ");
}

/**
 * Whether a default has changed, or a flag was removed, since the run was stored. If so, the commands in the
 * run's folder and HTML report no longer repeat it.
 */
export function hasFormerDefaults(directory: string, files: Files): boolean {
  const runJson = readRunJson(directory, files);
  const words = readCommandWords(runJson);
  return (
    listFormerDefaults(words, runJson).length > 0 ||
    withoutRejectedFlags(words, runJson).length < words.length
  );
}

/** Removes the flags that `glomers test` no longer has, and those that it rejects for having no effect. */
function withoutRejectedFlags(words: readonly string[], runJson: unknown): readonly string[] {
  const kept = withoutRemovedFlags(words);
  const recorded = parseRecordedOptions(runJson);
  if (recorded === null) return kept;
  try {
    const options = parseTestArguments(withoutRemovedFlags(recorded.testArguments));
    const end = kept.includes("--") ? kept.indexOf("--") : kept.length;
    return [...withoutIneffectiveOptions(kept.slice(0, end), options), ...kept.slice(end)];
  } catch (error) {
    // The options of a workload file cannot be parsed without loading it.
    if (error instanceof OptionError) return kept;
    throw error;
  }
}

/** Returns the version of glomers that stored the run. */
export function readRelease(directory: string, files: Files): unknown {
  const runJson = readRunJson(directory, files);
  return isObject(runJson) && "workbench" in runJson ? runJson.workbench : null;
}

/** Whether the run is from a release that included the final phase in its message counts and latencies. */
export function hasFormerFigures(directory: string, files: Files): boolean {
  return isBeforeVersion3(parseRecordedOptions(readRunJson(directory, files)));
}

function isBeforeVersion3(recorded: RecordedOptions | null): boolean {
  return (recorded?.version ?? 0) <= 2;
}

/**
 * Up to version 2, `--jitter` was off by default even for challenges 3d and 3e. Returns the flag that keeps
 * it off.
 */
function listFormerJitter({ testArguments: args }: RecordedOptions): readonly string[] {
  const mayMatch =
    readFlag(args, "--node-count") === EFFICIENT_BROADCAST_NODES && readFlag(args, "--module") !== null;
  return mayMatch && !args.includes("--jitter") ? ["--no-jitter"] : [];
}

function readRunJson(directory: string, files: Files): unknown {
  return readJson(joinPath(directory, "run.json"), files);
}

/** Returns the arguments to add to a stored run's `args`, to restore defaults that have changed since. */
function listFormerDefaults(args: readonly string[], runJson: unknown): readonly string[] {
  const defaults: string[] = [];
  const recorded = parseRecordedOptions(runJson);
  if (recorded !== null && recorded.version === undefined) {
    // Unversioned runs had no default latency in virtual time, and always used `--even-turns`.
    const needsLatency = readFlag(args, "--latency") === null && readFlag(args, "--module") !== null;
    if (needsLatency) defaults.push("--latency", readFlag(recorded.testArguments, "--latency") ?? "0");
    defaults.push(runOptions.evenTurns.flags);
  }
  if (recorded !== null && isBeforeVersion3(recorded))
    defaults.push(...listFormerFinalPhase(args), ...listFormerJitter(recorded));
  const startDate = readStartDate(runJson);
  const needsDate = startDate !== null && startDate !== DEFAULT_START_DATE;
  if (needsDate && readFlag(args, "--start-date") === null) defaults.push("--start-date", startDate);
  return defaults;
}

/** Returns the day on which the run's virtual wall clock started, or null for a run in real time. */
function readStartDate(runJson: unknown): string | null {
  if (!isObject(runJson)) return null;
  if ("startDate" in runJson) return typeof runJson.startDate === "string" ? runJson.startDate : null;
  const recorded = parseRecordedOptions(runJson);
  if (recorded !== null)
    return readFlag(recorded.testArguments, "--module") === null ? null : FORMER_START_DATE;
  // Some runs record no options, because only `explore` can reproduce their message order. Those runs always
  // use virtual time.
  const words = readCommandWords(runJson);
  return words[findRepeatSubcommand(words)] === "explore" ? FORMER_START_DATE : null;
}

function readCommandWords(runJson: unknown): readonly string[] {
  return isObject(runJson) && typeof runJson.command === "string" ? splitShellWords(runJson.command) : [];
}

function readFlag(args: readonly string[], flag: string): string | null {
  return parseStoredFlag(args, [flag], String);
}

/**
 * Reads the `options` field of run.json. Older releases lack that field, so it falls back to their `command`.
 */
function parseRecordedOptions(runJson: unknown): RecordedOptions | null {
  if (!isObject(runJson)) return null;
  if ("options" in runJson) return isRecordedOptions(runJson.options) ? runJson.options : null;
  return typeof runJson.command === "string" ? migrateCommand(runJson.command) : null;
}

/**
 * Returns the path of the run's workload file, as the user typed it. Returns null for a built-in workload.
 */
export function findWorkloadFile({ testArguments }: RecordedOptions): string | null {
  const reference = parseStoredFlag(testArguments, ["-w", "--workload"], String);
  return reference !== null && isWorkloadFile(reference) ? reference : null;
}

/**
 * Parses the options from an older run's command line. Older releases stored only the command as typed. Any
 * words may precede `test`, and the `--` before the program's arguments may be missing. We drop `--no-color`,
 * the only global option in those releases.
 */
function migrateCommand(command: string): RecordedOptions | null {
  const words = splitShellWords(command);
  const subcommand = words.indexOf("test", 1);
  if (subcommand < 0) return null;
  const argv = words.slice(subcommand + 1);
  const terminator = argv.includes("--") ? argv.indexOf("--") : argv.length;
  const { options, operands } = splitOperands(argv.slice(0, terminator));
  const seed = Number(parseStoredFlag(options, ["--seed"], String) ?? 0);
  if (!Number.isSafeInteger(seed)) return null;
  return {
    testArguments: options.filter((option) => option !== "--no-color"),
    programArguments: [...operands, ...argv.slice(terminator + 1)],
    seed,
  };
}

function isRecordedOptions(value: unknown): value is RecordedOptions {
  if (!isObject(value)) return false;
  return (
    isTextList(value.testArguments) && isTextList(value.programArguments) && Number.isSafeInteger(value.seed)
  );
}

function isTextList(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === "string");
}
