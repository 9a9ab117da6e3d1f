/** Runs nodes as child processes, started as Maelstrom starts them (MAELSTROM.md section 3). */
import type { ChildProcess } from "node:child_process";
import { access } from "node:fs/promises";
import { tmpdir } from "node:os";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { JsonPool, printReceivedLine } from "@gossip-glomers/trace";
import { adviseOnSystemError } from "@gossip-glomers/trace/store";
import type { Clock } from "../../clock/clock.ts";
import type { Envelope } from "../../network/message.ts";
import type { SimulatedNetwork } from "../../network/simulated-network.ts";
import { FaultReporter } from "../fault-reporter.ts";
import type { Host, HostEvents, HostedNode } from "../host.ts";
import { classifyOverlongLine, quoteLine, quotePrefix, sendOutputLine } from "../node-output.ts";
import { adoptGroup, killGroup, signalGroup, withMarker } from "./process-groups.ts";
import { DEFAULT_RATE_LIMIT, type RateLimit } from "./rate-limiter.ts";
import { type LineReader, type OutputListener, type ReadLimits, readLines } from "./read-lines.ts";
import { createStartError, getErrorCode, isExecFormatError, resolveProgram } from "./resolve-program.ts";
import type { RunFolders } from "./run-folders.ts";
import { type PipedProcess, spawnWithPipes } from "./spawn-with-pipes.ts";

export interface ProcessHostOptions {
  /** The run's clock, which must run in real time. */
  readonly clock: Clock;
  /** The program, relative to this process's working directory. */
  readonly bin: string;
  readonly args?: readonly string[];
  /** Provides each node's GLOMERS_DATA_DIR, and the default working directory. */
  readonly folders?: RunFolders;
  /** If true, the nodes get no data directory, as on Maelstrom. */
  readonly isDiskless?: boolean;
  /** The nodes' working directory. Without `folders`, the default is the system's temporary directory. */
  readonly cwd?: string;
  /**
   * If true, runs a symlinked program under the link's path, as a shell does. Python needs that path to find
   * its virtual environment. By default we resolve the link first, as Maelstrom does.
   */
  readonly keepsName?: boolean;
  /** The nodes' environment. Defaults to that of this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** Applied to each line of a node's stderr. */
  readonly rewriteLog?: ((line: string) => string) | undefined;
  /** Whether to stop reading a node's stdout after its first fault, as Maelstrom does. */
  readonly muteOnFault?: boolean;
  /** The maximum rate at which each output stream is read. */
  readonly rateLimit?: RateLimit;
  /** The maximum length of a line of output, in UTF-16 code units. */
  readonly maxLineLength?: number;
  /** Called after each node's process is spawned. The process is a session leader. */
  readonly onSpawn?: (node: string, pid: number) => void;
}

const DEFAULT_MAX_LINE_LENGTH = 2 ** 25;

export class ProcessHost implements Host {
  readonly #options: ProcessHostOptions;
  readonly #bodies = new JsonPool();

  constructor(options: ProcessHostOptions) {
    this.#options = options;
  }

  /** @throws {Error} if the program does not start; the message says why, and how to fix it */
  async start(name: string, network: SimulatedNetwork, events: HostEvents): Promise<HostedNode> {
    const { bin, clock, muteOnFault = false } = this.#options;
    const { rateLimit = DEFAULT_RATE_LIMIT, maxLineLength = DEFAULT_MAX_LINE_LENGTH } = this.#options;
    const { piped, programWarning } = await this.#spawn(name);
    const { pid } = piped.child;
    if (pid === undefined) throw createStartError(bin, "the system gave it no process id; try again");
    adoptGroup(pid);
    this.#options.onSpawn?.(name, pid);
    const node = new NodeProcess(piped, pid, {
      name,
      clock,
      network,
      bodies: this.#bodies,
      events,
      faults: new FaultReporter(name, events, muteOnFault),
      limits: { rateLimit, maxLineLength },
      rewriteLog: this.#options.rewriteLog,
      programWarning,
    });
    network.attach(name, (message) => node.deliver(message));
    return node;
  }

