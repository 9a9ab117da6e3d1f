/** Builds small runs in virtual time, message by message, and diagnoses them with every statement verified. */
import type { Checker } from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactRecord,
  keyword,
  NS_PER_MS,
  type Operation,
  runOfEvents,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { expect } from "vitest";
import type { Finding } from "../src/finding/finding.ts";
import { judgeAndDiagnose } from "./checkers-with-findings.ts";
import { verifyFactsOf } from "./proofs/verify-findings.ts";
import { findOverlongStories } from "./story-limits.ts";

const CLIENT_TIMEOUT_MS = 5_000;

type Fault = Extract<TraceEvent, { kind: "fault" }>["fault"];
type Outcome = Pick<Operation, "type"> &
  Partial<Pick<Operation, "value" | "error" | "exception" | "final" | "seekToBeginning">>;

type RegisterRequest =
  | { readonly type: "read"; readonly key: number }
  | { readonly type: "write"; readonly key: number; readonly value: number }
  | { readonly type: "cas"; readonly key: number; readonly from: number; readonly to: number };

/** A client's request that is waiting for its outcome. */
export interface Call {
  readonly invocation: Operation;
  readonly client: string;
  readonly node: string;
  readonly request: number;
  readonly msgId: number;
}

/** Messages arrive immediately. The clock advances on `wait`, `call` and `timeOut`. */
export class RunBuilder {
  readonly events: TraceEvent[] = [];
  #now = 0;
  #messageCount = 0;
  #operationCount = 0;
  readonly #downNodes = new Set<string>();

  wait(ms: number): this {
    this.#now += ms * NS_PER_MS;
    return this;
  }

  send(src: string, dest: string, body: ExactRecord): number {
    const id = this.sendInFlight(src, dest, body);
    this.deliver(id);
    return id;
  }

  /** Sends a message that stays in the network until `deliver` or `drop`. */
  sendInFlight(src: string, dest: string, body: ExactRecord): number {
    const id = this.#messageCount++;
    this.events.push({ kind: "send", at: this.#now, id, src, dest, body });
    return id;
  }

  deliver(id: number): void {
    this.events.push({ kind: "recv", at: this.#now, id });
  }

  drop(id: number): void {
    this.events.push({ kind: "drop", at: this.#now, id, reason: "partition" });
  }

  log(node: string, ...lines: readonly string[]): void {
    for (const line of lines) this.events.push({ kind: "log", at: this.#now, node, line });
  }

  fault(node: string, fault: Fault): void {
    this.events.push({ kind: "fault", at: this.#now, node, fault });
  }

  /** Records what the nemesis did, such as a `kill` of `{"n0" :killed}`. */
  nemesis(f: string, value: Datum): void {
    this.wait(1);
    const op: Operation = {
      index: this.#operationCount++,
      time: this.#now,
      type: "info",
      process: "nemesis",
      f,
      value,
    };
    this.events.push({ kind: "op", at: this.#now, op });
  }

  /** Clients' requests to the node are dropped until `start`. */
  kill(node: string): void {
    this.nemesis("kill", new Map([[node, keyword("killed")]]));
    this.#downNodes.add(node);
  }

  start(node: string): void {
    this.nemesis("start", new Map([[node, keyword("started")]]));
    this.#downNodes.delete(node);
  }

  /** A new client asks a node to broadcast a value. */
  callBroadcast(node: string, message: number): Call {
    return this.call(node, { type: "broadcast", message }, message);
  }

  /** A new client asks a node to add to a counter. */
  callAdd(node: string, delta: number): Call {
    return this.call(node, { type: "add", delta }, delta);
  }

  /** A new client asks a node to read, write or compare-and-set a register. */
  callRegister(node: string, body: RegisterRequest): Call {
    switch (body.type) {
      case "read":
        return this.call(node, body, [body.key, null]);
      case "write":
        return this.call(node, body, [body.key, body.value]);
      case "cas":
        return this.call(node, body, [body.key, [body.from, body.to]]);
    }
  }

  /** A new client sends a request, or the client of `previous` sends its next one. `value` is the argument of its operation in the history. */
  call(
    node: string,
    body: ExactRecord & { readonly type: string },
    value: Datum = null,
    previous?: Call,
  ): Call {
    this.wait(1);
    const index = this.#operationCount++;
    const client = previous?.client ?? `c${index}`;
    const msgId = (previous?.msgId ?? 0) + 1;
    const invocation: Operation = {
      index,
      time: this.#now,
      type: "invoke",
      process: previous?.invocation.process ?? index,
      f: body.type,
      value,
    };
    const request = this.#messageCount;
    this.events.push({ kind: "op", at: this.#now, op: invocation, client, node, request });
    this.sendInFlight(client, node, { ...body, msg_id: msgId });
    if (this.#downNodes.has(node))
      this.events.push({ kind: "drop", at: this.#now, id: request, reason: "down" });
    else this.deliver(request);
    return { invocation, client, node, request, msgId };
  }

  /** Sends a reply without completing the operation. */
  sendReply({ node, client, msgId }: Call, body: ExactRecord, from: string = node): number {
    return this.send(from, client, { ...body, in_reply_to: msgId });
  }

  reply(call: Call, body: ExactRecord, outcome: Outcome = { type: "ok" }, from: string = call.node): void {
    this.#complete(call, outcome, this.sendReply(call, body, from));
  }

  /** The exception's text says nothing, so that an explanation can only come from the messages. */
  replyMalformed(call: Call, body: ExactRecord): void {
    this.reply(call, body, { type: "info", exception: { class: "Error", message: "no details" } });
  }

  timeOut(...calls: readonly Call[]): void {
    for (const call of calls) {
      this.#now = Math.max(this.#now, call.invocation.time + CLIENT_TIMEOUT_MS * NS_PER_MS);
      this.#complete(call, { type: "info", error: keyword("net-timeout") });
    }
  }

  /** The run is stopped while the client is still waiting. */
  interrupt(call: Call): void {
    this.#complete(call, { type: "info", error: keyword("interrupted") });
  }

  /** The operation's first request got `reply`, but a later one timed out. */
  timeOutAfterReply(call: Call, reply: number): void {
    this.wait(CLIENT_TIMEOUT_MS);
    this.#complete(call, { type: "info", error: keyword("net-timeout") }, reply);
  }

  #complete({ invocation, client, node, request }: Call, outcome: Outcome, reply?: number): void {
    const op = { ...invocation, ...outcome, index: this.#operationCount++, time: this.#now };
    const ids = reply === undefined ? { request } : { request, reply };
    this.events.push({ kind: "op", at: this.#now, op, client, node, ...ids });
  }

  /** `latenessMs` is how far a busy machine made the run fall behind its schedule. */
  diagnose(
    checker: Checker,
    { latenessMs = 0, maelstromCompat = false, isCutShort = false } = {},
  ): readonly Finding[] {
    const options = { availability: null, maelstromCompat, lateness: latenessMs * NS_PER_MS, isCutShort };
    const { findings } = judgeAndDiagnose(runOfEvents(this.events), checker, options);
    expect([...verifyFactsOf(findings, this.events), ...findOverlongStories(findings)]).toEqual([]);
    return findings;
  }
}

/** `error flood: Heavy traffic: …` for each finding. */
export function summarize(findings: readonly Finding[]): readonly string[] {
  return findings.map(({ severity, kind, story }) =>
    `${severity} ${kind}: ${story.headline} ${story.because}`.trim(),
  );
}
