import type { ReadFile } from "@gossip-glomers/engine";
import type { ResultProgram, TestResult } from "@gossip-glomers/report/terminal";
import type { ExitCode } from "./exit-code.ts";
import type { Interruption } from "./interruption.ts";
import type { WatchSession } from "./watch-session.ts";

/**
 * Everything that a command needs from its process. `main.ts` supplies the real context, and tests supply
 * their own.
 */
export interface Context {
  readonly output: Output;
  /** Collects test results for `--json` and `--junit`. */
  readonly results?: ResultCollector;
  readonly interruption: Interruption;
  /** Present in a round of `--watch`. */
  readonly watch?: WatchSession;
  /** The working directory. Paths on the command line are relative to it. */
  readonly directory: string;
  /** The working directory of the user's shell. Set if a key press in watch mode started this command. */
  readonly shellDirectory?: string;
  readonly env: NodeJS.ProcessEnv;
  /** The version of `glomers`. */
  readonly version: string;
  /** Distinguishes builds of the same version. */
  readonly buildId?: string | undefined;
  /** The script that this process runs, for starting `glomers` again as a child process. */
  readonly entryPoint: string;
  /** The arguments before `--`. */
  readonly argv: readonly string[];
  /** The arguments after `--`, which are for the node's program. */
  readonly programArgs: readonly string[];
  /**
   * The folder where the CLI bundle is installed. It contains the templates, the playground and any bundled
   * solutions.
   */
  readonly installDirectory: string;
  /** Lets the user choose with the arrow keys, and returns the index. Absent without a terminal. */
  readonly select?: ((question: string, choices: readonly string[]) => Promise<number>) | undefined;
  /**
   * Waits for a key press, or returns null if the signal aborts first. Available only in watch mode in a
   * terminal.
   */
  readonly readKey?: ((signal: AbortSignal) => Promise<string | null>) | undefined;
  /** Runs another `glomers` command in this process, for example after a key press in watch mode. */
  readonly runCommand: (args: readonly string[], context: Context) => Promise<ExitCode>;
  /** Generates a seed for a run without `--seed`. */
  drawSeed(): number;
  /** Reads a text file that an option names. */
  readonly readFile: ReadFile;
}

interface ResultCollector {
  readonly isJson: boolean;
  setProgram(program: ResultProgram | null): void;
  /** Records why some tests could not run. */
  addError(message: string): void;
  add(describe: () => TestResult, tookMs?: number): void;
}

/** The destination of a command's text: a terminal, a pipe or a test. */
export interface Output {
  /** Whether stdout is a terminal. Only then does `status` show anything. */
  readonly interactive: boolean;
  /** The width of a line. It changes when the terminal is resized. */
  readonly columns: number;
  /** The height of the terminal. Undefined without one. */
  readonly rows?: number | undefined;
  /** Whether to use escape codes for colours. */
  readonly colours: boolean;
  /** Writes text and a newline to stdout. Control characters are escaped, except for our colours. */
  print(text: string): void;
  /** Writes text and a newline to stderr. Control characters are escaped. */
  printError(text: string): void;
  /**
   * Writes a GitHub Actions workflow command to stderr. The other methods escape text that looks like such a
   * command.
   */
  printWorkflowCommand(command: string): void;
  /** Clears the terminal. In a pipe it does nothing. */
  clearScreen(): void;
  /** Shows temporary text until the next call to any `Output` method. Pass null to clear the text. */
  status(text: string | null): void;
}
