/**
 * `lww-kv`, an eventually consistent, last-write-wins store.
 *
 * The replicas do not gossip. Instead, each request first merges one random replica into another, and is then
 * served by a third random choice. So a client may miss its own write, a cas may succeed twice, and an
 * earlier write may win because it has the higher timestamp.
 *
 * Maelstrom is written that way too, but discards the result of each merge, so its replicas never converge.
 */
import { evaluateRequest, isKvRequest } from "./kv-request.ts";
import type { Draw, Service, ValueType } from "./service.ts";

/** A replica of lww-kv. Maelstrom has two, although its documentation says five. */
interface Replica<Value> {
  /** A Lamport clock (Lamport 1978): the timestamp of the replica's next write. */
  clock: number;
  readonly values: Map<string, { readonly value: Value | null; readonly timestamp: number }>;
}

/**
 * Creates `lww-kv`.
 *
 * @param options - with `discardsMerges`, the replicas stay apart, as Maelstrom's do
 */
export function createLwwKv<Value>(
  values: ValueType<Value>,
  draw: Draw,
  { discardsMerges = false }: { readonly discardsMerges?: boolean } = {},
): Service<Value> {
  const replicas: readonly [Replica<Value>, Replica<Value>] = [
    { clock: 0, values: new Map() },
    { clock: 0, values: new Map() },
  ];
  const pickReplica = (): Replica<Value> => (draw(2) === 0 ? replicas[0] : replicas[1]);
  return (_src, request) => {
    const source = pickReplica();
    const destination = pickReplica();
    const server = pickReplica();
    if (!isKvRequest(request)) return undefined;
    if (!discardsMerges) merge(source, destination);
    const key = values.encode(request.key ?? null);
    // Maelstrom's lww-kv ignores create_if_not_exists, and replies with key-does-not-exist.
    const withoutCreate = { ...request, create_if_not_exists: null };
    const { reply, written } = evaluateRequest<Value>(values, withoutCreate, server.values.get(key)?.value);
    if (written !== undefined) server.values.set(key, { value: written, timestamp: server.clock++ });
    return reply;
  };
}

/** The higher timestamp wins, and `source` wins ties. Takes time linear in the number of keys. */
function merge<Value>(source: Replica<Value>, destination: Replica<Value>): void {
  if (source === destination) return;
  for (const [key, incoming] of source.values) {
    const existing = destination.values.get(key);
    if (existing === undefined || incoming.timestamp >= existing.timestamp) {
      destination.values.set(key, incoming);
    }
  }
  destination.clock = Math.max(source.clock, destination.clock);
}
