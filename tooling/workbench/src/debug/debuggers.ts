/**
 * How each debugger gets hold of a node before its next message.
 *
 * Those for programs of the machine attach to the running process. pdb cannot, before Python 3.14, and Node's must be let in, so
 * these two languages have a hook in the node: `templates/debug` has a few lines that they load by themselves, before the node's program. So it
 * is started just as in the run, also by a script. Both wait for SIGUSR2, and write the number of their process into a file. Of a launcher
 * and what it launches, the last one counts.
 */

import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { OptionError } from "@gossip-glomers/engine";
import type { Output } from "../cli/context.ts";

export const DEBUGGERS = ["pdb", "node", "gdb", "lldb", "dlv", "attach"] as const;

export type DebuggerName = (typeof DEBUGGERS)[number];

/** The debugger for a program that nobody chose one for. */
export function languageOf(file: string): DebuggerName {
  const [first = ""] = readFileSync(file, "latin1").slice(0, 256).split("\n");
  if (!first.startsWith("#!")) return "attach";
  if (first.includes("python")) return "pdb";
  return /\b(node|tsx)\b/.test(first) ? "node" : "attach";
}

/** The terminal's name, by which another process can open it; null if there is none. */
export function terminalName(): string | null {
  const { status, stdout } = spawnSync("tty", { encoding: "utf8", stdio: ["inherit", "pipe", "ignore"] });
  return status === 0 ? stdout.trim() : null;
}

/** A node that is to be held. */
export interface Held {
  readonly pid: number;
  /** Where its hook writes. */
  readonly folder: string;
  readonly output: Output;
  readonly signal: AbortSignal;
}

/** Holds a node before its next message, the first time and later ones. */
export interface Holder {
  /** Settles when the node is held, or somebody says so. Answers with the debugger, if it runs in this terminal. */
  first(held: Held): Promise<ChildProcess | null>;
  /** Debuggers that are attached have breakpoints by then. */
  again(held: Held): Promise<void>;
}

export const holders: { readonly [name in DebuggerName]: Holder } = {
  pdb: {
    async first(held) {
      held.output.print(
        "pdb stops once the node has read the message. b LINE sets a breakpoint, c continues, q quits.\n",
      );
      await stopByHook(held);
      return null;
    },
    again: stopWhenIdle,
  },
  node: {
    async first(held) {
      const address = await stopNode(held);
      held.output.print(
        "sb('FILE', LINE) sets a breakpoint, c continues, repl evaluates variables, .exit quits.\n" +
          `Chrome (chrome://inspect) and editors can attach to ${address}, too.\n`,
      );
      return spawn(process.execPath, ["inspect", address], { stdio: "inherit" });
    },
    async again(held) {
      await stopNode(held);
    },
  },
  gdb: attaching("gdb", "-p"),
  lldb: attaching("lldb", "-p"),
  dlv: attaching("dlv", "attach"),
  attach: {
    async first(held) {
      const pid = workerOf(held.pid);
      held.output.print(
        `The node is process ${pid}. Attach your debugger to it and set a breakpoint, for example with\n` +
          `  gdb -p ${pid}\n  dlv attach ${pid}`,
      );
      await enter(held);
      return null;
    },
    again: enter,
  },
};

/**
 * The environment in which a node is to be started.
 *
 * @param home - where this program is
 * @param folder - for what the hook has to tell
 */
export function hooked(home: string, folder: string, terminal: string): NodeJS.ProcessEnv {
  const { env } = process;
  const hooks = join(home, "templates", "debug");
  return {
    ...env,
    PYTHONPATH: [hooks, env.PYTHONPATH].filter((path) => path !== undefined && path !== "").join(":"),
    PYTHONDONTWRITEBYTECODE: "1",
    NODE_OPTIONS: `${env.NODE_OPTIONS ?? ""} --require ${JSON.stringify(join(hooks, "stop.cjs"))}`,
    GLOMERS_STOP: folder,
    GLOMERS_TERMINAL: terminal,
  };
}

/** What a hook has written into a file of the folder; null if it did not within some seconds. */
async function awaitFile(folder: string, file: "pid" | "address"): Promise<string | null> {
  for (let waited = 0; waited < 10_000; waited += 50) {
    try {
      return readFileSync(join(folder, file), "utf8");
    } catch {
      await sleep(50);
    }
  }
  return null;
}

async function stopByHook({ folder }: Held): Promise<void> {
  const pid = await awaitFile(folder, "pid");
  if (pid === null)
    throw new OptionError("The node does not seem to be in this debugger's language; try --with attach");
  process.kill(Number(pid), "SIGUSR2");
}

/** Node may read a message before it hears of the signal, so it says when it has stopped. */
async function stopNode(held: Held): Promise<string> {
  rmSync(join(held.folder, "address"), { force: true });
  await stopByHook(held);
  return (await awaitFile(held.folder, "address")) ?? "127.0.0.1:9229";
}

/** It may still be in the last lines of what it did before, and would stop there. */
async function stopWhenIdle(held: Held): Promise<void> {
  await sleep(200);
  await stopByHook(held);
}

function attaching(command: string, flag: string): Holder {
  return {
    async first({ pid: leader, signal }) {
      const pid = workerOf(leader);
      const child = spawn(command, [flag, String(pid)], { stdio: "inherit" });
      const hasFailed = once(child, "spawn").then(
        () => false,
        () => true,
      );
      if (await hasFailed)
        throw new OptionError(`${command} cannot be started; install it, or use --with attach`);
      // A message that came before the debugger would be gone before there is a breakpoint.
      while (child.exitCode === null && !signal.aborted && !isTraced(pid)) await sleep(100);
      return child;
    },
    again: async () => {},
  };
}

async function enter({ output, signal }: Held): Promise<void> {
  output.print("Press Enter here to send the next message.");
  const lines = createInterface({ input: process.stdin });
  await lines.question("", { signal }).catch(() => {});
  lines.close();
}

/** A start script may have started the node's program in its own group; then that is the youngest there. */
function workerOf(pid: number): number {
  const group = ps("-eo", "pid=,pgid=").map((line) => line.trim().split(/\s+/).map(Number));
  return Math.max(pid, ...group.flatMap(([one = 0, leader]) => (leader === pid ? [one] : [])));
}

/** Linux says t of a process that a debugger has stopped, and macOS X of one that it watches. */
function isTraced(pid: number): boolean {
  return ps("-o", "stat=", "-p", String(pid)).some((state) => /^t|X/.test(state));
}

function ps(...args: readonly string[]): readonly string[] {
  try {
    return execFileSync("ps", args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }).split("\n");
  } catch {
    // It says nothing of a process that has ended.
    return [];
  }
}
