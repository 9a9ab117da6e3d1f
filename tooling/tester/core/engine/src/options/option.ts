/**
 * Declarative options. One entry gives an option's flags, its description and its parser. The command line,
 * its help, docs/reference/options.md and the types of the values are all derived from tables of entries:
 *
 *     const options = {
 *       keep: option({ flags: "--keep <n>", fallback: "20", parse: integerFrom(0), description: "…" }),
 *       delete: flag({ flags: "--delete", description: "…" }),
 *     };
 *
 * Errors are worded like Maelstrom's (MAELSTROM.md 1.1): `Failed to validate "-w nosuch": Must be one of …`.
 */
import { InvalidValue, type Parse } from "./parsers.ts";

/** The declaration of an option, without its parser. */
export interface OptionEntry {
  /** In commander's notation: `-w, --workload <name>`, `--log-stderr`. */
  readonly flags: string;
  readonly description: string;
  /** The option's heading in the help. The default is `Options:`. */
  readonly group?: string;
  /** The default value, as a user would type it. */
  readonly fallback?: string;
  /** Whether the option may be given several times. Its values form a list. */
  readonly repeatable?: true;
  /** Omits the option from the "Again" command that a report prints for repeating a single run. */
  readonly notInAgain?: true;
  /** The other commands that accept this `test` option. They forward the option to each of their runs. */
  readonly alsoIn?: readonly ForwardingCommand[];
  /** The description of the option's `--no-` form, if it has one. */
  readonly offDescription?: string;
}

export type ForwardingCommand = "challenges" | "sweep" | "explore";

/** Unparsed values, keyed by the option's long name in camel case: `timeLimit: "20"`. */
export interface RawOptions {
  readonly [name: string]: string | boolean | readonly string[] | undefined;
}

/** An invalid command line. The process exits with 254. */
export class OptionError extends Error {
  override readonly name: string = "OptionError";
}

/** @typeParam Context - other inputs of the parser. For example, `--slow n0=300` needs the list of nodes. */
export interface Option<Value, Context = unknown> extends OptionEntry {
  read(reader: OptionReader, context: Context): Value;
}

export type OptionTable<Context = never> = { readonly [name: string]: Option<unknown, Context> };

/** The parsed values of an option table, under the table's keys. */
export type ValuesOf<Table> = {
  readonly [name in keyof Table]: Table[name] extends { read(...args: never): infer Value } ? Value : never;
};

interface EntryWithParser<Value, Context> extends OptionEntry {
  /** @throws {InvalidValue} if the text is not a valid value */
  readonly parse: (text: string, context: Context) => Value;
}

/** Declares an option with a value. If it is omitted and has no fallback, the value is null. */
export function option<Value, Context>(
  entry: EntryWithParser<Value, Context> & ({ readonly fallback: string } | { readonly isRequired: true }),
): Option<Value, Context>;
export function option<Value, Context>(entry: EntryWithParser<Value, Context>): Option<Value | null, Context>;
export function option<Value, Context>({
  parse,
  isRequired = false,
  ...entry
}: EntryWithParser<Value, Context> & { readonly isRequired?: boolean }): Option<Value | null, Context> {
  const flag = getLongFlag(entry.flags);
  return {
    ...entry,
    read(reader, context) {
      const value = reader.optional(flag, (text) => parse(text, context));
      if (value === null && isRequired) throw new OptionError(`Missing required option "${flag}"`);
      return value;
    },
  };
}

/** Declares an option whose value needs no parsing, such as a path. */
export function textOption(flags: string, description: string, fallback: string): Option<string>;
export function textOption(flags: string, description: string): Option<string | null>;
export function textOption(flags: string, description: string, fallback?: string): Option<string | null> {
  return option({ flags, description, parse: String, ...(fallback !== undefined && { fallback }) });
}

/** Declares an option that may be given several times. */
export function repeated<Value, Context>({
  parse,
  ...entry
}: EntryWithParser<Value, Context>): Option<readonly Value[], Context> {
  return {
    ...entry,
    repeatable: true,
    read: (reader, context) => reader.list(getLongFlag(entry.flags), (text) => parse(text, context)),
  };
}

