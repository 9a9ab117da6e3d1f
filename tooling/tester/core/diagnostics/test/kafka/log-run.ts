/** Builds small runs of Kafka-style logs. All records go to one key, until `useKey` changes it. */
import { checkKafka } from "@gossip-glomers/checkers";
import { type ExactRecord, keyword } from "@gossip-glomers/trace";
import type { Finding } from "../../src/finding/finding.ts";
import { type Call, RunBuilder } from "../run-builder.ts";

export const KEY = "7";
const PRECONDITION_FAILED = 22;

export interface LogEntry {
  readonly value: number;
  readonly offset: number;
}

export class LogRun {
  readonly builder: RunBuilder = new RunBuilder();
  #serviceCallCount = 0;
  #lastPoll: Call | undefined;
  #key = KEY;

  useKey(key: string): this {
    this.#key = key;
    return this;
  }

  /** A send that the node acknowledges with the entry's offset, after it has done `meanwhile`. */
  send(node: string, entry: LogEntry, meanwhile?: () => void): this {
    const call = this.beginSend(node, entry);
    meanwhile?.();
    return this.acknowledge(call, entry);
  }

  beginSend(node: string, { value }: Pick<LogEntry, "value">): Call {
    return this.builder.call(node, { type: "send", key: this.#key, msg: value }, [
      [keyword("send"), this.#key, value],
    ]);
  }

  acknowledge(call: Call, { value, offset }: LogEntry): this {
    const result = [[keyword("send"), this.#key, [offset, value]]];
    this.builder.reply(call, { type: "send_ok", offset }, { type: "ok", value: result });
    return this;
  }

  /** A poll from offset 0. A reply without entries omits the key. */
  poll(node: string, entries: readonly LogEntry[], meanwhile?: () => void): this {
    const call = this.builder.call(node, { type: "poll", offsets: { [this.#key]: 0 } }, [[keyword("poll")]]);
    meanwhile?.();
    return this.#answerPoll(call, entries);
  }

  /** The client of the last poll polls again. */
  pollAgain(offset: number, entries: readonly LogEntry[]): this {
    const previous = this.#lastPoll;
    if (previous === undefined) throw new Error("pollAgain: call poll first");
    const body = { type: "poll", offsets: { [this.#key]: offset } };
    return this.#answerPoll(this.builder.call(previous.node, body, [[keyword("poll")]], previous), entries);
  }

  /** A new consumer seeks the beginning, and gets these answers, one per second. */
  pollFromBeginning(node: string, answers: readonly (readonly LogEntry[])[]): this {
    const assign = this.builder.call(node, { type: "assign" }, [this.#key]);
    this.builder.reply(assign, { type: "assign_ok" }, { type: "ok", seekToBeginning: true });
    this.#lastPoll = assign;
    let offset = 0;
    for (const entries of answers) {
      this.wait(1000).pollAgain(offset, entries);
      offset = (entries.at(-1)?.offset ?? offset - 1) + 1;
    }
    return this;
  }

  #answerPoll(call: Call, entries: readonly LogEntry[]): this {
    this.#lastPoll = call;
    const msgs = entries.length === 0 ? {} : { [this.#key]: toPairs(entries) };
    const result = [[keyword("poll"), new Map(Object.entries(msgs))]];
    this.builder.reply(call, { type: "poll_ok", msgs }, { type: "ok", value: result });
    return this;
  }

  /** A poll that gets its reply, but times out in the commit that follows. */
  pollWithoutCommit(node: string, entries: readonly LogEntry[]): this {
    const call = this.builder.call(node, { type: "poll", offsets: { [this.#key]: 0 } }, [[keyword("poll")]]);
    const reply = this.builder.sendReply(call, { type: "poll_ok", msgs: { [this.#key]: toPairs(entries) } });
    const offsets = { [this.#key]: entries.at(-1)?.offset ?? 0 };
    this.builder.send(call.client, node, { type: "commit_offsets", offsets, msg_id: 2 });
    this.builder.timeOutAfterReply(call, reply);
    return this;
  }

  wait(ms: number): this {
    this.builder.wait(ms);
    return this;
  }

  /** A call to lin-kv about the key `log-7`, unless it names another. Returns the id of the request. */
  callService(
    node: string,
    request: ExactRecord & { readonly type: string },
    { isRefused = false, result = {} }: { isRefused?: boolean; result?: ExactRecord } = {},
  ): number {
    const msgId = ++this.#serviceCallCount;
    const reply = isRefused ? { type: "error", code: PRECONDITION_FAILED } : { type: `${request.type}_ok` };
    const id = this.builder
      .wait(1)
      .send(node, "lin-kv", { key: `log-${this.#key}`, ...request, msg_id: msgId });
    this.builder.send("lin-kv", node, { ...reply, ...result, in_reply_to: msgId });
    return id;
  }

  /** Returns the findings, after verifying all their facts. */
  diagnose(): readonly Finding[] {
    return this.builder.diagnose(checkKafka);
  }
}

function toPairs(entries: readonly LogEntry[]): readonly (readonly number[])[] {
  return entries.map(({ offset, value }) => [offset, value]);
}
