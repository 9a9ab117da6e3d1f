/**
 * Maelstrom's services (MAELSTROM.md section 11). The three key-value stores share their request semantics
 * (`kv-request.ts`), and differ only in the state against which they evaluate a request.
 */
import type { ExactJson, ExactRecord } from "@gossip-glomers/history";
import type { SeqKvPolicy } from "../vocabulary.ts";
import { areEqual } from "./json-equality.ts";
import { assertRequestType, encodeKey, evaluateRequest, KV_REQUEST_TYPES } from "./kv-request.ts";

/**
 * Handles a request from `src` and returns the reply, without `in_reply_to`.
 * @throws {TypeError} if the service does not support the request's type
 */
export type Service = (src: string, request: ExactRecord) => ExactRecord;

/** Returns a uniform integer in [0, bound). */
export type RandomInteger = (bound: number) => number;

/** `lin-kv`, a linearizable store: it applies requests one at a time, in order of arrival. */
export function createLinKv(): Service {
  const values = new Map<string, ExactJson>();
  return (_, request) => {
    const key = encodeKey(request);
    const { reply, written } = evaluateRequest(request, values.get(key));
    if (written !== undefined) values.set(key, written);
    return reply;
  };
}

/** `lin-tso`, a linearizable timestamp oracle: it returns 0, 1, 2, … */
export function createLinTso(): Service {
  let nextTimestamp = 0;
  return (_, request) => {
    assertRequestType(request, ["ts"]);
    return { type: "ts_ok", ts: nextTimestamp++ };
  };
}

/** The size of Maelstrom's ring buffer of seq-kv states, including the newest. */
const RETAINED_STATES = 32;

/** The value of a key from the state with index `since` until its next version. */
interface Version {
  readonly since: number;
  readonly value: ExactJson;
}

/**
 * `seq-kv`, a sequentially consistent store: reads may be stale, but are monotonic for each client.
 *
 * Sequential consistency (Lamport 1979) requires a total order that respects each client's order, but not
 * real time. So the store retains past states, and evaluates a request against a random one that is no older
 * than the last state the client saw. Updates always apply to the newest state.
 *
 * For nodes this means that reads, and failed cas requests, may be stale forever. Writing a value that a past
 * state already holds may have no effect. After an update, a client sees the newest state.
 */
export function createSeqKv(randomInteger: RandomInteger, policy: SeqKvPolicy): Service {
  /** The index of the newest state. The initial, empty state has index 0. */
  let newest = 0;
  const lastSeenByClient = new Map<string, number>();
  /** The versions of each key that a retained state may need, oldest first. */
  const versionsByKey = new Map<string, Version[]>();

  function readAt(state: number, key: string): ExactJson | undefined {
    return versionsByKey.get(key)?.findLast(({ since }) => since <= state)?.value;
  }

  function addVersion(key: string, value: ExactJson): void {
    const versions = versionsByKey.get(key) ?? [];
    if (policy !== "stalest") {
      // Versions before the one that the oldest retained state holds can no longer be read.
      const oldestNeeded = versions.findLastIndex(({ since }) => since <= newest - RETAINED_STATES + 1);
      versions.splice(0, Math.max(0, oldestNeeded));
    }
    versions.push({ since: newest, value });
    versionsByKey.set(key, versions);
  }

  /** Returns the state that the client counts as having seen, and the one whose values it gets. */
  function chooseState(lastSeen: number): { readonly state: number; readonly stateInSlot: number } {
    if (policy === "stalest") return { state: lastSeen, stateInSlot: lastSeen };
    const drawn = lastSeen + randomInteger(newest - lastSeen + 1);
    const state = policy === "wrapping" ? drawn : Math.max(drawn, newest - RETAINED_STATES + 1);
    // The slot of an evicted state holds a newer one, whose index is greater by a multiple of the ring size.
    return { state, stateInSlot: newest - ((newest - state) % RETAINED_STATES) };
  }

  return (src, request) => {
    const key = encodeKey(request);
    const { state, stateInSlot } = chooseState(lastSeenByClient.get(src) ?? 0);
    const current = readAt(stateInSlot, key);
    const tentative = evaluateRequest(request, current);
    const isUpdate =
      tentative.written !== undefined && (current === undefined || !areEqual(current, tentative.written));
    if (!isUpdate) {
      lastSeenByClient.set(src, state);
      return tentative.reply;
    }

    // An update is evaluated again, against the newest state. A cas may fail this time, and still creates a
    // new state.
    const { reply, written } = evaluateRequest(request, readAt(newest, key));
    newest += 1;
    lastSeenByClient.set(src, newest);
    if (written !== undefined) addVersion(key, written);
    return reply;
  };
}

/** A replica of lww-kv. Maelstrom has two, although its documentation says five. */
interface Replica {
  /** A Lamport clock (Lamport 1978): the timestamp of the replica's next write. */
  clock: number;
  readonly values: Map<string, { readonly value: ExactJson; readonly timestamp: number }>;
}

/**
 * `lww-kv`, an eventually consistent, last-write-wins store.
 *
 * The replicas do not gossip. Instead, each request first merges one random replica into another, and is then
 * served by a third random choice. So a client may miss its own write, a cas may succeed twice, and an
 * earlier write may win because it has the higher timestamp.
 */
export function createLwwKv(randomInteger: RandomInteger): Service {
  const replicas: readonly [Replica, Replica] = [
    { clock: 0, values: new Map() },
    { clock: 0, values: new Map() },
  ];
  const pickReplica = (): Replica => (randomInteger(2) === 0 ? replicas[0] : replicas[1]);
  return (_, request) => {
    const source = pickReplica();
    const destination = pickReplica();
    const server = pickReplica();
    assertRequestType(request, KV_REQUEST_TYPES);
    merge(source, destination);
    const key = encodeKey(request);
    // Maelstrom's lww-kv ignores create_if_not_exists, and replies with key-does-not-exist.
    const withoutCreate = { ...request, create_if_not_exists: false };
    const { reply, written } = evaluateRequest(withoutCreate, server.values.get(key)?.value);
    if (written !== undefined) server.values.set(key, { value: written, timestamp: server.clock++ });
    return reply;
  };
}

/** The higher timestamp wins, and `source` wins ties. Takes time linear in the number of keys. */
function merge(source: Replica, destination: Replica): void {
  if (source === destination) return;
  for (const [key, incoming] of source.values) {
    const existing = destination.values.get(key);
    if (existing === undefined || incoming.timestamp >= existing.timestamp) {
      destination.values.set(key, incoming);
    }
  }
  destination.clock = Math.max(source.clock, destination.clock);
}
