/** The nodes of a test, from their start to their end (MAELSTROM.md section 2). */
import { printExactJson } from "@gossip-glomers/history";
import { RpcTimeout } from "../client/network-client.ts";
import type { Host, HostedNode } from "../host/host.ts";
import { seconds } from "../vocabulary.ts";
import { type ClientSource, type OpenClient, openClient } from "./client-threads.ts";
import { describeExit, type NodeRecorder, SetupError } from "./node-recorder.ts";

const INIT_TIMEOUT = seconds(10);

const INIT_ADVICE =
  'Reply to init with exactly {"type":"init_ok","in_reply_to":1} in the body, on one line of stdout, and flush it.';

export class Cluster {
  readonly #source: ClientSource;
  readonly #host: Host;
  readonly #recorder: NodeRecorder;
  /** Each node's latest start. It stays here after the node is killed. */
  readonly #starts = new Map<string, Promise<HostedNode>>();
  readonly #paused = new Set<string>();
  readonly #down = new Set<string>();
  /** The client that set a node up, to do so again when it is started again. */
  readonly #openClients = new Map<string, OpenClient>();
  readonly #clients = new Set<{ close(): void }>();
  #isEnding = false;

  constructor(source: ClientSource, host: Host, recorder: NodeRecorder) {
    this.#source = source;
    this.#host = host;
    this.#recorder = recorder;
  }

