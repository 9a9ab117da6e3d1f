/** The lifecycle of the nodes, from start and init to restart and shutdown (MAELSTROM.md section 2). */

import {
  type ClockSkew,
  type Crash,
  type CrashPoint,
  type Nanoseconds,
  printExactJson,
  type SetupFailure,
} from "@gossip-glomers/trace";
import { MalformedReply } from "../client/call.ts";
import { RpcTimeout } from "../client/network-client.ts";
import type { Host, HostedNode } from "../host/host.ts";
import { classifyUnfinishedLine } from "../host/node-output.ts";
import { seconds } from "../vocabulary.ts";
import { type ClientContext, type OpenClient, openClient } from "./client-threads.ts";
import type { ExitFault, NodeRecorder } from "./node-recorder.ts";

type ClusterContext = ClientContext & {
  readonly clock: { now(): Nanoseconds };
  /** See `SimulationConfig`. */
  readonly maelstromCompat?: boolean;
};

/** Resolves when it is the node's turn. */
type WaitForTurn = (node: string) => Promise<void>;

const INIT_TIMEOUT_NS = seconds(10);

const LIBRARY_INIT_ADVICE = "The library replies to init once every onInit hook has finished.";

const LIBRARY_SETUP_ADVICE = "The library replies to a request once its handler has finished.";

const MAX_EXCERPT_CHARS = 200;

/** A node failed to initialise or to complete the workload's setup, so the run cannot proceed. */
export class SetupError extends Error {
  override readonly name: string = "SetupError";
  readonly failure: SetupFailure;

  /** @param hints - complete sentences with details that only the host knows */
  constructor(failure: SetupFailure, description: string, hints: readonly string[]) {
    super([`${failure.node} ${description}`, ...hints].join("\n"));
    this.failure = failure;
  }
}

/**
 * Tracks the state of each node:
 *
 *     state     recorded in            entered by               left by
 *     running   none of the below      start, resume, restart   pause, kill, an exit
 *     paused    `#paused`              pause                    resume, kill
 *     halted    `#haltedAt`            halt                     kill
 *     down      `#down`                kill                     restart
 *     exited    `#recorder.hasExited`  the node's own exit      nothing
 *
 * Call `start` and `initialise` (or else `startStaggered`), then `setUpClients`. After that, calls of `pause`,
 * `resume`, `kill` and `restart` must not overlap. The class does not check this: it relies on the nemesis,
 * which is one thread and so has one operation in flight. A restarting node counts as down until its host has
 * started it, and as running from then on, even before it has replied to `init`.
 *
 * Only `halt` and `shutDown` may be called while another call is in progress: a node's event and the end of a
 * run can come at any time.
 */
export class Cluster {
  readonly #context: ClusterContext;
  readonly #host: Host;
  readonly #recorder: NodeRecorder;
  readonly #maxDown: number;
  /** The most recent instance of each node. The entry remains after the node is killed. */
  readonly #instances = new Map<string, Promise<HostedNode>>();
  /** The nodes that can be halted: those that have been set up since their latest start. */
  readonly #ready = new Map<string, HostedNode>();
  readonly #haltedAt = new Map<string, CrashPoint>();
  readonly #paused = new Set<string>();
  readonly #down = new Set<string>();
  /** The client that set up each node. It repeats the setup after a restart. */
  readonly #setupClients = new Map<string, OpenClient>();
  /** The network clients to close at shutdown. */
  readonly #clients = new Set<{ close(): void }>();
  #isShuttingDown = false;

  /** @param maxDown - `halt` and `kill` spare further nodes while this many are down or restarting */
  constructor(
    context: ClusterContext,
    host: Host,
    recorder: NodeRecorder,
    maxDown: number = context.nodes.length,
  ) {
    this.#maxDown = maxDown;
    this.#context = context;
    this.#host = host;
    this.#recorder = recorder;
  }

