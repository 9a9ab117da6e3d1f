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
  const content = readRunJson(directory, files);
  const recorded = parseRecordedOptions(content);
  if (recorded === null) return null;
  const { testArguments } = recorded;
  const defaults = listFormerDefaults(testArguments, content);
  return { ...recorded, testArguments: [...withoutRemovedFlags(testArguments), ...defaults] };
}

/** Updates a stored command so that it still repeats the run in this release. */
export function updateRepeatCommand(command: string, directory: string, files: Files): string {
  const words = splitQuotedCommand(command);
  const subcommand = findRepeatSubcommand(words);
  if (subcommand < 0) return command;
  const content = readRunJson(directory, files);
  const defaults = listFormerDefaults(words, content);
  const kept = withoutRejectedFlags(words, content);
  if (defaults.length === 0 && kept.length === words.length) return command;
  return kept
    .toSpliced(subcommand + 1, 0, ...defaults)
    .map(shellQuote)
    .join(" ");
}

/**
 * Whether a default has changed, or a flag was removed, since the run was stored. If so, the commands in its folder and HTML report
 * no longer repeat the run.
 */
export function hasFormerDefaults(directory: string, files: Files): boolean {
  const content = readRunJson(directory, files);
  const words = splitCommand(content);
  return (
    listFormerDefaults(words, content).length > 0 ||
    withoutRejectedFlags(words, content).length < words.length
  );
}

/** Removes the flags that `glomers test` no longer has, and those that it rejects for having no effect. */
function withoutRejectedFlags(words: readonly string[], content: unknown): readonly string[] {
  const kept = withoutRemovedFlags(words);
  const recorded = parseRecordedOptions(content);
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
  const content = readRunJson(directory, files);
  return isObject(content) && "workbench" in content ? content.workbench : null;
}

/** Whether the run is from a release that counted the final phase in its figures. */
export function hasFormerFigures(directory: string, files: Files): boolean {
  return hasOptionalFinalPhase(parseRecordedOptions(readRunJson(directory, files)));
}

function hasOptionalFinalPhase(recorded: RecordedOptions | null): boolean {
  return (recorded?.version ?? 0) <= 2;
}

/** Up to version 2, `--jitter` was off by default even for challenges 3d and 3e, which simulate 25 nodes. */
function listFormerJitter({ testArguments: args }: RecordedOptions): readonly string[] {
  const mayMatch = readFlag(args, "--node-count") === "25" && readFlag(args, "--module") !== null;
  return mayMatch && !args.includes("--jitter") ? ["--no-jitter"] : [];
}

function readRunJson(directory: string, files: Files): unknown {
  return readJson(joinPath(directory, "run.json"), files);
}

/** Returns the arguments to add to a stored run's `args`, to restore defaults that have changed since. */
function listFormerDefaults(args: readonly string[], content: unknown): readonly string[] {
  const defaults: string[] = [];
  const recorded = parseRecordedOptions(content);
  if (recorded !== null && recorded.version === undefined) {
    const needsLatency = readFlag(args, "--latency") === null && readFlag(args, "--module") !== null;
    if (needsLatency) defaults.push("--latency", readFlag(recorded.testArguments, "--latency") ?? "0");
    defaults.push(runOptions.evenTurns.flags);
  }
  if (recorded !== null && hasOptionalFinalPhase(recorded))
    defaults.push(...listFormerFinalPhase(args), ...listFormerJitter(recorded));
  const startDate = readStartDate(content);
  const needsDate = startDate !== null && startDate !== DEFAULT_START_DATE;
  if (needsDate && readFlag(args, "--start-date") === null) defaults.push("--start-date", startDate);
  return defaults;
}

/** Returns null for a run in real time. */
function readStartDate(content: unknown): string | null {
  if (!isObject(content)) return null;
  if ("startDate" in content) return typeof content.startDate === "string" ? content.startDate : null;
  const recorded = parseRecordedOptions(content);
  if (recorded !== null)
    return readFlag(recorded.testArguments, "--module") === null ? null : FORMER_START_DATE;
  // Some runs record no options, because only `explore` can reproduce their message order. Those runs always
  // use virtual time.
  const words = splitCommand(content);
  return words[findRepeatSubcommand(words)] === "explore" ? FORMER_START_DATE : null;
}

function splitCommand(content: unknown): readonly string[] {
  return isObject(content) && typeof content.command === "string" ? splitShellWords(content.command) : [];
}

function readFlag(args: readonly string[], flag: string): string | null {
  return parseStoredFlag(args, [flag], String);
}

function parseRecordedOptions(content: unknown): RecordedOptions | null {
  if (!isObject(content)) return null;
  if ("options" in content) return isRecordedOptions(content.options) ? content.options : null;
  return typeof content.command === "string" ? migrateCommand(content.command) : null;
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
