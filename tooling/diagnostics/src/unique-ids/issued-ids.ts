/** Indexes the ids that nodes issued, by node and by value. */
import {
  type Datum,
  exchangeOf,
  groupBy,
  type Nanoseconds,
  type Operation,
  printEdn,
  type Run,
} from "@gossip-glomers/history";

export interface IssuedId {
  readonly node: string;
  readonly value: Datum;
  /** A string as it is, and any other value as EDN. */
  readonly text: string;
  readonly requestedAt: Nanoseconds;
  /** When the node sent its reply. */
  readonly issuedAt: Nanoseconds;
}

export interface IssuedIds {
  /** In the order in which the nodes issued them, as are the lists in `byNode`. */
  readonly all: readonly IssuedId[];
  readonly byNode: ReadonlyMap<string, readonly IssuedId[]>;
  readonly byOperation: ReadonlyMap<Operation, IssuedId>;
  /** Whether some node issued the same id twice. */
  readonly repeatsWithinNode: boolean;
  /** Whether two different nodes issued the same id. */
  readonly repeatsAcrossNodes: boolean;
}

/** A history without a trace does not say which node issued an id, so its index is empty. */
export function indexIssuedIds(run: Run, acknowledged: readonly Operation[]): IssuedIds {
  const byOperation = new Map<Operation, IssuedId>();
  for (const operation of acknowledged) {
    const node = run.operationEvents.get(operation.index)?.node;
    if (node === undefined) continue;
    const { request, reply } = exchangeOf(run, operation.index);
    const { value, time } = operation;
    const text = typeof value === "string" ? value : printEdn(value);
    byOperation.set(operation, {
      node,
      value,
      text,
      requestedAt: request?.at ?? time,
      issuedAt: reply?.at ?? time,
    });
  }

  const all = [...byOperation.values()].sort((a, b) => a.issuedAt - b.issuedAt);
  let repeatsWithinNode = false;
  let repeatsAcrossNodes = false;
  for (const copies of groupBy(all, ({ value }) => printEdn(value)).values()) {
    const nodeCount = new Set(copies.map(({ node }) => node)).size;
    if (nodeCount < copies.length) repeatsWithinNode = true;
    if (nodeCount > 1) repeatsAcrossNodes = true;
  }
  return {
    all,
    byNode: groupBy(all, ({ node }) => node),
    byOperation,
    repeatsWithinNode,
    repeatsAcrossNodes,
  };
}
