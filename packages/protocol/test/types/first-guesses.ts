/** The code that a TypeScript user writes first. All of it must compile. */
import {
  broadcast,
  gSet,
  type Json,
  kafka,
  message,
  type Node,
  narrowKeys,
  narrowValues,
  txnListAppend,
  txnRwRegister,
} from "@gossip-glomers/protocol";
import { runNode, runServer } from "@gossip-glomers/protocol/stdio";
import type { TestNode } from "@gossip-glomers/protocol/testing";

const numbers = narrowValues(broadcast, (value) => typeof value === "number");

function server(node: Node): void {
  const seen = new Set<number>();
  node.serve(numbers, {
    topology() {},
    broadcast({ message }) {
      seen.add(message);
      // The original definition takes a narrowed value too.
      for (const peer of node.peers) node.send(peer, broadcast.broadcast, { message });
    },
    read: () => ({ messages: [...seen] }),
  });
  node.every(100, async () => {
    const { messages } = await node.rpc("n0", numbers.read, {});
    for (const message of messages ?? []) seen.add(message);
  });
}

export function serveSet(node: Node): void {
  const names = narrowValues(gSet, (value) => typeof value === "string");
  const elements = new Set<string>();
  node.on(names.add, ({ element }) => elements.add(element));
  node.on(names.read, async () => ({ type: "read_ok", value: [...elements] }));
}

export function serveLog(node: Node): void {
  const log: number[] = [];
  node.serve(
    narrowValues(kafka, (msg) => typeof msg === "number"),
    {
      send: ({ msg }) => ({ offset: log.push(msg) - 1 }),
      poll: () => ({ msgs: { k: log.map((msg, offset) => [offset, msg]) } }),
      commit_offsets() {},
      list_committed_offsets: ({ keys }) => ({ offsets: Object.fromEntries(keys.map((key) => [key, 0])) }),
    },
  );
}

const isNumber = (value: Json): value is number => typeof value === "number";

export function serveRegisters(node: Node): void {
  const registers = new Map<number, number>();
  node.serve(narrowValues(narrowKeys(txnRwRegister, isNumber), isNumber), {
    txn: ({ txn }) => ({
      txn: txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, registers.get(key) ?? null];
        registers.set(key, value);
        return [f, key, value];
      }),
    }),
  });
}

export function serveLists(node: Node): void {
  const lists = new Map<number, number[]>();
  node.serve(narrowKeys(narrowValues(txnListAppend, isNumber), isNumber), {
    txn: ({ txn }) => ({
      txn: txn.map(([f, key, value]) => {
        if (f === "r") return [f, key, lists.get(key) ?? null];
        lists.set(key, [...(lists.get(key) ?? []), value]);
        return [f, key, value];
      }),
    }),
  });
}

export function writeOneLineHandlers(node: Node, list: Json[], set: Set<Json>): void {
  node.on(gSet.add, ({ element }) => list.push(element));
  node.on(broadcast.broadcast, async (request) => set.delete(request.message));
  node.on(message<{ value: number }>("entry"), ({ value }) => list.push(value));
  node.on(message("parse"), () => JSON.parse("{}"));
}

type Point = { readonly x: number };
declare function isPoint(value: unknown): value is Point;

export async function readPoints(tested: TestNode): Promise<readonly Point[] | null> {
  const points = narrowValues(broadcast, isPoint);
  await tested.request("c1", points.broadcast, { message: { x: 1 } });
  const { messages } = await tested.request("c1", points.read, {});
  return messages;
}

export function collect<Value extends Json>(node: Node, isValue: (value: Json) => value is Value): Value[] {
  const values: Value[] = [];
  node.on(narrowValues(broadcast, isValue).broadcast, ({ message }) => {
    values.push(message);
  });
  return values;
}

export function ignoreResults(node: Node, createKey: () => Promise<boolean>): void {
  node.onInit(() => createKey());
  node.onInit(() => node.every(100, () => node.rpc("n0", broadcast.read, {})));
  node.after(100, () => createKey());
  node.on(broadcast.topology, () => node.every(200, createKey));
}

runServer(server);
runNode((node, { shape }) => node.log.info(shape satisfies "tree" | "grid"), {
  name: "my-broadcast",
  version: "1.0.0",
  description: "Shares all values.",
  options: { shape: { type: "choice", choices: ["tree", "grid"], default: "tree", description: "A shape." } },
});
