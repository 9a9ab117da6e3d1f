/** The options for machine-readable results from `test`, `challenges` and `sweep`. */
import { flag, type OptionEntry } from "@gossip-glomers/engine/data";

const GROUP = "For CI, editors and coding agents:";

/**
 * Declares the options for Commander and the help text. `readResultRequest` parses their values separately.
 */
export const resultOptions: readonly OptionEntry[] = [
  { flags: "--json", description: "print only the verdict and the findings, as JSON", group: GROUP },
  { flags: "--junit <file>", description: "also write the results to a file, as JUnit XML", group: GROUP },
];

export const verboseOption = flag({
  flags: "--verbose",
  description: "print the full failure report instead of a one-screen summary",
});

/** A result file contains this reason until the command replaces it. */
export const NO_RESULT_YET = "The command was killed before it had a result, or is still running.";

const COMMANDS: readonly string[] = ["test", "challenges", "sweep"];

export interface ResultRequest {
  readonly command: string;
  readonly isJson: boolean;
  readonly junitFile: string | null;
  /**
   * The arguments without `--json` and `--junit`. The command for repeating a run should omit those options.
   */
  readonly argv: readonly string[];
}

/**
 * Reads `--json` and `--junit` without validating the other options, so that even an invalid command line
 * produces a result. Returns null for `--help`, and for commands that lack these options.
 *
 * @param argv - the arguments before `--`
 */
export function readResultRequest(argv: readonly string[]): ResultRequest | null {
  const command = argv.find((argument) => !argument.startsWith("-")) ?? "";
  if (!COMMANDS.includes(command) || argv.includes("--help") || argv.includes("-h")) return null;
  const isResultOption = (argument: string, index: number): boolean =>
    /^--(json$|junit$|junit=)/.test(argument) || argv[index - 1] === "--junit";
  return {
    command,
    isJson: argv.includes("--json"),
    junitFile: findValue(argv, "--junit"),
    argv: argv.filter((argument, index) => !isResultOption(argument, index)),
  };
}

/** Returns the path given to `maelstrom challenges --json`, without validating the other options. */
export function findRowsFilePath(argv: readonly string[]): string | null {
  const [command, subcommand] = argv.filter((argument) => !argument.startsWith("-"));
  const runsParts = command === "maelstrom" && subcommand === "challenges" && !argv.includes("--list");
  return runsParts ? findValue(argv, "--json") : null;
}

/** If an option is repeated, its last value wins. */
function findValue(argv: readonly string[], flag: string): string | null {
  const index = argv.findLastIndex((argument) => argument === flag || argument.startsWith(`${flag}=`));
  if (index < 0) return null;
  return (argv[index] === flag ? argv[index + 1] : argv[index]?.slice(flag.length + 1)) ?? null;
}
