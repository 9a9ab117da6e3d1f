/** Random requests of the three workloads, and the replies that a single server would give. */
import { type Json, RpcError } from "@gossip-glomers/protocol";
import type { AnyBody } from "@gossip-glomers/protocol/testing";
import * as fc from "fast-check";

type Offsets = Readonly<Record<string, number>>;
type TxnStep = readonly ["r" | "w", Json, Json];

export type Operation =
  | { readonly type: "read"; readonly key: Json }
  | { readonly type: "write"; readonly key: Json; readonly value: Json }
  | { readonly type: "cas"; readonly key: Json; readonly from: Json; readonly to: Json }
  | { readonly type: "send"; readonly key: string; readonly msg: Json }
  | { readonly type: "poll" | "commit_offsets"; readonly offsets: Offsets }
  | { readonly type: "list_committed_offsets"; readonly keys: readonly string[] }
  | { readonly type: "txn"; readonly txn: readonly TxnStep[] };

// Use few keys and values, so that operations collide. They are deliberately easy to confuse, like 1 and "1".
const key = fc.constantFrom<Json>(1, "1", [1]);
const value = fc.constantFrom<Json>(null, 0, 1, "1", { a: 1 }, { a: 2 });
const topic = fc.constantFrom("a", "b", "__proto__");
const offsets = fc.array(fc.tuple(topic, fc.nat(3)), { maxLength: 3 }).map(Object.fromEntries<number>);
const txnStep = fc.oneof(
  fc.tuple(fc.constant("r"), key, fc.constant(null)),
  fc.tuple(fc.constant("w"), key, value),
);

export const WORKLOADS: Readonly<Record<string, fc.Arbitrary<Operation>>> = {
  "lin-kv": fc.oneof(
    fc.record({ type: fc.constant("read"), key }),
    fc.record({ type: fc.constant("write"), key, value }),
    fc.record({ type: fc.constant("cas"), key, from: value, to: value }),
  ),
  kafka: fc.oneof(
    fc.record({ type: fc.constant("send"), key: topic, msg: value }),
    fc.record({ type: fc.constant("poll"), offsets }),
    fc.record({ type: fc.constant("commit_offsets"), offsets }),
    fc.record({ type: fc.constant("list_committed_offsets"), keys: fc.uniqueArray(topic, { maxLength: 3 }) }),
  ),
  "txn-rw-register": fc.record({ type: fc.constant("txn"), txn: fc.array(txnStep, { maxLength: 4 }) }),
};

export class SingleServer {
  readonly #values = new Map<string, Json>();
  readonly #sends: { readonly key: string; readonly msg: Json }[] = [];
  readonly #offsets = new Map<string, number>();

  execute(op: Operation): AnyBody {
    const type = `${op.type}_ok`;
    switch (op.type) {
      case "write":
        this.#values.set(JSON.stringify(op.key), op.value);
        return { type };
      case "read":
      case "cas": {
        const current = this.#values.get(JSON.stringify(op.key));
        if (current === undefined) return { type: "error", code: RpcError.keyDoesNotExist("").code };
        if (op.type === "read") return { type, value: current };
        if (JSON.stringify(current) !== JSON.stringify(op.from)) {
          return { type: "error", code: RpcError.preconditionFailed("").code };
        }
        this.#values.set(JSON.stringify(op.key), op.to);
        return { type };
      }
      case "send":
        this.#sends.push(op);
        return { type, offset: this.#sends.filter((send) => send.key === op.key).length - 1 };
      case "poll":
        return this.#poll(op.offsets, this.#sends.length);
      case "commit_offsets":
        for (const [name, offset] of Object.entries(op.offsets)) {
          this.#offsets.set(name, Math.max(offset, this.#offsets.get(name) ?? 0));
        }
        return { type };
      case "list_committed_offsets":
        return {
          type,
          offsets: Object.fromEntries([...this.#offsets].filter(([name]) => op.keys.includes(name))),
        };
      case "txn":
        return { type, txn: op.txn.map((step) => this.#executeStep(step)) };
    }
  }

  /** Lists this poll's reply for every state of the log so far. */
  listStalePolls(starts: Offsets): AnyBody[] {
    return Array.from({ length: this.#sends.length + 1 }, (_, sendCount) => this.#poll(starts, sendCount));
  }

  #poll(starts: Offsets, sendCount: number): AnyBody {
    const msgs = Object.entries(starts).map(([name, start]) => {
      const sends = this.#sends.slice(0, sendCount).filter((send) => send.key === name);
      return [name, sends.map(({ msg }, offset) => [offset, msg]).slice(start)];
    });
    return { type: "poll_ok", msgs: Object.fromEntries(msgs) };
  }

  #executeStep([action, register, written]: TxnStep): TxnStep {
    if (action === "w") this.#values.set(JSON.stringify(register), written);
    return [action, register, this.#values.get(JSON.stringify(register)) ?? null];
  }
}