  async #spawn(name: string): Promise<{
    readonly piped: PipedProcess;
    readonly programWarning: string | null;
  }> {
    const { bin, args = [], folders, isDiskless, env = process.env } = this.#options;
    const { path, programWarning } = await resolveProgram(bin);
    const cwd = this.#options.cwd ?? folders?.prepareWorkingDirectory(path, args) ?? tmpdir();
    const nodeEnv =
      folders === undefined || isDiskless
        ? env
        : { ...env, GLOMERS_DATA_DIR: folders.prepareDataDirectory(name) };
    await access(cwd).catch(() => {
      throw createStartError(bin, `its working directory ${cwd} does not exist; create it`);
    });
    try {
      // Like Maelstrom, use no shell. `detached` makes the child a group leader (see `process-groups.ts`).
      const options = { cwd, env: withMarker(withRustBacktrace(nodeEnv)), detached: true };
      const file = this.#options.keepsName ? bin : path;
      const piped = await spawnWithPipes(file, args, options).catch((error: unknown) => {
        // On Linux, a script without a shebang line falls back to the shell. On macOS, Node does not do that.
        if (programWarning === null || !isExecFormatError(error)) throw error;
        return spawnWithPipes("/bin/sh", [file, ...args], options);
      });
      return { piped, programWarning };
    } catch (error) {
      const advice = adviseOnSystemError(
        error,
        "check its arguments, and whether it was built for this machine",
      );
      throw createStartError(bin, `the system refuses (${getErrorCode(error)}); ${advice}`);
    }
  }
}

/** The number of lines of each stream that an `exited` fault includes. */
const MAX_TAIL_LINES = 32;

/** How long to wait for a dead node's pipes to close. A child that left its group can hold them open. */
const PIPE_CLOSE_TIMEOUT_MS = 1_000;

type StreamName = "stdout" | "stderr";

/** The parts of the run that a node process uses. */
interface NodeContext {
  readonly name: string;
  readonly clock: Clock;
  readonly network: SimulatedNetwork;
  readonly bodies: JsonPool;
  readonly events: HostEvents;
  readonly faults: FaultReporter;
  readonly limits: ReadLimits;
  readonly rewriteLog: ProcessHostOptions["rewriteLog"];
  /** See `HostedNode.programWarning`. */
  readonly programWarning: string | null;
}

/** Handles a node's streams and its exit (MAELSTROM.md 2.6, 4.2). */
class NodeProcess implements HostedNode {
  readonly name: string;
  readonly programWarning?: string;
  readonly pid: number;
  readonly #process: PipedProcess;
  readonly #context: NodeContext;
  readonly #stdout: LineReader;
  /** The last lines of each stream. */
  readonly #tails: { readonly [stream in StreamName]: string[] } = { stdout: [], stderr: [] };
  /**
   * Resolves when the process has exited, its output has been read, and an unexpected exit has been reported.
   */
  readonly #ended: Promise<void>;
  #killing: Promise<void> | null = null;
  #isPaused = false;

