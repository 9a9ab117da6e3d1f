/**
 * An option in one entry: how it is typed, what it means, and how its text becomes a value. The command line, its help,
 * docs/options.md, forms in a browser and the types of the values are all made from tables of these.
 *
 *     const options = {
 *       keep: option({ flags: "--keep <n>", fallback: "20", parse: integerFrom(0), description: "how many runs are to stay" }),
 *       delete: flag({ flags: "--delete", description: "delete the others" }),
 *     };
 *
 * Errors are worded like Maelstrom's (MAELSTROM.md 1.1): `Failed to validate "-w nosuch": Must be one of …`.
 */
/** What is known of an option before its value is read. */
export interface OptionEntry {
  /** In commander's notation: `-w, --workload <name>`, `--log-stderr`. */
  readonly flags: string;
  readonly description: string;
  /** The heading under which help shows it; `Options:` if absent. */
  readonly group?: string;
  /** What is read when the option is not given, as a user would type it. */
  readonly fallback?: string;
  /** May be given several times; the texts are read as one list. */
  readonly repeatable?: true;
  /** Left out of the `Again` command, which repeats a single run. */
  readonly notInAgain?: true;
}

/** Options as they were typed, by their long name in camel case: `timeLimit: "20"`. */
export interface RawOptions {
  readonly [name: string]: string | boolean | readonly string[] | undefined;
}

/** A bad command line: exit code 254. */
export class OptionError extends Error {
  override readonly name: string = "OptionError";
}

/** @typeParam Scene - what its meaning depends on besides its text: the nodes of `--slow n0=300` must be there */
export interface Option<Value, Scene = unknown> extends OptionEntry {
  read(reader: OptionReader, scene: Scene): Value;
}

export type OptionTable<Scene = never> = { readonly [name: string]: Option<unknown, Scene> };

/** The values of a table, by the names of its entries. */
export type ValuesOf<Table> = {
  readonly [name in keyof Table]: Table[name] extends { read(...args: never): infer Value } ? Value : never;
};

interface Parsed<Value, Scene> extends OptionEntry {
  /** @throws {InvalidValue} if the text is none */
  readonly parse: (text: string, scene: Scene) => Value;
}

/** An option with a value: null if it is not given, unless it has a fallback or is required. */
export function option<Value, Scene>(
  entry: Parsed<Value, Scene> & ({ readonly fallback: string } | { readonly isRequired: true }),
): Option<Value, Scene>;
export function option<Value, Scene>(entry: Parsed<Value, Scene>): Option<Value | null, Scene>;
export function option<Value, Scene>({
  parse,
  isRequired = false,
  ...entry
}: Parsed<Value, Scene> & { readonly isRequired?: boolean }): Option<Value | null, Scene> {
  const flag = longFlag(entry.flags);
  return {
    ...entry,
    read(reader, scene) {
      const value = reader.optional(flag, (text) => parse(text, scene));
      if (value === null && isRequired) throw new OptionError(`Missing required option "${flag}"`);
      return value;
    },
  };
}

/** An option whose value is taken as it was typed, such as a path. */
export function textOption(flags: string, description: string, fallback: string): Option<string>;
export function textOption(flags: string, description: string): Option<string | null>;
export function textOption(flags: string, description: string, fallback?: string): Option<string | null> {
  return option({ flags, description, parse: String, ...(fallback !== undefined && { fallback }) });
}

/** An option that may be given several times. */
export function repeated<Value, Scene>({
  parse,
  ...entry
}: Parsed<Value, Scene>): Option<readonly Value[], Scene> {
  return {
    ...entry,
    repeatable: true,
    read: (reader, scene) => reader.list(longFlag(entry.flags), (text) => parse(text, scene)),
  };
}

/** An option without a value. */
export function flag(entry: OptionEntry): Option<boolean> {
  return { ...entry, read: (reader) => reader.flag(longFlag(entry.flags)) };
}

/** Reads all options of a table, in its order. @throws {OptionError} at the first one that is refused */
export function readTable<Scene, Table extends OptionTable<Scene>>(
  table: Table,
  reader: OptionReader,
  scene: Scene,
): ValuesOf<Table> {
  const entries = Object.entries(table).map(([name, one]) => [name, one.read(reader, scene)]);
  return Object.fromEntries(entries);
}

/** Options one by one, as they were typed: complaints quote the flag as it was (`-w`, not `--workload`). */
export class OptionReader {
  readonly #entries: readonly OptionEntry[];
  readonly #raw: RawOptions;
  readonly #typed: readonly string[];

