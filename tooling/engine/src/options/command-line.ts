/** Command lines as text: commands that can be pasted, and their words read again. */
import {
  attribute,
  longFlag,
  type OptionEntry,
  OptionError,
  OptionReader,
  type RawOptions,
} from "./option.ts";
import { readTestOptions, type TestOptions } from "./read-options.ts";
import { testOptions as entries, type ReadFile } from "./test-options.ts";
import { testWords } from "./write-options.ts";

/**
 * The command line that repeats a run: what was typed (`test` and its options), with this seed and the node's
 * arguments.
 * @param program - the words that run `glomers` here
 */
export function repeatCommand(
  typed: readonly string[],
  args: readonly string[],
  seed: number,
  program = "glomers",
): string {
  const own = withoutOptions(
    typed,
    entries.filter(({ notInAgain }) => notInAgain),
  );
  const words = [...own, "--seed", String(seed), ...(args.length > 0 ? ["--", ...args] : [])];
  return [program, ...words.map(quoted)].join(" ");
}

/** The same for a run whose options nobody typed. */
export function commandFor(options: TestOptions, seed: number, program?: string): string {
  return repeatCommand(["test", ...testWords(options)], options.subject.args, seed, program);
}

/** The words that a shell makes of a command line of ours: the way back from `quoted`. */
export function wordsOf(command: string): readonly string[] {
  const words = command.match(/(?:'[^']*'|\\'|[^\s'])+/g) ?? [];
  return words.map((word) => word.replaceAll(/'([^']*)'|\\(')/g, "$1$2"));
}

/** The words after `test`. Before it comes whatever runs glomers: its name, or `node …/bin.js`. */
export function testArgumentsIn(command: string): readonly string[] {
  return wordsOf(command.slice(command.indexOf(" test ") + 6));
}

/** Leaves out options in all their forms: `--seed 3`, `--seed=3`, and a flag without a value. */
export function withoutOptions(words: readonly string[], options: readonly OptionEntry[]): readonly string[] {
  const names = options.flatMap(namesOf);
  const withValue = options.filter(({ flags }) => flags.includes("<")).flatMap(namesOf);
  return words.filter(
    (word, at) => !names.includes(word.replace(/=.*/s, "")) && !withValue.includes(words[at - 1] ?? ""),
  );
}

/** Quotes a word for a shell (zsh also expands a leading `=`). Control characters would end the command or be obeyed. */
export function quoted(word: string): string {
  if (/\p{Cc}/u.test(word)) {
    const spelt = word
      .replace(/[\\']/g, "\\$&")
      .replace(/\p{Cc}/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`);
    return `$'${spelt}'`;
  }
  return /^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Reads the words after `glomers test`; `args` stand after `--`. @throws {OptionError} at the first bad option */
export function parseTestArguments(
  typed: readonly string[],
  args: readonly string[] = [],
  readFile: ReadFile = refuseFiles,
): TestOptions {
  return readTestOptions(new OptionReader(entries, rawOptions(typed), typed), args, readFile);
}

const refuseFiles: ReadFile = (path) => {
  throw new OptionError(`There are no files to read here, but the options name ${path}`);
};

/** `--rate 5`, `--rate=5`, `-w echo` and `-wecho`. */
function rawOptions(typed: readonly string[]): RawOptions {
  const raw: { [name: string]: string | boolean | readonly string[] } = {};
  for (const { flags, fallback } of entries)
    if (fallback !== undefined) raw[attribute(longFlag(flags))] = fallback;
  const rest = typed[Symbol.iterator]();
  for (const word of rest) {
    const [, flag = word, attached] = /^(--[^=]+)=(.*)$/s.exec(word) ?? /^(-\w)(.+)$/s.exec(word) ?? [];
    const entry = entries.find((known) => namesOf(known).includes(flag));
    if (entry === undefined) throw new OptionError(`error: unknown option '${word}'`);
    const name = attribute(longFlag(entry.flags));
    if (!entry.flags.includes("<")) {
      raw[name] = true;
      continue;
    }
    const value = attached ?? rest.next().value;
    if (value === undefined) throw new OptionError(`error: option '${entry.flags}' argument missing`);
    const before = raw[name];
    raw[name] = entry.repeatable === true ? [...(Array.isArray(before) ? before : []), value] : value;
  }
  return raw;
}

function namesOf({ flags }: OptionEntry): readonly string[] {
  return flags.split(/[ ,]+/).filter((word) => word.startsWith("-"));
}
