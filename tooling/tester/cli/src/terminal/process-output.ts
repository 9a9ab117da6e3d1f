/**
 * The `Output` of a real process: results on stdout, errors on stderr, and a status in a terminal.
 *
 * Any text may quote a node or a user's file, so its control characters are escaped here.
 */
import { clearLine, moveCursor } from "node:readline";
import { escapeControls, escapeControlsExceptColours, wrapText } from "@gossip-glomers/report/terminal";
import { createSupportsHyperlinks } from "supports-hyperlinks";
import { shouldUseColours } from "./colour-support.ts";
import type { Output } from "./context.ts";
import { guardStream } from "./guard-stream.ts";
import { linkSourcePlaces } from "./source-links.ts";

/** The line width in a pipe, and in a terminal that reports a width of 0. */
const DEFAULT_COLUMNS = 100;

/** Also clears the scrollback, into which many terminals move the old screen. */
const CLEAR_SCREEN = "\u001b[2J\u001b[3J\u001b[H";

/** Patches both streams to escape GitHub Actions workflow commands, even when other code writes to them. */
export function createProcessOutput(sharedStdout: NodeJS.WriteStream, stderr: NodeJS.WriteStream): Output {
  guardStream(sharedStdout);
  const writeCommand = guardStream(stderr);
  // Capture the original `write`, so that we can still reach stdout after `--json` redirects other writers to
  // stderr.
  const write = sharedStdout.write.bind(sharedStdout);
  const stdout: NodeJS.WriteStream = Object.create(sharedStdout, { write: { value: write } });
  const columns = (): number => stdout.columns || DEFAULT_COLUMNS;
  const colours = shouldUseColours({
    isTerminal: stdout.isTTY === true,
    argv: process.argv,
    env: process.env,
  });
  // A dumb terminal, such as a shell in Emacs, cannot move its cursor.
  const interactive = stdout.isTTY === true && process.env.TERM !== "dumb";
  const escapeForStdout = colours ? escapeControlsExceptColours : escapeControls;
  const hasLinks = colours && createSupportsHyperlinks(stdout);
  let statusHeight = 0;
  const clear = (): void => {
    for (; statusHeight > 0; statusHeight--) {
      moveCursor(stdout, 0, -1);
      clearLine(stdout, 0);
    }
  };
  const directory = process.cwd();
  return {
    interactive,
    get columns() {
      return columns();
    },
    get rows() {
      return stdout.rows || undefined;
    },
    colours,
    print(text) {
      clear();
      const escaped = escapeForStdout(text);
      stdout.write(`${hasLinks ? linkSourcePlaces(escaped, directory) : escaped}\n`);
    },
    printError(text) {
      clear();
      stderr.write(`${escapeControls(text)}\n`);
    },
    printWorkflowCommand(command) {
      clear();
      writeCommand(command);
    },
    clearScreen() {
      clear();
      if (interactive) stdout.write(CLEAR_SCREEN);
    },
    status(line) {
      if (!interactive) return;
      clear();
      if (line === null) return;
      // Lines that scroll out of the window cannot be erased, so show only the last ones that fit.
      const maxHeight = (stdout.rows || Number.POSITIVE_INFINITY) - 1;
      const lines = wrapText(escapeForStdout(line), columns()).slice(-maxHeight);
      stdout.write(`${lines.join("\n")}\n`);
      statusHeight = lines.length;
    },
  };
}
