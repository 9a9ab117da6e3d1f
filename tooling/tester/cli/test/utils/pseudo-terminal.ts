/** Runs the built `glomers` in a pseudo-terminal, and types into it. */
import { spawn } from "node:child_process";
import { stripVTControlCharacters } from "node:util";
import { shellQuote } from "@gossip-glomers/engine";
import { expect, onTestFinished } from "vitest";
import { bin, environment, WITH_PROCESS_RUN, waitFor } from "./glomers.ts";

/** Python's pty module is a portable way to get a terminal. */
const RELAY = "import pty, sys, os; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";

export interface Terminal {
  type(text: string): void;
  /** Waits until the text is printed, and returns all that was printed since the previous call. */
  waitForText(text: string): Promise<string>;
}

/** @param script - a shell script, in which `glomers` is the build */
export function openTerminal(directory: string, script: string): Terminal {
  // The terminal's width is 0 until stty sets it.
  const setUp = `stty cols 100 rows 40; glomers() { ${shellQuote(process.execPath)} ${shellQuote(bin)} "$@"; }`;
  const child = spawn("python3", ["-c", RELAY, "bash", "-c", `${setUp}\n${script}`], {
    cwd: directory,
    env: { ...environment, ...WITH_PROCESS_RUN, TERM: "xterm" },
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  let unread = "";
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    unread += chunk;
  });
  const readText = (): string => stripVTControlCharacters(unread).replaceAll("\r", "");
  return {
    type: (text) => child.stdin.write(text),
    async waitForText(text) {
      await waitFor(() => expect(readText()).toContain(text));
      const printed = readText();
      unread = "";
      return printed;
    },
  };
}