  constructor(piped: PipedProcess, pid: number, context: NodeContext) {
    this.name = context.name;
    if (context.programWarning !== null) this.programWarning = context.programWarning;
    this.#process = piped;
    this.pid = pid;
    this.#context = context;
    // Ignore write errors. They mean that the node has died, and `#awaitExit` reports that.
    piped.stdin.on("error", () => {});
    this.#stdout = this.#read("stdout", piped.stdout, (line) => this.#handleStdoutLine(line));
    const stderr = this.#read("stderr", piped.stderr, (line) => context.events.log(this.name, line));
    const drained = Promise.all([this.#stdout.ended, stderr.ended]);
    this.#ended = this.#awaitExit(drained);
  }

  get unfinishedLine(): string | undefined {
    const { unfinished } = this.#stdout;
    return unfinished === "" ? undefined : quoteLine(unfinished);
  }

  deliver(message: Envelope): void {
    const { stdin } = this.#process;
    // Corking batches the deliveries of one event-loop turn into one system call.
    stdin.cork();
    process.nextTick(() => stdin.uncork());
    stdin.write(`${printReceivedLine(message)}\n`);
  }

  pause(): void {
    if (this.#isPaused || this.#killing !== null) return;
    this.#isPaused = true;
    signalGroup(this.pid, "SIGSTOP");
  }

  resume(): void {
    if (!this.#isPaused || this.#killing !== null) return;
    this.#isPaused = false;
    this.#context.faults.tolerateLateReplies(this.#context.clock);
    signalGroup(this.pid, "SIGCONT");
  }

  kill(): Promise<void> {
    this.#killing ??= this.#kill();
    return this.#killing;
  }

  async #kill(): Promise<void> {
    this.#context.network.detach(this.name);
    // The rate limit may have paused these streams. Resume them, or they would never end.
    this.#process.stdout.resume();
    this.#process.stderr.resume();
    await killGroup(this.pid);
    await this.#ended;
    this.#context.faults.finish();
  }

  /** Handles a line on stdout. The output of a node that is being killed is ignored. */
  #handleStdoutLine(line: string): void {
    const { network, faults } = this.#context;
    if (this.#killing !== null || faults.isMuted) return;
    sendOutputLine(line, network, faults, undefined, this.#context.bodies);
  }

  #read(stream: StreamName, readable: Readable, handleLine: (line: string) => void): LineReader {
    const { clock, faults, limits, rewriteLog } = this.#context;
    const { child } = this.#process;
    const tail = this.#tails[stream];
    const addToTail = (quoted: string): void => {
      tail.push(quoted);
      if (tail.length > MAX_TAIL_LINES) tail.shift();
    };
    const listener: OutputListener = {
      onLine: (written) => {
        const line = stream === "stderr" && rewriteLog !== undefined ? rewriteLog(written) : written;
        addToTail(quoteLine(line));
        handleLine(line);
      },
      onOverlongLine: (prefix) => {
        addToTail(quotePrefix(prefix));
        if (this.#killing === null) faults.report(classifyOverlongLine(stream, prefix, limits.maxLineLength));
      },
      onFlood: (line, reason) => {
        if (this.#killing === null) faults.report({ fault: "flood", stream, line: quoteLine(line), reason });
      },
      // Maelstrom never reads a muted node's stdout again, but another of its threads keeps reading stderr.
      shouldStop: () => stream === "stdout" && faults.isMuted,
      isWriterDead: () => this.#killing !== null || child.exitCode !== null || child.signalCode !== null,
    };
    return readLines(readable, listener, clock, limits);
  }

  async #awaitExit(drained: Promise<unknown>): Promise<void> {
    const [code, signal] = await waitForExit(this.#process.child);
    // A node may die just before we kill it. Its exit status is then something other than SIGKILL.
    const diedByItself = this.#killing === null || signal !== "SIGKILL";
    // Kill the node's child processes too, because they would keep its pipes open.
    await killGroup(this.pid);
    this.#process.stdout.resume();
    this.#process.stderr.resume();
    await waitAtMost(PIPE_CLOSE_TIMEOUT_MS, drained);
    this.#process.stdout.destroy();
    this.#process.stderr.destroy();
    this.#process.stdin.destroy();
    if (!diedByItself) return;
    this.#context.faults.report({ fault: "exited", code, signal, ...this.#tails });
  }
}

function waitForExit(child: ChildProcess): Promise<[code: number | null, signal: string | null]> {
  return new Promise((resolve) => {
    child.once("exit", (code, signal) => resolve([code, signal]));
  });
}

/** Waits for `work`, but for at most `timeoutMs`. */
async function waitAtMost(timeoutMs: number, work: Promise<unknown>): Promise<void> {
  const controller = new AbortController();
  const timeout = sleep(timeoutMs, undefined, { signal: controller.signal }).catch(() => {});
  await Promise.race([work, timeout]);
  controller.abort();
}

/**
 * Enables Rust backtraces for panics, so that a panic inside a library shows the calling line in the node.
 * Backtraces for error values stay off, because they would slow down a correct node that gets many errors.
 */
function withRustBacktrace(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return env.RUST_BACKTRACE === undefined ? { RUST_LIB_BACKTRACE: "0", ...env, RUST_BACKTRACE: "1" } : env;
}