  /** `raw` has fallbacks filled in; `typed` is the command line up to `--`. */
  constructor(entries: readonly OptionEntry[], raw: RawOptions, typed: readonly string[]) {
    this.#entries = entries;
    this.#raw = raw;
    this.#typed = typed;
  }

  /** The value of an option, or null if it was not given. */
  optional<T>(flag: string, parse: Parse<T>): T | null {
    const text = this.#raw[attribute(flag)];
    return typeof text === "string" ? this.#parse(flag, text, parse) : null;
  }

  /** The values of an option that may be repeated. */
  list<T>(flag: string, parse: Parse<T>): readonly T[] {
    const texts = this.#raw[attribute(flag)];
    return Array.isArray(texts) ? texts.map((text: string) => this.#parse(flag, text, parse)) : [];
  }

  /** Whether an option without a value was given. */
  flag(flag: string): boolean {
    return this.#raw[attribute(flag)] === true;
  }

  /** How an option was typed, the last time if it was several times; null if it was not. */
  spelling(flag: string): string | null {
    const short = this.#entries.find(({ flags }) => longFlag(flags) === flag)?.flags.match(/^-\w(?=,)/)?.[0];
    for (const argument of this.#typed.toReversed()) {
      if (argument === flag || argument.startsWith(`${flag}=`)) return flag;
      // `-w echo` and `-wecho`
      if (short !== undefined && argument.startsWith(short)) return short;
    }
    return null;
  }

  #parse<T>(flag: string, text: string, parse: Parse<T>): T {
    try {
      return parse(text);
    } catch (error) {
      if (!(error instanceof InvalidValue)) throw error;
      throw new OptionError(`Failed to validate "${this.spelling(flag) ?? flag} ${text}": ${error.message}`);
    }
  }
}

/** `-w, --workload <name>` → `--workload`. */
export function longFlag(flags: string): string {
  return /--[a-z0-9-]+/.exec(flags)?.[0] ?? flags;
}

/** `--time-limit` → `timeLimit`, as commander names it; `--no-ssh` → `ssh`. */
export function attribute(flag: string): string {
  return flag.replace(/^--(no-)?/, "").replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/** Turns an option's text into a value. @throws {InvalidValue} if the text is none. */
export type Parse<T> = (text: string) => T;

/** Why a value is refused: `Must be …`. */
export class InvalidValue extends Error {
  override readonly name: string = "InvalidValue";
}

/** A finite decimal number for which `holds`. The whole text must be one, unlike for `parseInt("5x")`. */
export function numberThat(holds: (value: number) => boolean, must: string): Parse<number> {
  return (text) => {
    const value = /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : Number.NaN;
    if (!Number.isFinite(value) || !holds(value)) throw new InvalidValue(must);
    return value;
  };
}

export const positiveNumber = numberThat((value) => value > 0, "Must be a positive number");
export const nonNegativeNumber = numberThat((value) => value >= 0, "Must be a non-negative number");
export const chance = numberThat((value) => value >= 0 && value <= 1, "Must be a probability from 0 to 1");

/** A text that is like `pattern`. */
export function textThat(pattern: RegExp, must: string): Parse<string> {
  return (text) => {
    if (!pattern.test(text)) throw new InvalidValue(must);
    return text;
  };
}

/** An integer from `least` upwards, small enough to be counted exactly. */
export function integerFrom(least: number): Parse<number> {
  return numberThat(
    (value) => Number.isSafeInteger(value) && value >= least,
    least === 0 ? "Must be a non-negative integer" : "Must be a positive integer",
  );
}

/** The lines of a text file, wherever it was saved: old editors end them with a carriage return alone. */
export function linesOf(text: string): readonly string[] {
  return text.split(/\r\n?|\n/);
}

/** One of some words. */
export function oneOf<const Word extends string>(words: readonly Word[]): Parse<Word> {
  return (text) => {
    const word = words.find((candidate) => candidate === text);
    if (word === undefined) throw new InvalidValue(`Must be one of ${words.join(", ")}`);
    return word;
  };
}

/** A list, split on commas with optional blanks round them. Empty entries are refused. */
export function listOf<T>(parse: Parse<T>): Parse<readonly T[]> {
  return (text) =>
    text
      .trim()
      .split(/\s*,\s*/)
      .map(parse);
}
