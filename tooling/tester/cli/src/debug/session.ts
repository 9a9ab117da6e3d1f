/** The interactive phase of `glomers debug`, in which the user steps through the replayed node. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { quoteLine } from "@gossip-glomers/report/terminal";
import type { Context } from "../terminal/context.ts";
import { addDebuggerHooks, type DebuggerDriver, type DebugTarget } from "./debuggers.ts";
import { replay } from "./replay.ts";
import type { ReplayTarget } from "./replay-target.ts";

interface SessionOptions {
  readonly program: Executable;
  readonly driver: DebuggerDriver;
  /** The device of the user's terminal. */
  readonly terminal: string;
  readonly isPaced: boolean;
}

/**
 * Replays the node under a debugger, and pauses before each input in `stopPoints`. Ends when the user quits.
 */
export async function runDebugSession(
  { node, transcript, stopPoints }: ReplayTarget,
  { program, driver, terminal, isPaced }: SessionOptions,
  { output, interruption, installDirectory }: Context,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "glomers-debug-"));
  const session = new AbortController();
  const endSession = (): void => session.abort();
  interruption.signal.addEventListener("abort", endSession, { once: true });
  const { signal } = session;

  let isAttached = false;
  const stopNode = async (target: DebugTarget): Promise<void> => {
    if (isAttached) return driver.stopAgain(target);
    isAttached = true;
    const debuggerProcess = await driver.attach(target);
    // A debugger in this terminal uses Ctrl-C to pause the program, so we must not exit on it.
    interruption.ignoresCtrlC = debuggerProcess !== null;
    if (debuggerProcess === null) return;
    if (debuggerProcess.exitCode === null) debuggerProcess.once("exit", endSession);
    else endSession();
  };

  const hookedProgram = {
    ...program,
    env: addDebuggerHooks(installDirectory, folder, terminal, program.env),
  };
  try {
    await replay(node, transcript, hookedProgram, {
      signal,
      isPaced,
      isUnderDebugger: () => isAttached,
      onInputsExhausted: () => {
        if (!interruption.ignoresCtrlC)
          output.printError(`${node} has received all messages up to its mistake. Press Ctrl-C to stop.`);
      },
      log: (line) => {
        if (isAttached) output.printError(`${node}: ${quoteLine(line)}`);
      },
      beforeInput: (input, { pid = 0 }) =>
        stopPoints.includes(input) ? stopNode({ pid, folder, output, signal }) : undefined,
    });
  } finally {
    interruption.ignoresCtrlC = false;
    rmSync(folder, { recursive: true, force: true });
  }
}
