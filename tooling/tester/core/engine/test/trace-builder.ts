/** Builds traces for tests. All times are in seconds. */
import {
  type Datum,
  keyword,
  type NodeFault,
  type Operation,
  type Run,
  runOfEvents,
  type TraceEvent,
} from "@gossip-glomers/trace";

export class TraceBuilder {
  readonly #events: TraceEvent[] = [];
  #operations = 0;
  #process = 0;
  #messages = 0;

  /** Starts a partition, in which each node drops the messages of the nodes listed for it. */
  partition(at: number, grudge: Readonly<Record<string, readonly string[]>>): this {
    const isolated = new Map(Object.entries(grudge).map(([node, from]) => [node, new Set(from)]));
    this.#nemesis(at, "start-partition", keyword("one"));
    return this.#nemesis(at, "start-partition", [keyword("isolated"), isolated]);
  }

  heal(at: number): this {
    this.#nemesis(at, "stop-partition", null);
    return this.#nemesis(at, "stop-partition", keyword("network-healed"));
  }

  /** Adds an operation by a new process, with its request and its reply. */
  op(
    node: string,
    f: string,
    [from, to]: readonly [number, number],
    value: Datum,
    type: Operation["type"] = "ok",
  ): this {
    const process = this.#process++;
    const request = this.message(from, "c1", node, { type: f, msg_id: this.#messages });
    this.#operation(from, { type: "invoke", process, f, value: f === "read" ? null : value }, node);
    const reply = this.message(to, node, "c1", { type: `${f}_ok`, in_reply_to: request });
    return this.#operation(to, { type, process, f, value }, node, { request, reply });
  }

  /** Adds a message that is delivered without latency, and returns its id. */
  message(
    at: number,
    src: string,
    dest: string,
    body: Extract<TraceEvent, { kind: "send" }>["body"],
  ): number {
    const id = this.#messages++;
    this.#events.push(
      { kind: "send", at: at * 1e9, id, src, dest, body },
      { kind: "recv", at: at * 1e9, id },
    );
    return id;
  }

  fault(at: number, node: string, fault: NodeFault): this {
    this.#events.push({ kind: "fault", at: at * 1e9, node, fault });
    return this;
  }

  /** Returns the run, with its events sorted by time. */
  run(): Run {
    const events = this.#events.toSorted((a, b) => a.at - b.at);
    let index = 0;
    return runOfEvents(
      events.map((event) =>
        event.kind === "op" ? { ...event, op: { ...event.op, index: index++ } } : event,
      ),
    );
  }

  #nemesis(at: number, f: string, value: Datum): this {
    return this.#operation(at, { type: "info", process: "nemesis", f, value });
  }

  #operation(
    at: number,
    op: Pick<Operation, "type" | "process" | "f" | "value">,
    node?: string,
    messages: { request?: number; reply?: number } = {},
  ): this {
    const time = at * 1e9;
    const endpoints = node === undefined ? {} : { client: "c1", node };
    this.#events.push({
      kind: "op",
      at: time,
      op: { ...op, index: this.#operations++, time },
      ...endpoints,
      ...messages,
    });
    return this;
  }
}