/** Declares an option without a value. */
export function flag(entry: OptionEntry): Option<boolean> {
  return { ...entry, read: (reader) => reader.flag(getLongFlag(entry.flags)) };
}

/** Declares a pair such as `--x` and `--no-x`. The last one given wins. Without either, the value is null. */
export function toggle(entry: OptionEntry & { readonly offDescription: string }): Option<boolean | null> {
  return { ...entry, read: (reader) => reader.toggle(entry.flags) };
}

/** Lists an entry as the help does: followed by its `--no-` form, if it has one. */
export function listForms({ offDescription, ...entry }: OptionEntry): readonly OptionEntry[] {
  if (offDescription === undefined) return [entry];
  return [entry, { ...entry, flags: negateFlag(entry.flags), description: offDescription }];
}

/** `--final-phase` → `--no-final-phase`. */
export function negateFlag(flag: string): string {
  return flag.replace(/^--/, "--no-");
}

/**
 * Reads all options of a table, in the table's order.
 * @throws {OptionError} for the first invalid option
 */
export function readTable<Context, Table extends OptionTable<Context>>(
  table: Table,
  reader: OptionReader,
  context: Context,
): ValuesOf<Table> {
  const values = Object.entries(table).map(([name, entry]) => [name, entry.read(reader, context)]);
  return Object.fromEntries(values);
}

/** Parses raw option values. Its errors quote a flag as the user spelled it: `-w`, not `--workload`. */
export class OptionReader {
  readonly #entries: readonly OptionEntry[];
  readonly #raw: RawOptions;
  readonly #argv: readonly string[];

  /**
   * @param raw - the values, including fallbacks
   * @param argv - the command line up to `--`
   */
  constructor(entries: readonly OptionEntry[], raw: RawOptions, argv: readonly string[]) {
    this.#entries = entries;
    this.#raw = raw;
    this.#argv = argv;
  }

  /** Returns an option's value, or null if it has none. */
  optional<T>(flag: string, parse: Parse<T>): T | null {
    const text = this.#raw[toAttributeName(flag)];
    return typeof text === "string" ? this.#parse(flag, text, parse) : null;
  }

  /** Returns the values of a repeatable option. */
  list<T>(flag: string, parse: Parse<T>): readonly T[] {
    const texts = this.#raw[toAttributeName(flag)];
    return Array.isArray(texts) ? texts.map((text: string) => this.#parse(flag, text, parse)) : [];
  }

  /** Returns whether an option without a value was given. Commander stores a `--no-` option as false. */
  flag(flag: string): boolean {
    return this.#raw[toAttributeName(flag)] === !flag.startsWith("--no-");
  }

  /** Returns true for `--x`, false for `--no-x`, and null if neither was given. */
  toggle(flag: string): boolean | null {
    const value = this.#raw[toAttributeName(flag)];
    return typeof value === "boolean" ? value : null;
  }

  /**
   * Returns how the user last spelled an option, such as `-w` or `--workload`. Returns null if the option is
   * absent.
   */
  spelling(flag: string): string | null {
    const entry = this.#entries.find(({ flags }) => getLongFlag(flags) === flag);
    const shortFlag = entry?.flags.match(/^-\w(?=,)/)?.[0];
    for (const argument of this.#argv.toReversed()) {
      if (argument === flag || argument.startsWith(`${flag}=`)) return flag;
      // A short flag may have its value attached, as in `-wecho`.
      if (shortFlag !== undefined && argument.startsWith(shortFlag)) return shortFlag;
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
export function getLongFlag(flags: string): string {
  return /--[a-z0-9-]+/.exec(flags)?.[0] ?? flags;
}

/** Names an option as commander does: `--time-limit` → `timeLimit`, and `--no-ssh` → `ssh`. */
export function toAttributeName(flag: string): string {
  return flag.replace(/^--(no-)?/, "").replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