  /** Starts all nodes. None is initialised before all are there, or it could write to one that does not exist yet. */
  async start(): Promise<void> {
    await Promise.all(this.#source.nodes.map((node) => this.#start(node)));
  }

  /** Sends `init` to every node, before anything else. @throws {SetupError} a node did not reply `init_ok` in 10 s */
  async initialise(): Promise<void> {
    await Promise.all(this.#source.nodes.map((node) => this.#initialise(node)));
  }

  /** Runs the workload's setup, with a client per node that stays open to the end. @throws {SetupError} one failed */
  async setUpClients(): Promise<void> {
    const clients = this.#source.nodes.map((node) => openClient(this.#source, node));
    for (const client of clients) {
      this.#clients.add(client.network);
      this.#openClients.set(client.node, client);
    }
    await Promise.all(clients.map((client) => this.#setUp(client)));
  }

  /** Stops nodes where they are; returns those that were running. */
  async pause(nodes: readonly string[]): Promise<readonly string[]> {
    const running = nodes.filter((node) => this.#isRunning(node) && !this.#paused.has(node));
    for (const node of running) this.#paused.add(node);
    return this.#each(running, (hosted) => hosted.pause());
  }

  /** Lets those of `nodes` go on that are paused; returns them. */
  async resume(nodes: readonly string[]): Promise<readonly string[]> {
    const paused = nodes.filter((node) => this.#paused.delete(node));
    return this.#each(paused, (hosted) => hosted.resume());
  }

  /** Kills nodes, with all they know; returns those that were running. What is sent to them from now on is dropped. */
  async kill(nodes: readonly string[]): Promise<readonly string[]> {
    const running = nodes.filter((node) => this.#isRunning(node));
    for (const node of running) {
      this.#down.add(node);
      this.#paused.delete(node);
    }
    return this.#each(running, (hosted) => {
      this.#source.network.takeDown(hosted.name);
      return hosted.kill();
    });
  }

  /**
   * Restarts those of `nodes` that were killed, with an empty memory, and returns them. Each gets `init` first, and its
   * setup, as at first.
   * @throws {SetupError} one of them did not start.
   */
  async startAgain(nodes: readonly string[]): Promise<readonly string[]> {
    const down = nodes.filter((node) => this.#down.has(node));
    await Promise.all(down.map((node) => this.#startAgain(node)));
    return down;
  }

  /** Closes the clients and kills the nodes; returns what is wrong with the nodes that could not be killed. */
  async end(): Promise<readonly string[]> {
    this.#isEnding = true;
    for (const client of this.#clients) client.close();
    const ended = [...this.#starts].map(async ([node, start]) => {
      // What did not start has nothing to kill.
      const hosted = await start.catch(() => null);
      return hosted?.kill().then(
        () => [],
        (reason: unknown) => [`${node} could not be killed: ${reason}`],
      );
    });
    return (await Promise.all(ended)).flatMap((lines) => lines ?? []);
  }

  #start(node: string): Promise<HostedNode> {
    const start = this.#host.start(node, this.#source.network, this.#recorder);
    this.#starts.set(node, start);
    return start;
  }

  async #startAgain(node: string): Promise<void> {
    await this.#start(node);
    this.#down.delete(node);
    // The end of the test has closed all clients; another one would wait for an answer after it.
    if (this.#isEnding) return;
    await this.#initialise(node);
    const client = this.#openClients.get(node);
    if (client !== undefined) await this.#setUp(client);
  }

  /** One that ended by itself stays dead: it is a fault that no nemesis may cover up. */
  #isRunning(node: string): boolean {
    return !this.#down.has(node) && !this.#recorder.hasExited(node);
  }

  async #each(
    nodes: readonly string[],
    action: (hosted: HostedNode) => void | Promise<void>,
  ): Promise<readonly string[]> {
    await Promise.all(nodes.map(async (node) => action(await this.#hosted(node))));
    return nodes;
  }

  #hosted(node: string): Promise<HostedNode> {
    const start = this.#starts.get(node);
    return start ?? Promise.reject(new RangeError(`Cluster: there is no node ${node}; start it first`));
  }

  async #initialise(node: string): Promise<void> {
    const client = this.#source.connect();
    this.#clients.add(client);
    const request = { type: "init", node_id: node, node_ids: this.#source.nodes };
    const reply = await this.#unlessItExits(
      node,
      "before it replied to init",
      client.request(node, request, INIT_TIMEOUT).catch(nullIfLate),
    );
    this.#clients.delete(client);
    client.close();
    if (reply?.type === "init_ok") return;
    const what =
      reply === null
        ? `did not reply to init within ${INIT_TIMEOUT / 1e9} s`
        : `replied to init with ${printExactJson(reply)}`;
    throw new SetupError(node, what, [...(await this.#doubts(node)), INIT_ADVICE]);
  }

  async #setUp({ node, network, workload }: OpenClient): Promise<void> {
    const setup = workload.setup?.().catch(async (error: unknown) => {
      const what = `could not be set up for ${this.#source.workload.name}: ${error instanceof Error ? error.message : error}`;
      const { type, msg_id } = network.lastRequest;
      const advice = `Reply to ${type} with "type":"${type}_ok" and "in_reply_to":${msg_id} in the body.`;
      throw new SetupError(node, what, [...(await this.#doubts(node)), advice]);
    });
    await this.#unlessItExits(node, "while its client was set up", setup);
  }

  /** Fails at once if the node exits, rather than when time is up. */
  #unlessItExits<T>(node: string, when: string, work: T | Promise<T>): Promise<T> {
    const exit = this.#recorder.exitOf(node).then(async (fault): Promise<never> => {
      const advice =
        "A node must run until it is killed. To find out why it exits, run it by hand in the system's temporary directory, where nodes run.";
      throw new SetupError(node, `${describeExit(fault)} ${when}`, [...(await this.#doubts(node)), advice]);
    });
    return Promise.race([work, exit]);
  }

  /** What is odd about a node that does not come up, beside what the trace has of it. */
  async #doubts(node: string): Promise<readonly string[]> {
    const { unfinishedLine, doubt } = await this.#hosted(node);
    return [
      ...(unfinishedLine === undefined
        ? []
        : [
            `Its last output has no newline, so it was not read; end each message with a newline. The output: ${JSON.stringify(unfinishedLine.slice(0, 200))}`,
          ]),
      ...(doubt === undefined ? [] : [doubt]),
    ];
  }
}

function nullIfLate(error: unknown): null {
  if (error instanceof RpcTimeout) return null;
  throw error;
}
