/**
 * A harness for testing hosts: a network with one client, c0, and a record of everything that the nodes do.
 */
import {
  type ExactJson,
  type ExactRecord,
  type NodeFault,
  printExactJson,
  type TraceEvent,
} from "@gossip-glomers/trace";
import {
  type Clock,
  type Envelope,
  type Host,
  type HostedNode,
  Random,
  SimulatedNetwork,
} from "../src/index.ts";

/** A log line or fault that the host reported, or a message that a client received. */
export type HarnessEvent =
  | { readonly log: string }
  | { readonly fault: NodeFault }
  | { readonly from: string; readonly body: ExactJson };

export class HostHarness {
  readonly clock: Clock;
  readonly network: SimulatedNetwork;
  readonly trace: TraceEvent[] = [];
  readonly events: HarnessEvent[] = [];
  readonly #host: Host;
  #watchers: (() => void)[] = [];

  constructor(clock: Clock, host: Host) {
    this.clock = clock;
    this.#host = host;
    this.network = new SimulatedNetwork({
      clock,
      latency: { distribution: "constant", mean: 0 },
      random: Random.fromSeed(1),
      trace: { write: (event) => this.trace.push(event) },
    });
    this.attach("c0");
  }

  /** Attaches a client whose messages are recorded as events. */
  attach(client: string): void {
    this.network.attach(client, ({ src, body }: Envelope) => this.#record({ from: src, body }));
  }

  /** Starts a node without sending it `init`. */
  start(name: string): Promise<HostedNode> {
    return this.#host.start(name, this.network, {
      log: (node, log) => this.#record({ log: `${node}: ${log}` }),
      fault: (_, fault) => this.#record({ fault }),
    });
  }

  /** Starts and initialises a node, and then clears the events. */
  async startAndInit(name: string): Promise<HostedNode> {
    const node = await this.start(name);
    this.send(name, { type: "init", msg_id: 1, node_id: name, node_ids: [name] });
    await this.waitFor((event) => "from" in event && event.from === name);
    this.events.length = 0;
    return node;
  }

  send(dest: string, body: ExactRecord): void {
    this.network.send({ src: "c0", dest, body });
  }

  /** Runs the clock until an event matches, and returns the first match. Earlier events count, too. */
  waitFor(matches: (event: HarnessEvent) => boolean): Promise<HarnessEvent> {
    const match = new Promise<HarnessEvent>((resolve) => {
      const check = () => {
        const found = this.events.find(matches);
        if (found === undefined) this.#watchers.push(check);
        else resolve(found);
      };
      check();
    });
    return this.clock.run(match);
  }

  /** Sends an echo and waits for its reply, as a barrier: all earlier output has been processed by then. */
  async roundTrip(node: string): Promise<void> {
    const value = `round trip ${this.events.length}`;
    this.send(node, { type: "echo", msg_id: 999, value });
    await this.waitFor((event) => "from" in event && printExactJson(event.body).includes(value));
  }

  get faults(): readonly NodeFault[] {
    return this.events.flatMap((event) => ("fault" in event ? [event.fault] : []));
  }

  #record(event: HarnessEvent): void {
    this.events.push(event);
    const watchers = this.#watchers;
    this.#watchers = [];
    for (const check of watchers) check();
  }
}

/** Returns a predicate that matches faults of the given kind. */
export function isFault(kind: NodeFault["fault"]): (event: HarnessEvent) => boolean {
  return (event) => "fault" in event && event.fault.fault === kind;
}
