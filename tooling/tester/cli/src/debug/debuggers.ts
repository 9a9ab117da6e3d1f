/**
 * Drivers that pause a node in a debugger before its next message.
 *
 * Native debuggers attach to the running process. pdb cannot attach before Python 3.14, and Node's inspector
 * must be opened from inside the process. For these two, we load a hook from `templates/files/debug` through
 * an environment variable. The node therefore starts exactly as in the original run, even through a wrapper
 * script.
 *
 * The hook writes its pid to a file and waits for SIGUSR2. If a launcher starts another process, the new pid
 * overwrites the launcher's.
 */

import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { createInterface } from "node:readline/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { OptionError } from "@gossip-glomers/engine";
import type { Output } from "../terminal/context.ts";

export const DEBUGGERS = ["pdb", "node", "gdb", "lldb", "dlv", "attach"] as const;

export type DebuggerName = (typeof DEBUGGERS)[number];

/** Chooses a debugger from the program's shebang. If `file` is itself a Python interpreter, chooses pdb. */
export function chooseDebugger(file: string): DebuggerName {
  if (/^python[\d.]*$/.test(basename(file))) return "pdb";
  const [firstLine = ""] = readFileSync(file, "latin1").slice(0, 256).split("\n");
  if (!firstLine.startsWith("#!")) return "attach";
  if (firstLine.includes("python")) return "pdb";
  return /\b(node|tsx)\b/.test(firstLine) ? "node" : "attach";
}

/** Returns the path of the terminal's device, which another process can open, or null without a terminal. */
export function findTerminalDevice(): string | null {
  const { status, stdout } = spawnSync("tty", { encoding: "utf8", stdio: ["inherit", "pipe", "ignore"] });
  return status === 0 ? stdout.trim() : null;
}

/** The running node to stop in the debugger. */
export interface DebugTarget {
  readonly pid: number;
  /** The folder to which the node's hook writes. */
  readonly folder: string;
  readonly output: Output;
  readonly signal: AbortSignal;
}

export interface DebuggerDriver {
  /**
   * Attaches the debugger and pauses the node. Resolves when the next message may be sent.
   *
   * @returns the debugger's process if it runs in this terminal, otherwise null
   */
  attach(target: DebugTarget): Promise<ChildProcess | null>;
  /** Stops the node before a later message. Native debuggers rely on the user's breakpoints instead. */
  stopAgain(target: DebugTarget): Promise<void>;
}

export const DRIVERS: { readonly [name in DebuggerName]: DebuggerDriver } = {
  pdb: {
    async attach(target) {
      target.output.print(
        "pdb stops once the node has read the message. b LINE sets a breakpoint, c continues, q quits.\n",
      );
      await stopByHook(target);
      return null;
    },
    stopAgain: stopWhenIdle,
  },
  node: {
    async attach(target) {
      const address = await stopNode(target);
      target.output.print(
        "sb('FILE', LINE) sets a breakpoint, c continues, repl evaluates variables, .exit quits.\n" +
          `Chrome (chrome://inspect) and editors can attach to ${address}, too.\n`,
      );
      return spawn(process.execPath, ["inspect", address], { stdio: "inherit" });
    },
    async stopAgain(target) {
      await stopNode(target);
    },
  },
  gdb: createNativeDriver("gdb", "-p"),
  lldb: createNativeDriver("lldb", "-p"),
  dlv: createNativeDriver("dlv", "attach"),
  attach: {
    async attach(target) {
      const pid = findNodePid(target.pid);
      target.output.print(
        `The node is process ${pid}. Attach your debugger to it and set a breakpoint, for example with\n` +
          `  gdb -p ${pid}\n  dlv attach ${pid}`,
      );
      await waitForEnter(target);
      return null;
    },
    stopAgain: waitForEnter,
  },
};

/**
 * Returns the environment that makes Python and Node load the hooks.
 *
 * @param home - the root of this package
 * @param folder - the folder to which the hooks write
 */
export function addDebuggerHooks(
  home: string,
  folder: string,
  terminal: string,
  ownEnv: NodeJS.ProcessEnv = {},
): NodeJS.ProcessEnv {
  const env = { ...process.env, ...ownEnv };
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

/** Polls for a file that the hook writes, and returns its content, or null after 10 s. */
async function waitForHookFile(folder: string, file: "pid" | "address"): Promise<string | null> {
  for (let waitedMs = 0; waitedMs < 10_000; waitedMs += 50) {
    try {
      return readFileSync(join(folder, file), "utf8");
    } catch {
      await sleep(50);
    }
  }
  return null;
}

async function stopByHook({ folder }: DebugTarget): Promise<void> {
  const pid = await waitForHookFile(folder, "pid");
  if (pid === null)
    throw new OptionError("The node does not seem to be in this debugger's language; try --with attach");
  process.kill(Number(pid), "SIGUSR2");
}

/**
 * Signals a Node.js process to pause, then waits until the hook writes the inspector's address. Without this
 * wait, the process could read a message before handling the signal.
 */
async function stopNode(target: DebugTarget): Promise<string> {
  rmSync(join(target.folder, "address"), { force: true });
  await stopByHook(target);
  return (await waitForHookFile(target.folder, "address")) ?? "127.0.0.1:9229";
}

/** Waits briefly first. Otherwise the node could stop in the last lines of the previous handler. */
async function stopWhenIdle(target: DebugTarget): Promise<void> {
  await sleep(200);
  await stopByHook(target);
}

function createNativeDriver(command: string, flag: string): DebuggerDriver {
  return {
    async attach({ pid: leader, signal }) {
      const pid = findNodePid(leader);
      const child = spawn(command, [flag, String(pid)], { stdio: "inherit" });
      const hasFailed = once(child, "spawn").then(
        () => false,
        () => true,
      );
      if (await hasFailed)
        throw new OptionError(`${command} cannot be started; install it, or use --with attach`);
      // Wait for the debugger to attach, or the node would handle the message before the user can set a
      // breakpoint.
      while (child.exitCode === null && !signal.aborted && !isTraced(pid)) await sleep(100);
      return child;
    },
    stopAgain: async () => {},
  };
}

async function waitForEnter({ output, signal }: DebugTarget): Promise<void> {
  output.print("Press Enter here to send the next message.");
  const lines = createInterface({ input: process.stdin });
  await lines.question("", { signal }).catch(() => {});
  lines.close();
}

/**
 * Returns the highest process id in the group that `pid` leads. `pid` itself may be a start script that runs
 * the node as its child.
 */
function findNodePid(pid: number): number {
  let highest = pid;
  for (const line of runPs("-eo", "pid=,pgid=")) {
    const [member = 0, leader] = line.trim().split(/\s+/).map(Number);
    if (leader === pid) highest = Math.max(highest, member);
  }
  return highest;
}

/** In `ps`, a traced process has the state `t` on Linux and the flag `X` on macOS. */
function isTraced(pid: number): boolean {
  return runPs("-o", "stat=", "-p", String(pid)).some((state) => /^t|X/.test(state));
}

function runPs(...args: readonly string[]): readonly string[] {
  try {
    return execFileSync("ps", args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }).split("\n");
  } catch {
    // `ps` fails if the process has exited.
    return [];
  }
}
