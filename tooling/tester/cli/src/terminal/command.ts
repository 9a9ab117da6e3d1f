/**
 * Defines a command of `glomers`. Each file in `commands/` has one, with its options, help and action:
 *
 *     export const clean = defineCommand({
 *       description: "Shows how much space the old runs of a store take. Deletes them only with --delete.",
 *       operands: [["[store]", "folder that contains the runs", "store"]],
 *       options: { keep: option({ … }), delete: flag({ … }) },
 *       read: ({ values, operands: [store] }) => ({ store, ...values }),
 *       run: ({ store, keep }, { output }) => …,
 *     });
 *
 * `read` validates the command line and `run` does the work, so tests can check parsing without running
 * anything. The command's name and one-line summary are in `commands/index.ts`.
 */
import {
  type OptionEntry,
  OptionReader,
  type OptionTable,
  type RawOptions,
  type ReadFile,
  readTable,
  type ValuesOf,
} from "@gossip-glomers/engine/data";
import type { Context } from "./context.ts";
import type { ExitCode } from "./exit-code.ts";

/** A command line that Commander has split into options and operands. No value is validated yet. */
export interface CommandLine {
  /** The options by long name, with defaults filled in. */
  readonly raw: RawOptions;
  /** The arguments before `--` that belong to no option. */
  readonly operands: readonly string[];
  /** All arguments before `--`. */
  readonly argv: readonly string[];
  /** The arguments after `--`. */
  readonly programArgs: readonly string[];
  /** The working directory. */
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  readonly readFile: ReadFile;
  readonly select?: Context["select"];
}

interface ReadInput<Table> extends CommandLine {
  /** The validated values of the command's `options`. */
  readonly values: ValuesOf<Table>;
  /** Reads the command's `moreOptions`. */
  readonly reader: OptionReader;
}

/** A command's help, and the arguments that it accepts besides options. */
export interface CommandSyntax {
  readonly description: string;
  readonly usage?: string;
  /** Names are in Commander's notation: `<folder>`, `[store]`, `<dirs...>`. */
  readonly operands?: readonly (readonly [name: string, description: string, fallback?: string])[];
  /** Examples and exit codes, printed below the options. */
  readonly help?: string;
  /** How to treat arguments that are neither options nor declared operands. The default is `reject`. */
  readonly extraArguments?: "reject" | "pass-to-program" | "pass-to-maelstrom";
  /**
   * Whether arguments after `--` are allowed. They are rejected unless the options name a program that takes
   * them.
   */
  readonly acceptsProgramArgs?: (raw: RawOptions) => boolean;
}

interface CommandDefinition<Table, Options> extends CommandSyntax {
  readonly options: Table;
  /** Options that are listed in the help, but that `read` parses itself, through `reader`. */
  readonly moreOptions?: readonly OptionEntry[];
  /** @throws {OptionError} if the arguments are invalid or contradict each other */
  readonly read: (input: ReadInput<Table>) => Options | Promise<Options>;
  readonly run: (options: Options, context: Context) => ExitCode | Promise<ExitCode>;
}

/** A command without its type parameters, so that all commands fit in one list. */
export interface Command extends CommandSyntax {
  readonly entries: readonly OptionEntry[];
  /** @throws {OptionError} if the command line is invalid */
  read(line: CommandLine): Promise<Invocation>;
}

/** A command with validated options, ready to run. */
export interface Invocation {
  readonly options: unknown;
  run(context: Context): ExitCode | Promise<ExitCode>;
}

export function defineCommand<Options, Table extends OptionTable<undefined>>(
  definition: CommandDefinition<Table, Options>,
): Command {
  const { options: table, moreOptions = [], read, run, ...syntax } = definition;
  const entries = [...Object.values<OptionEntry>(table), ...moreOptions];
  return {
    ...syntax,
    entries,
    async read(line) {
      const reader = new OptionReader(entries, line.raw, line.argv);
      const values = readTable(table, reader, undefined);
      const options = await read({ ...line, reader, values });
      return { options, run: (context) => run(options, context) };
    },
  };
}
