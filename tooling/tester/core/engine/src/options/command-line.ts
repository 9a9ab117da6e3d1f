/** Builds `glomers test` commands that can be pasted into a shell, and parses the arguments of `test`. */

import { shellQuote } from "@gossip-glomers/trace";
import type { Workload } from "../workloads/workload.ts";
import { listIneffectiveOptions } from "./ineffective-options.ts";
import {
  getLongFlag,
  type OptionEntry,
  OptionError,
  OptionReader,
  type RawOptions,
  toAttributeName,
} from "./option.ts";
import { readTestOptions } from "./read-options.ts";
import type { TestOptions } from "./resolved-options.ts";
import { type ReadFile, runOptions, testOptions } from "./test-options.ts";
import { toTestArguments } from "./write-options.ts";

/**
 * Builds the command that repeats a run with the given seed.
 * @param argv - the original arguments: `test` and its options
 * @param nodeArgs - the arguments after `--`
 * @param program - the words that start `glomers` on this machine
 */
export function buildRepeatCommand(
  argv: readonly string[],
  nodeArgs: readonly string[],
  seed: number,
  program = "glomers",
): string {
  const omitted = testOptions.filter(({ notInAgain }) => notInAgain);
  const words = [...withoutOptions(argv, omitted), "--seed", String(seed)];
  if (nodeArgs.length > 0) words.push("--", ...nodeArgs);
  return [program, ...words.map(shellQuote)].join(" ");
}

/** Builds the command that repeats a run which had no command line, such as a `simulate` call. */
export function buildTestCommand(options: TestOptions, seed: number, program?: string): string {
  const argv = withoutIneffectiveOptions(toTestArguments(options), options);
  return buildRepeatCommand(["test", ...argv], options.subject.args, seed, program);
}

/**
 * Removes the options that `glomers test` would reject for having no effect. A command such as `sweep` passes
 * them to all its runs, although only some can use them.
 */
export function withoutIneffectiveOptions(
  argv: readonly string[],
  options: TestOptions,
  isPreemptible?: boolean,
): readonly string[] {
  return withoutOptions(argv, listIneffectiveOptions(options, isPreemptible));
}

/** Removes options in any of their forms: `--seed 3`, `--seed=3`, or a flag without a value. */
export function withoutOptions(argv: readonly string[], options: readonly OptionEntry[]): readonly string[] {
  const flags = options.flatMap(listFlags);
  const flagsWithValue = options.filter(takesValue).flatMap(listFlags);
  return argv.filter((argument, index) => {
    const isFlag = flags.includes(argument.replace(/=.*/s, ""));
    const isValue = flagsWithValue.includes(argv[index - 1] ?? "");
    return !isFlag && !isValue;
  });
}

/** Separates the options of `glomers test` from its operands, which it passes to the program. */
export function splitOperands(argv: readonly string[]): { options: string[]; operands: string[] } {
  const flagsWithValue = testOptions.filter(takesValue).flatMap(listFlags);
  const options: string[] = [];
  const operands: string[] = [];
  let isValueNext = false;
  for (const argument of argv) {
    if (isValueNext || /^-./.test(argument)) options.push(argument);
    else operands.push(argument);
    isValueNext = !isValueNext && flagsWithValue.includes(argument);
  }
  return { options, operands };
}

/**
 * Parses the arguments after `glomers test`.
 * @param nodeArgs - the arguments after `--`
 * @param workload - the workload that `-w` names; required if that is a file
 * @throws {OptionError} for the first invalid option
 */
export function parseTestArguments(
  argv: readonly string[],
  nodeArgs: readonly string[] = [],
  readFile: ReadFile = rejectFile,
  workload?: Workload,
): TestOptions {
  const reader = new OptionReader(testOptions, collectRawOptions(argv), argv);
  return readTestOptions(reader, nodeArgs, readFile, workload);
}

/**
 * Parses arguments of `glomers test` that name no program. The subject is then a placeholder.
 * @throws {OptionError} for the first invalid option
 */
export function parseRunOptions(argv: readonly string[]): TestOptions {
  return parseTestArguments([...argv, "--bin", "any"]);
}

/** Lists the run options that `argv` sets, by their field names in `TestOptions`. */
export function listGivenOptions(argv: readonly string[]): readonly string[] {
  const reader = new OptionReader(testOptions, {}, argv);
  return Object.entries<OptionEntry>(runOptions)
    .filter(([, { flags }]) => reader.spelling(getLongFlag(flags)) !== null)
    .map(([name]) => name);
}

const rejectFile: ReadFile = (path) => {
  throw new OptionError(`There are no files to read here, but the options name ${path}`);
};

/** Does commander's job for the options of `test`, since commander does not run in a browser. */
function collectRawOptions(argv: readonly string[]): RawOptions {
  const raw: { [name: string]: string | boolean | readonly string[] } = {};
  for (const { flags, fallback } of testOptions) {
    if (fallback !== undefined) raw[toAttributeName(getLongFlag(flags))] = fallback;
  }
  const remaining = argv[Symbol.iterator]();
  for (const argument of remaining) {
    const { flag, attachedValue } = splitAttachedValue(argument);
    const entry = testOptions.find((candidate) => listFlags(candidate).includes(flag));
    if (entry === undefined) throw new OptionError(`error: unknown option '${argument}'`);
    const name = toAttributeName(getLongFlag(entry.flags));
    if (!takesValue(entry)) {
      raw[name] = !flag.startsWith("--no-");
      continue;
    }
    const value = attachedValue ?? remaining.next().value;
    if (value === undefined) throw new OptionError(`error: option '${entry.flags}' argument missing`);
    const previous = raw[name];
    const previousValues = Array.isArray(previous) ? previous : [];
    raw[name] = entry.repeatable === true ? [...previousValues, value] : value;
  }
  return raw;
}

/** Splits `--rate=5` and `-wecho` into flag and value. */
function splitAttachedValue(argument: string): { flag: string; attachedValue: string | undefined } {
  const match = /^(--[^=]+)=(.*)$/s.exec(argument) ?? /^(-\w)(.+)$/s.exec(argument);
  return { flag: match?.[1] ?? argument, attachedValue: match?.[2] };
}

/** `-w, --workload <name>` → `-w` and `--workload`. */
function listFlags({ flags }: OptionEntry): readonly string[] {
  return flags.split(/[ ,]+/).filter((word) => word.startsWith("-"));
}

function takesValue({ flags }: OptionEntry): boolean {
  return flags.includes("<");
}

/** Returns the index of the subcommand in a command that repeats a run, or -1. */
export function findRepeatSubcommand(words: readonly string[]): number {
  return words.findIndex((word, index) => index > 0 && (word === "test" || word === "explore"));
}
