/** Builds small runs of Kafka-style logs. All records go to one key. */
import { checkKafka } from "@gossip-glomers/checkers";
import { type ExactRecord, keyword } from "@gossip-glomers/history";
import type { Finding } from "../../src/finding.ts";
import { type Call, RunBuilder } from "../run-builder.ts";

const KEY = "7";
const PRECONDITION_FAILED = 22;

export type Pair = readonly [offset: number, value: number];

export class LogRun {
  readonly builder: RunBuilder = new RunBuilder();
  #serviceCallCount = 0;

  /** A send that the node acknowledges with `offset`, after it has done `meanwhile`. */
  send(node: string, value: number, offset: number, meanwhile?: () => void): this {
    const call = this.beginSend(node, value);
    meanwhile?.();
    return this.acknowledge(call, value, offset);
  }

  beginSend(node: string, value: number): Call {
    return this.builder.call(node, { type: "send", key: KEY, msg: value }, [[keyword("send"), KEY, value]]);
  }

  acknowledge(call: Call, value: number, offset: number): this {
    const result = [[keyword("send"), KEY, [offset, value]]];
    this.builder.reply(call, { type: "send_ok", offset }, { type: "ok", value: result });
    return this;
  }

  /** A poll from offset 0. A reply without pairs omits the key. */
  poll(node: string, pairs: readonly Pair[]): this {
    const call = this.builder.call(node, { type: "poll", offsets: { [KEY]: 0 } }, [[keyword("poll")]]);
    const msgs = pairs.length === 0 ? {} : { [KEY]: pairs };
    const result = [[keyword("poll"), new Map(Object.entries(msgs))]];
    this.builder.reply(call, { type: "poll_ok", msgs }, { type: "ok", value: result });
    return this;
  }

  wait(ms: number): this {
    this.builder.wait(ms);
    return this;
  }

  /** A call to lin-kv about the key `log-7`. */
  callService(node: string, request: ExactRecord & { readonly type: string }, isOk = true): void {
    const msgId = ++this.#serviceCallCount;
    const reply = isOk ? { type: `${request.type}_ok` } : { type: "error", code: PRECONDITION_FAILED };
    this.builder.wait(1).send(node, "lin-kv", { ...request, key: `log-${KEY}`, msg_id: msgId });
    this.builder.send("lin-kv", node, { ...reply, in_reply_to: msgId });
  }

  /** Returns the findings, after verifying all their claims. */
  diagnose(): readonly Finding[] {
    return this.builder.diagnose(checkKafka);
  }
}
