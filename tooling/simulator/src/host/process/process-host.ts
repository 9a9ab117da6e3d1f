/** Nodes as child processes, started as Maelstrom starts them (MAELSTROM.md section 3). */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { access } from "node:fs/promises";
import { tmpdir } from "node:os";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { printExactJson } from "@gossip-glomers/history";
import { systemAdvice } from "@gossip-glomers/history/store";
import type { Clock } from "../../clock/clock.ts";
import type { Envelope } from "../../network/message.ts";
import type { SimulatedNetwork } from "../../network/simulated-network.ts";
import { FaultReporter, type Host, type HostEvents, type HostedNode } from "../host.ts";
import { post, quote } from "../printed.ts";
import { adopt, killGroup, marked, signalGroup } from "./process-groups.ts";
import {
  DEFAULT_BUDGET,
  type FloodBudget,
  type LineReader,
  type Reading,
  type ReadLimits,
  readLines,
} from "./read-lines.ts";
import { cannotStart, codeOf, examineProgram } from "./resolve-program.ts";

export interface ProcessHostOptions {
  /** The clock of the run; one of real time. */
  readonly clock: Clock;
  /** The program, relative to this process's working directory. */
  readonly bin: string;
  readonly args?: readonly string[];
  /** The nodes' working directory; Maelstrom's, the one for temporary files, if not given. */
  readonly cwd?: string;
  /** The nodes' environment; this process's if not given. */
  readonly env?: NodeJS.ProcessEnv;
  /** Stop reading a node after a fault, as Maelstrom does, where we would read on. */
  readonly muteOnFault?: boolean;
  /** How much of a node's output is read in a second. */
  readonly budget?: FloodBudget;
  /** Characters after which a line of output counts as one that never ends; 32 Mi if not given. */
  readonly maxLineLength?: number;
}

export class ProcessHost implements Host {
  readonly #options: ProcessHostOptions;

  constructor(options: ProcessHostOptions) {
    this.#options = options;
  }

  /** @throws {Error} which says what is wrong with the program and what to do, if it does not start. */
  async start(name: string, network: SimulatedNetwork, events: HostEvents): Promise<HostedNode> {
    const { clock, muteOnFault = false, budget = DEFAULT_BUDGET, maxLineLength = 2 ** 25 } = this.#options;
    const { child, doubt } = await this.#spawn();
    const { pid } = child;
    if (pid === undefined)
      throw cannotStart(this.#options.bin, "the system gave it no process id; try again");
    adopt(pid);
    const faults = new FaultReporter(name, events, muteOnFault);
    const context = { name, clock, network, events, faults, limits: { budget, maxLineLength }, doubt };
    const node = new NodeProcess(child, pid, context);
    network.attach(name, (message) => node.deliver(message));
    return node;
  }

  async #spawn(): Promise<{ readonly child: ChildProcessWithoutNullStreams; readonly doubt: string | null }> {
    const { bin, args = [], cwd = tmpdir(), env = process.env } = this.#options;
    const { path, doubt } = await examineProgram(bin);
    await access(cwd).catch(() => {
      throw cannotStart(bin, `its working directory ${cwd} does not exist; create it`);
    });
    try {
      // No shell, as in Maelstrom. `detached` makes the process the leader of a group: see `process-groups.ts`.
      const child = spawn(path, args, {
        cwd,
        env: marked(env),
        detached: true,
        stdio: ["pipe", "pipe", "pipe"],
      });
      await once(child, "spawn");
      return { child, doubt };
    } catch (error) {
      const advice = systemAdvice(error, "check its arguments, and whether it was built for this machine");
      throw cannotStart(bin, `the system refuses (${codeOf(error)}); ${advice}`);
    }
  }
}

/** As many lines of each stream are shown of a node that has died. */
const LAST_LINES = 32;

/** How long a dead node's pipes may stay open, held by a child that left its group, before they are given up. */
const PIPE_PATIENCE_MS = 1_000;

type StreamName = "stdout" | "stderr";

/** What a node process is connected to. */
interface NodeContext {
  readonly name: string;
  readonly clock: Clock;
  readonly network: SimulatedNetwork;
  readonly events: HostEvents;
  readonly faults: FaultReporter;
  readonly limits: ReadLimits;
  /** See `HostedNode.doubt`; null if there is none. */
  readonly doubt: string | null;
}

