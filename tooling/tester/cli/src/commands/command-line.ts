/**
 * Parses the command line and dispatches to a command.
 *
 * Commander does the parsing and prints the help. As in Maelstrom, a bad command line exits with 254, and
 * everything after `--` belongs to the node's program.
 */
import { OptionError, type RawOptions } from "@gossip-glomers/engine/data";
import { splitAtTerminator } from "@gossip-glomers/runner/split-arguments";
import { Command as Commander, CommanderError, Option } from "commander";
import type { Command, CommandLine, Invocation } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { applyCliName } from "../terminal/detect-cli-name.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { normalizeArguments } from "../terminal/normalize-arguments.ts";
import {
  getHelpHint,
  readProgramOperands,
  rejectOperands,
  rejectProgramArgs,
  suggestCommand,
} from "../terminal/operands.ts";
import { getWindowsWarning } from "../terminal/windows.ts";
import { type CommandEntry, commands, LAST_HEADING, programDescription, programHelp } from "./index.ts";

/** Every command accepts this option, before or after its name. It affects the output, never a run. */
const NO_COLOR = { flags: "--no-color", description: "disable colours, like NO_COLOR=1 in the environment" };

type ProgramContext = Pick<
  Context,
  "version" | "buildId" | "output" | "directory" | "entryPoint" | "env" | "readFile" | "select"
>;

type SplitArguments = Pick<CommandLine, "argv" | "programArgs">;

/** Called with the selected command, its full name (`maelstrom test`) and the parsed arguments. */
type Dispatch = (
  command: Command,
  name: string,
  parsed: Pick<CommandLine, "raw" | "operands">,
) => Promise<void>;

/**
 * Runs the command that `args` selects.
 *
 * @param args - the process's arguments, without `node` and the script
 * @param invoke - runs the command once its options are validated
 * @param onRejected - receives the reason for exit code 254
 * @returns the command's exit code, or 254 after printing why the command line is invalid
 */
export async function runCommandLine(
  args: readonly string[],
  context: ProgramContext,
  invoke: (invocation: Invocation, name: string) => ExitCode | Promise<ExitCode>,
  onRejected: (message: string) => void = () => {},
): Promise<ExitCode> {
  const { output, directory, env, readFile, select, buildId } = context;
  const [argv, programArgs] = splitAtTerminator(args);
  let code: ExitCode = exitCode.valid;
  const program = createRootCommand(context);
  await addCommands(program, commands, { argv, programArgs }, async (command, name, parsed) => {
    const warning = getWindowsWarning(name);
    if (warning !== null) output.printError(warning);
    const invocation = await command.read({ ...parsed, argv, programArgs, directory, env, readFile, select });
    code = await invoke(invocation, name);
  });
  try {
    const suggestion = suggestCommand(argv[0]);
    if (suggestion !== null) throw new OptionError(`glomers: unknown command '${argv[0]}'. ${suggestion}`);
    await program.parseAsync([...normalizeArguments(program, argv)], { from: "user" });
    return code;
  } catch (error) {
    if (error instanceof OptionError) {
      output.printError(error.message);
      onRejected(error.message);
      return exitCode.badArguments;
    }
    if (!(error instanceof CommanderError)) throw error;
    // Print the build id to stderr, because scripts read all of stdout as the version.
    if (error.code === "commander.version" && buildId !== undefined) output.printError(`build ${buildId}`);
    // Commander has already printed its message. It also throws after --help and --version, with code 0.
    if (error.exitCode === 0) return exitCode.valid;
    onRejected(error.message);
    return exitCode.badArguments;
  }
}

function createRootCommand(context: ProgramContext): Commander {
  const { output, version } = context;
  const program = new Commander("glomers")
    .description(programDescription)
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print this help")
    .commandsGroup(LAST_HEADING)
    .helpCommand("help [command]", "print help for a command")
    // Options after a command belong to it: `maelstrom install --version 0.2.3` does not print our version.
    .enablePositionalOptions()
    .addHelpText("after", programHelp)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => output.print(applyCliName(text.trimEnd(), context)),
      // Without a command, the help goes to stderr.
      writeErr: (text) => output.printError(applyCliName(text.trimEnd(), context)),
      outputError: (text, write) => write(text.replace(/^error: /, "glomers: ")),
      getOutHelpWidth: () => output.columns,
      getErrHelpWidth: () => output.columns,
      getOutHasColors: () => output.colours,
      getErrHasColors: () => output.colours,
    })
    .configureHelp({ minWidthToWrap: 20 })
    .showHelpAfterError(getHelpHint());
  program.option(NO_COLOR.flags, NO_COLOR.description);
  return program;
}

/**
 * Configure `parent` fully before calling this. Commander copies the parent's settings into each subcommand
 * at creation.
 */
async function addCommands(
  parent: Commander,
  entries: readonly CommandEntry[],
  args: SplitArguments,
  dispatch: Dispatch,
): Promise<void> {
  for (const entry of entries) {
    const parser = parent.command(entry.name, { hidden: entry.summary === "" }).summary(entry.summary);
    if (entry.heading !== undefined) parser.helpGroup(entry.heading);
    parser.addOption(new Option(NO_COLOR.flags).hideHelp());
    // Load only the commands that the command line names, so that `check` starts quickly.
    if (!args.argv.includes(entry.name)) continue;
    if ("load" in entry) {
      const command = await entry.load();
      configureParser(parser, command, args);
      parser.action(() => {
        const operands =
          command.extraArguments === "pass-to-program"
            ? readProgramOperands(parser, args.argv)
            : readOperands(parser);
        return dispatch(command, entry.name, { raw: parser.opts<RawOptions>(), operands });
      });
    } else {
      parser.description(entry.description).usage("COMMAND").addHelpText("after", entry.help);
      parser.helpCommand("help [command]", "print help for a command");
      await addCommands(parser, entry.commands, args, (command, name, parsed) =>
        dispatch(command, `${entry.name} ${name}`, parsed),
      );
    }
  }
}

/** Registers a command's help, operands and options with Commander. */
function configureParser(parser: Commander, command: Command, { argv, programArgs }: SplitArguments): void {
  const { usage, help, operands = [], extraArguments = "reject" } = command;
  parser.description(command.description);
  if (usage !== undefined) parser.usage(usage);
  if (help !== undefined) parser.addHelpText("after", `\n${help}`);
  for (const [name, description, fallback] of operands) parser.argument(name, description, fallback);
  for (const { flags, description, fallback, repeatable, group = "Options:" } of command.entries) {
    const option = new Option(flags, description).helpGroup(group);
    if (fallback !== undefined) option.default(fallback, fallback);
    if (repeatable === true) {
      option.argParser((text, previous: readonly string[] = []) => [...previous, text]);
    }
    parser.addOption(option);
  }

  if (extraArguments === "pass-to-maelstrom") {
    // Maelstrom validates its own options.
    parser.allowExcessArguments().allowUnknownOption();
    return;
  }
  if (extraArguments === "pass-to-program") parser.allowExcessArguments();
  else if (operands.length === 0) rejectOperands(parser, argv);
  const hasProgram = (): boolean => command.acceptsProgramArgs?.(parser.opts<RawOptions>()) === true;
  rejectProgramArgs(parser, programArgs, hasProgram);
}

/** Returns the operands as a flat list. If the user omitted an operand, uses its default, if there is one. */
function readOperands(parser: Commander): readonly string[] {
  const declaredCount = parser.registeredArguments.length;
  if (declaredCount === 0) return parser.args;
  const values: readonly unknown[] = parser.processedArgs.slice(0, declaredCount);
  return values.flat().filter((value) => typeof value === "string");
}
