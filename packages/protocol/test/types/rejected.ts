/** Mistakes that must not compile. The comment before each has words that its error must contain. */
import {
  broadcast,
  echo,
  gCounter,
  type Json,
  message,
  type Node,
  narrowValues,
  txnRwRegister,
} from "@gossip-glomers/protocol";
import { runNode, runServer } from "@gossip-glomers/protocol/stdio";
import type { TestNode } from "@gossip-glomers/protocol/testing";
import { z } from "zod";

declare const node: Node;
declare const seen: Set<Json>;
declare const offsets: Map<string, number>;

interface Log {
  readonly entries: readonly { readonly offsets: ReadonlyMap<string, number> }[];
}
declare const log: Log;

const anything = message<{ value: unknown }, { value: unknown }>("anything");

// @ts-expect-error the field 'values' is a Set, which JSON cannot carry
node.send("n1", message<{ values: Set<Json> }>("gossip"), { values: seen });
// @ts-expect-error the field 'log.entries[].offsets' is a Map
void node.rpc("n1", message<{ log: Log }>("log"), { log });
// @ts-expect-error the field 'value' is a bigint
node.send("n1", anything, { value: 1n });
// @ts-expect-error the field 'value' is a promise
node.send("n1", anything, { value: node.sleep(1) });
// @ts-expect-error the field 'value' is an iterator
node.send("n1", anything, { value: offsets.keys() });
// @ts-expect-error the field 'value' is a function
node.send("n1", anything, { value: () => 1 });
// @ts-expect-error the field 'value' is a Set
node.on(anything, async () => ({ value: seen }));
// @ts-expect-error the field 'value.all[]' is a Set
node.send("n1", anything, { value: { all: [seen] } });
// @ts-expect-error the field 'byNode.n1' is a Set
node.send("n1", message<{ byNode?: Record<string, unknown> }>("all"), { byNode: { n1: seen } });

// @ts-expect-error echo_ok has no field 'count': Maelstrom would reject the reply
node.serve(echo, { echo: ({ echo }) => ({ echo, count: 1 }) });
// @ts-expect-error read_ok has no field 'count'
node.serve(gCounter, { add() {}, read: async () => ({ value: 1, count: 1 }) });
// @ts-expect-error read_ok has no field 'stale'
node.on(gCounter.read, (_, { src }) => (src === "c1" ? { value: 1 } : { value: 1, stale: true }));
// @ts-expect-error broadcast_ok has no field 'message'
node.on(broadcast.broadcast, ({ message }) => ({ type: "broadcast_ok", message }));
// @ts-expect-error the field 'type' must be 'read_ok', or be left out
node.on(broadcast.read, () => ({ type: "read", messages: [] }));
// @ts-expect-error broadcast_ok
node.on(broadcast.broadcast, () => ({ type: "ok" }));

// @ts-expect-error 'mesage' does not exist
node.send("n1", broadcast.broadcast, { message: 1, mesage: 1 });
// @ts-expect-error 'gossip' does not exist
node.serve(echo, { echo: ({ echo }) => ({ echo }), gossip() {} });
// @ts-expect-error Property 'read' is missing
node.serve(gCounter, { add() {} });
// @ts-expect-error CounterReadReply
node.on(gCounter.read, () => ({}));

const vote = message("vote", {
  request: z.object({ term: z.number() }),
  reply: z.object({ ok: z.boolean() }),
});
// @ts-expect-error Type 'string' is not assignable to type 'number'
node.send("n1", vote, { term: "1" });
// @ts-expect-error { ok: boolean; }
node.on(vote, () => ({}));

declare const committed: Record<string, number>;
const entry = message<{ value: number }>("entry");
// @ts-expect-error this reply has no fields
node.on(entry, ({ value }) => Object.assign(committed, { a: value }));
// @ts-expect-error this reply has no fields
node.serve({ entry }, { entry: async ({ value }) => String(value) });
// @ts-expect-error this reply has no fields
node.on(message("note", { request: z.object({}) }), () => [...seen]);
// @ts-expect-error broadcast_ok has no field
node.on(broadcast.broadcast, () => Object.assign(committed, { a: 1 }));
// @ts-expect-error Type 'number' is not assignable
node.on(message<object, { total: number }>("sum"), () => seen.size);

declare const tested: TestNode;
// @ts-expect-error 'mesage' does not exist
void tested.request("c1", broadcast.broadcast, { mesage: 7 });
// @ts-expect-error Property 'value' does not exist
void (await tested.request("c1", broadcast.read, {})).value;
// @ts-expect-error the field 'value' is a Set
void tested.request("n1", anything, { value: seen });
// @ts-expect-error Definition
void tested.request("c1", broadcast.broadcast);
// @ts-expect-error 'count' does not exist
void tested.request("c1", vote, { term: 1, count: 1 });

// @ts-expect-error 'type' does not exist in type 'WithoutReservedField<"type"
void node.rpc("n1", message<{ type: "read" | "write" }>("apply"), { type: "read" });
// @ts-expect-error 'msg_id' does not exist in type 'WithoutReservedField<"msg_id"
node.send("n1", message<{ msg_id: number; key: number }>("relay"), { key: 1, msg_id: 70 });
// @ts-expect-error 'in_reply_to' does not exist in type 'WithoutReservedField<"in_reply_to"
void node.quorum(["n1"], message("note"), { key: 1, in_reply_to: 70 }, { count: 1 });
// @ts-expect-error ReservedFields<
node.send("n1", message<{ type: "a"; a: 1 } | { type: "b" }>("op"), { type: "a", a: 1 });
// @ts-expect-error the field 'type' is reserved
node.on(message<object, { type: "leader" | "follower" }>("role"), () => ({ type: "leader" as const }));

declare const names: readonly string[];
// @ts-expect-error number[]
node.send("n1", message<{ values: number[] }>("values"), { values: names });
// @ts-expect-error 'count' does not exist
node.send("n1", message<{ names: string[] }>("names"), { names, count: 1 });

const numbers = narrowValues(broadcast, (value) => typeof value === "number");
// @ts-expect-error Type 'string' is not assignable to type 'number'
node.send("n1", numbers.broadcast, { message: "7" });
// @ts-expect-error Type 'string' is not assignable to type 'number'
node.on(numbers.read, () => ({ messages: [...names] }));
// @ts-expect-error read_ok has no field 'count'
node.on(numbers.read, () => ({ messages: [7], count: 1 }));
const registers = narrowValues(txnRwRegister, (value) => typeof value === "number");
// @ts-expect-error is not assignable
node.on(registers.txn, () => ({ txn: [["r", 1, "7"]] }));
// @ts-expect-error ValuedContract
narrowValues(gCounter, (value) => typeof value === "number");
// @ts-expect-error must be a type predicate
narrowValues(broadcast, Number.isInteger);

// @ts-expect-error Property 'rounds' does not exist
runNode((_node, { rounds }) => rounds, { name: "echo", version: "1.0.0", description: "No options." });
// @ts-expect-error Target signature provides too few arguments
runServer((_node: unknown, options: { rounds: number }) => options.rounds);
// @ts-expect-error 'nmae' does not exist
runNode(() => {}, { nmae: "echo" });