/** A node's streams and exit (MAELSTROM.md 2.6, 4.2). Unlike Maelstrom, this reads on after a fault. */
class NodeProcess implements HostedNode {
  readonly name: string;
  readonly doubt?: string;
  readonly pid: number;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #context: NodeContext;
  readonly #stdout: Reading;
  /** The last lines of each stream. */
  readonly #tails: { readonly [stream in StreamName]: string[] } = { stdout: [], stderr: [] };
  /** Settles when the process has died, its output has been read, and its death, if it was one, reported. */
  readonly #ended: Promise<void>;
  #killing: Promise<void> | null = null;
  #isPaused = false;

  constructor(child: ChildProcessWithoutNullStreams, pid: number, context: NodeContext) {
    this.name = context.name;
    if (context.doubt !== null) this.doubt = context.doubt;
    this.#child = child;
    this.pid = pid;
    this.#context = context;
    // Its reader has died; `#watch` says so.
    child.stdin.on("error", () => {});
    this.#stdout = this.#read("stdout", child.stdout, (line) => this.#print(line));
    const stderr = this.#read("stderr", child.stderr, (line) => context.events.log(this.name, line));
    const drained = Promise.all([this.#stdout.ended, stderr.ended]);
    this.#ended = this.#watch(drained);
  }

  get unfinishedLine(): string | undefined {
    const { unfinished } = this.#stdout;
    return unfinished === "" ? undefined : quote(unfinished);
  }

  deliver({ id, src, dest, body }: Envelope): void {
    const { stdin } = this.#child;
    // What is delivered in one turn of the event loop takes one system call.
    stdin.cork();
    process.nextTick(() => stdin.uncork());
    // Maelstrom's order of keys.
    stdin.write(`${printExactJson({ id, src, dest, body })}\n`);
  }

  pause(): void {
    if (this.#isPaused || this.#killing !== null) return;
    this.#isPaused = true;
    signalGroup(this.pid, "SIGSTOP");
  }

  resume(): void {
    if (!this.#isPaused || this.#killing !== null) return;
    this.#isPaused = false;
    this.#context.faults.excuseLateReplies(this.#context.clock);
    signalGroup(this.pid, "SIGCONT");
  }

  kill(): Promise<void> {
    this.#killing ??= this.#kill();
    return this.#killing;
  }

  async #kill(): Promise<void> {
    this.#context.network.detach(this.name);
    // A throttled stream would not reach its end.
    this.#child.stdout.resume();
    this.#child.stderr.resume();
    await killGroup(this.pid);
    await this.#ended;
    this.#context.faults.finish();
  }

  /** A line on stdout. It is ignored if the node has been killed but has not exited yet. */
  #print(line: string): void {
    const { network, faults } = this.#context;
    if (this.#killing !== null || faults.isMuted) return;
    post(line, network, faults);
  }

  #read(stream: StreamName, readable: Readable, take: (line: string) => void): Reading {
    const { clock, faults, limits } = this.#context;
    const tail = this.#tails[stream];
    const reader: LineReader = {
      line: (line) => {
        tail.push(quote(line));
        if (tail.length > LAST_LINES) tail.shift();
        take(line);
      },
      flood: (line, reason) => {
        if (this.#killing === null) faults.report({ fault: "flood", stream, line: quote(line), reason });
      },
      // Maelstrom never reads a mute node again. Another thread reads its stderr, so that goes on.
      isDeaf: () => stream === "stdout" && faults.isMuted,
      isLast: () =>
        this.#killing !== null || this.#child.exitCode !== null || this.#child.signalCode !== null,
    };
    return readLines(readable, reader, clock, limits);
  }

  async #watch(drained: Promise<unknown>): Promise<void> {
    const [code, signal] = await exit(this.#child);
    // It may have been dead before it was killed: then it did not die of SIGKILL.
    const diedByItself = this.#killing === null || signal !== "SIGKILL";
    // What the dead process started would keep its pipes open.
    await killGroup(this.pid);
    this.#child.stdout.resume();
    this.#child.stderr.resume();
    await withPatience(drained);
    this.#child.stdout.destroy();
    this.#child.stderr.destroy();
    this.#child.stdin.destroy();
    if (!diedByItself) return;
    this.#context.faults.report({ fault: "exited", code, signal, ...this.#tails });
  }
}

function exit(child: ChildProcessWithoutNullStreams): Promise<[code: number | null, signal: string | null]> {
  return new Promise((resolve) => {
    child.once("exit", (code, signal) => resolve([code, signal]));
  });
}

async function withPatience(work: Promise<unknown>): Promise<void> {
  const patience = new AbortController();
  const given = sleep(PIPE_PATIENCE_MS, undefined, { signal: patience.signal }).catch(() => {});
  await Promise.race([work, given]);
  patience.abort();
}
