/** How the values of a set came to the nodes: which message first brought which value to whom. */

import { getOrAdd, type Run } from "@gossip-glomers/checkers";
import { isClient, isVector, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { ValueFlow } from "./value-flow.ts";

/** When a node first had a value. */
export interface Arrival {
  readonly node: string;
  readonly at: Nanoseconds;
  /** The message that brought it: a client's request, or another node's. */
  readonly message: SendEvent;
}

export interface ValueRoutes {
  /** In the order in which clients gave them. */
  readonly values: readonly number[];
  /** Who had a value when, in that order; those that got it in no message that we understand are left out. */
  arrivalsOf(value: number): readonly Arrival[];
  /** The values that a message between nodes told. */
  carriedBy(message: SendEvent): readonly number[];
  /** The messages between nodes that told a value, in the order of sending. */
  carriersOf(value: number): readonly SendEvent[];
}

export function traceValueRoutes(run: Run): ValueRoutes {
  const knowledge = ValueFlow.of(run);
  const { journal, writtenValues: facts, nodes } = knowledge;
  const arrivals = facts.all.map((fact): readonly Arrival[] =>
    nodes
      .flatMap((node) => knowledge.firstReceiptsAt(node).get(fact) ?? [])
      .sort((one, other) => one.position - other.position)
      .map(({ message, position: at }) => ({ node: message.dest, at: journal.timeAt(at), message })),
  );
  const toldIn = (message: SendEvent): readonly number[] =>
    isClient(message.src) ? [] : knowledge.carriedBy(message).map(({ value }) => value);
  const told = new Map<number, readonly SendEvent[]>();
  return {
    values: facts.all.map(({ value }) => value),
    arrivalsOf: (value) => arrivals[facts.find(value)?.index ?? -1] ?? [],
    carriedBy: toldIn,
    carriersOf: (value) =>
      getOrAdd(told, value, () => [...run.messages.values()].filter((one) => toldIn(one).includes(value))),
  };
}

/** The last read that each node answered: the values that it has in the end. */
export function findLastReads(run: Run): ReadonlyMap<string, ReadonlySet<unknown>> {
  const last = new Map<string, readonly unknown[]>();
  for (const op of run.history) {
    const node = run.operationEvents.get(op.index)?.node;
    if (op.type === "ok" && op.f === "read" && isVector(op.value) && node !== undefined)
      last.set(node, op.value);
  }
  return new Map([...last].map(([node, values]) => [node, new Set(values)]));
}