  /** Starts all nodes. Finish this before any `init`, or a node could send to a peer that is missing. */
  async start(): Promise<void> {
    await Promise.all(this.#context.nodes.map((node) => this.#start(node)));
  }

  /**
   * Sends `init` to every node, as its first message.
   * @throws {SetupError} if a node does not reply with `init_ok` in time
   */
  async initialise(): Promise<void> {
    await Promise.all(this.#context.nodes.map((node) => this.#initialise(node)));
  }

  /**
   * Starts each node at its own time, and sends it `init` at once. On Maelstrom, `init` is already waiting
   * when a process has booted, so neither a timer nor a peer's message comes before it.
   * @throws {SetupError} if a node does not reply with `init_ok` in time
   */
  async startStaggered(waitForTurn: WaitForTurn): Promise<void> {
    const { nodes, network } = this.#context;
    const boot = async (node: string): Promise<void> => {
      network.holdMessages(node);
      await waitForTurn(node);
      await this.#start(node);
      const initialised = this.#initialise(node);
      network.releaseMessages(node);
      await initialised;
    };
    await Promise.all(nodes.map(boot));
  }

  /**
   * Runs the workload's setup, with one client per node that stays open until shutdown.
   * @throws {SetupError} if the setup of a node fails
   */
  async setUpClients(waitForTurn?: WaitForTurn): Promise<void> {
    const clients = this.#context.nodes.map((node) => openClient(this.#context, node));
    for (const client of clients) {
      this.#clients.add(client.network);
      this.#setupClients.set(client.node, client);
    }
    const setUp = async (client: OpenClient): Promise<void> => {
      if (waitForTurn !== undefined) await waitForTurn(client.node);
      await this.#setUp(client);
    };
    await Promise.all(clients.map(setUp));
    await this.#applyToEach(this.#context.nodes, (hosted) => void this.#ready.set(hosted.name, hosted));
  }

  /** Pauses those of `nodes` that are running, and returns them. */
  async pause(nodes: readonly string[]): Promise<readonly string[]> {
    const running = nodes.filter((node) => this.#isAlive(node) && !this.#paused.has(node));
    for (const node of running) this.#paused.add(node);
    return this.#applyToEach(running, (hosted) => hosted.pause());
  }

  /** Resumes those of `nodes` that are paused, and returns them. */
  async resume(nodes: readonly string[]): Promise<readonly string[]> {
    const paused: string[] = [];
    for (const node of nodes) {
      if (this.#paused.delete(node)) paused.push(node);
    }
    return this.#applyToEach(paused, (hosted) => hosted.resume());
  }

  /**
   * Stops a node in the middle of a step. Returns true on success, and the caller must then call `crash`.
   * Never halts a restarting node, because the nemesis is waiting for that node's reply to `init`.
   */
  halt(node: string, point: CrashPoint): boolean {
    const hosted = this.#ready.get(node);
    if (hosted?.halt === undefined || !this.#isAlive(node) || !this.#mayGoDown(node)) return false;
    this.#ready.delete(node);
    this.#haltedAt.set(node, point);
    hosted.halt();
    return true;
  }

  isHalted(node: string): boolean {
    return this.#haltedAt.has(node);
  }

  /** Kills the given nodes if they are alive. Returns each killed node's crash point and lost disk writes. */
  async crash(nodes: readonly string[], losesPower: boolean): Promise<ReadonlyMap<string, Crash>> {
    const crashes = new Map<string, Crash>();
    for (const node of await this.kill(nodes)) {
      const isSimulated = losesPower && this.#host.hasRealFiles !== true;
      const lost = isSimulated ? (this.#host.losePower?.(node) ?? []) : null;
      crashes.set(node, { point: this.#haltedAt.get(node) ?? null, lost });
      this.#haltedAt.delete(node);
    }
    return crashes;
  }

  skewClock(node: string, skew: ClockSkew | null): void {
    this.#host.skewClock?.(node, skew);
  }

  /**
   * Kills those of `nodes` that are alive, and returns them. They lose their state, and messages to them are
   * dropped, except for the few that `maelstromCompat` keeps.
   */
  async kill(nodes: readonly string[]): Promise<readonly string[]> {
    const running: string[] = [];
    for (const node of nodes) {
      if (!this.#isAlive(node) || !this.#mayGoDown(node)) continue;
      running.push(node);
      this.#down.add(node);
      this.#ready.delete(node);
      this.#paused.delete(node);
    }
    return this.#applyToEach(running, (hosted) => {
      // The address comes back up when the host attaches the restarted node to the network.
      this.#context.network.takeDown(hosted.name, this.#context.maelstromCompat);
      return hosted.kill();
    });
  }

  /**
   * Restarts those of `nodes` that were killed, and returns them. Each starts without state, and gets `init`
   * again. It then gets the workload's setup or, with `maelstromCompat`, the messages that were kept for it.
   * @throws {SetupError} if a node fails to come back
   */
  async restart(nodes: readonly string[]): Promise<readonly string[]> {
    const down = nodes.filter((node) => this.#down.has(node));
    await Promise.all(down.map((node) => this.#restart(node)));
    return down;
  }

  /** Lets the host examine each node, once the last phase is over. */
  async inspect(): Promise<void> {
    await this.#applyToEach(this.#context.nodes, (hosted) => {
      hosted.inspect?.();
      this.#reportUnterminatedReply(hosted);
    });
  }

  /** Closes the clients and kills the nodes. Returns a warning for each node that could not be killed. */
  async shutDown(): Promise<readonly string[]> {
    this.#isShuttingDown = true;
    for (const client of this.#clients) client.close();
    const kills = [...this.#instances].map(async ([node, instance]) => {
      // A node that failed to start has nothing to kill.
      const hosted = await instance.catch(() => null);
      try {
        await hosted?.kill();
        return null;
      } catch (error) {
        return `${node} could not be killed: ${error}`;
      }
    });
    const warnings = await Promise.all(kills);
    return warnings.filter((warning) => warning !== null);
  }

  /**
   * Reports a reply that lacks its newline. Skips dead and paused nodes, which may have been stopped
   * mid-write.
   */
  #reportUnterminatedReply({ name, unfinishedLine }: HostedNode): void {
    if (unfinishedLine === undefined || !this.#isAlive(name) || this.#paused.has(name)) return;
    const fault = classifyUnfinishedLine(unfinishedLine);
    if (fault !== null) this.#recorder.fault(name, fault);
  }

  #start(node: string): Promise<HostedNode> {
    const start = this.#host.start(node, this.#context.network, this.#recorder);
    this.#instances.set(node, start);
    return start;
  }

  async #restart(node: string): Promise<void> {
    const hosted = await this.#start(node);
    this.#down.delete(node);
    // Shutdown has closed all clients. A new one would wait for its reply beyond the end of the run.
    if (this.#isShuttingDown) return;
    await this.#initialise(node);
    this.#context.network.deliverBacklog(node);
    const client = this.#setupClients.get(node);
    if (client !== undefined && this.#context.maelstromCompat !== true) await this.#setUp(client);
    this.#ready.set(node, hosted);
  }

  /**
   * Whether `#maxDown` allows taking this node down. A halted node counts as down until its setup finishes
   * again, because it may still be recovering.
   */
  #mayGoDown(node: string): boolean {
    const downCount = this.#context.nodes.length - this.#ready.size;
    return !this.#ready.has(node) || downCount < this.#maxDown;
  }

  /** A node that exited by itself stays dead, so that the nemesis cannot hide the crash by a restart. */
  #isAlive(node: string): boolean {
    return !this.#down.has(node) && !this.#recorder.hasExited(node);
  }

  async #applyToEach(
    nodes: readonly string[],
    action: (hosted: HostedNode) => void | Promise<void>,
  ): Promise<readonly string[]> {
    await Promise.all(nodes.map(async (node) => action(await this.#getInstance(node))));
    return nodes;
  }

  #getInstance(node: string): Promise<HostedNode> {
    const start = this.#instances.get(node);
    return start ?? Promise.reject(new RangeError(`Cluster: there is no node ${node}; start it first`));
  }

  async #initialise(node: string): Promise<void> {
    const client = this.#context.connect();
    this.#clients.add(client);
    const request = { type: "init", node_id: node, node_ids: this.#context.nodes };
    const reply = await this.#failOnExit(
      node,
      "before it replied to init",
      client.request(node, request, INIT_TIMEOUT_NS).catch(timeoutToNull),
    );
    this.#clients.delete(client);
    client.close();
    if (reply?.type === "init_ok") return;
    const description =
      reply === null
        ? `did not reply to init within ${INIT_TIMEOUT_NS / 1e9} s`
        : `replied to init with ${printExactJson(reply)}`;
    const hints = await this.#collectHints(node);
    const output = await this.#describeOutput(node);
    if (output.usesLibrary && reply === null) hints.push(LIBRARY_INIT_ADVICE);
    const problem = reply === null ? "timeout" : "wrong-type";
    throw new SetupError({ node, problem, type: "init", msgId: 1, ...output }, description, hints);
  }

  async #setUp({ node, network, workload }: OpenClient): Promise<void> {
    const setup = workload.setup?.().catch(async (error: unknown) => {
      const { type, msg_id } = network.lastRequest;
      const reason = describeSetupFailure(String(type), error);
      const description = `could not be set up for ${this.#context.workload.name}: ${reason}`;
      const hints = await this.#collectHints(node);
      const output = await this.#describeOutput(node);
      const problem = classifySetupError(error);
      if (error instanceof MalformedReply) hints.push(`Its reply was ${printExactJson(error.reply)}`);
      if (output.usesLibrary && problem === "timeout") hints.push(LIBRARY_SETUP_ADVICE);
      const request = { type: String(type), msgId: Number(msg_id) };
      throw new SetupError({ node, problem, ...request, ...output }, description, hints);
    });
    await this.#failOnExit(node, "while its client was set up", setup);
  }

  /**
   * Waits for `work`, but fails as soon as the node exits, without waiting for a timeout.
   *
   * Calls for the same node must not overlap, because the recorder keeps only one exit listener per node. If
   * `work` finishes first, the listener stays registered, and `exit` may reject later. That rejection is
   * harmless, because `Promise.race` has attached a handler.
   */
  #failOnExit<T>(node: string, when: string, work: T | Promise<T>): Promise<T> {
    const exit = this.#recorder.waitForExit(node).then(async (fault): Promise<never> => {
      const hints = await this.#collectHints(node);
      throw new SetupError({ node, problem: "exit" }, `${describeExit(fault)} ${when}`, hints);
    });
    return Promise.race([work, exit]);
  }

  async #describeOutput(node: string): Promise<{ hasUnfinishedLine: boolean; usesLibrary: boolean }> {
    const { unfinishedLine, usesLibrary = false } = await this.#getInstance(node);
    return { hasUnfinishedLine: unfinishedLine !== undefined, usesLibrary };
  }

  /** Collects hints about why a node failed to start, beyond what the trace shows. */
  async #collectHints(node: string): Promise<string[]> {
    const { unfinishedLine, programWarning } = await this.#getInstance(node);
    const hints: string[] = [];
    if (unfinishedLine !== undefined) {
      const excerpt = JSON.stringify(unfinishedLine.slice(0, MAX_EXCERPT_CHARS));
      hints.push(
        "Its last output has no newline, so it was not read; end each message with a newline. " +
          `The output: ${excerpt}`,
      );
    }
    if (programWarning !== undefined) hints.push(programWarning);
    return hints;
  }
}

function classifySetupError(error: unknown): Exclude<SetupFailure["problem"], "exit"> {
  if (error instanceof RpcTimeout) return "timeout";
  return error instanceof MalformedReply ? "malformed-reply" : "wrong-type";
}

function timeoutToNull(error: unknown): null {
  if (error instanceof RpcTimeout) return null;
  throw error;
}

function describeExit({ code, signal }: ExitFault): string {
  return signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
}

/**
 * Describes the failure in one line. The client's own error messages are unsuitable, because they are written
 * for operations in the history.
 */
function describeSetupFailure(requestType: string, error: unknown): string {
  if (error instanceof RpcTimeout) return `${requestType} got no reply within ${error.timeout / 1e6} ms`;
  if (error instanceof MalformedReply) {
    const { path, message } = error.violation;
    return `its reply to ${requestType} is malformed, because ${path === "" ? "the body" : path} ${message}`;
  }
  return error instanceof Error ? error.message : String(error);
}
