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
import { evaluateRequest, isKvRequest } from "./kv-request.ts";
import type { Draw, Service, ValueType } from "./service.ts";

/**
 * How seq-kv chooses the past state to serve. `clamped` and `wrapping` both draw a random state i. They
 * differ only if state i has been evicted from the ring buffer.
 *
 * - `clamped` then serves the oldest retained state, which keeps the store sequentially consistent.
 * - `wrapping` serves the newer state in slot i mod 32, as Maelstrom does. After 200 writes, a new client may
 * read the 198th value, then the 185th, then the 169th. That breaks nodes that rely on sequential
 * consistency.
 * - `oldest` draws no state. It always serves the oldest retained one that the client may see, which is
 * Maelstrom's worst case.
 * - `stalest` draws no state and evicts none. It serves a client the state of its own last update.
 */
export type SeqKvPolicy = "clamped" | "wrapping" | "oldest" | "stalest";

/** The size of Maelstrom's ring buffer of seq-kv states, including the newest. */
const RETAINED_STATES = 32;

/** The value of a key from the state with index `since` until its next version. */
interface Version<Value> {
  readonly since: number;
  readonly value: Value | null;
}

/** Creates `seq-kv`. */
export function createSeqKv<Value>(
  values: ValueType<Value>,
  draw: Draw,
  policy: SeqKvPolicy,
): Service<Value> {
  /** The index of the newest state. The initial, empty state has index 0. */
  let newest = 0;
  const lastSeenByClient = new Map<string, number>();
  /** Each key's versions, oldest first. A version is kept as long as a retained state may need it. */
  const versionsByKey = new Map<string, Version<Value>[]>();

  function readAt(state: number, key: string): Value | null | undefined {
    return versionsByKey.get(key)?.findLast(({ since }) => since <= state)?.value;
  }

  function addVersion(key: string, value: Value | null): void {
    const versions = versionsByKey.get(key) ?? [];
    if (policy !== "stalest") {
      // Find the version that is visible in the oldest retained state. Drop all earlier versions, because no
      // read can reach them.
      const oldestNeeded = versions.findLastIndex(({ since }) => since <= newest - RETAINED_STATES + 1);
      versions.splice(0, Math.max(0, oldestNeeded));
    }
    versions.push({ since: newest, value });
    versionsByKey.set(key, versions);
  }

  /**
   * Chooses a past state. The client is recorded as having seen `state`, but reads its values from
   * `stateInSlot`. The two differ only under `wrapping`.
   */
  function chooseState(lastSeen: number): { readonly state: number; readonly stateInSlot: number } {
    if (policy === "stalest") return { state: lastSeen, stateInSlot: lastSeen };
    const drawn = policy === "oldest" ? lastSeen : lastSeen + draw(newest - lastSeen + 1);
    const state = policy === "wrapping" ? drawn : Math.max(drawn, newest - RETAINED_STATES + 1);
    // If `state` was evicted, a newer state has taken its ring slot: `state` + 32, `state` + 64, and so on.
    return { state, stateInSlot: newest - ((newest - state) % RETAINED_STATES) };
  }

  return (src, request) => {
    const { state, stateInSlot } = chooseState(lastSeenByClient.get(src) ?? 0);
    if (!isKvRequest(request)) return undefined;
    const key = values.encode(request.key ?? null);
    const current = readAt(stateInSlot, key);
    const tentative = evaluateRequest(values, request, current);
    const isUpdate =
      tentative.written !== undefined &&
      (current === undefined || !values.areEqual(current, tentative.written));
    if (!isUpdate) {
      lastSeenByClient.set(src, state);
      return tentative.reply;
    }

    // The request is an update, so evaluate it again, against the newest state. This creates a new state even
    // if a cas now fails.
    const { reply, written } = evaluateRequest(values, request, readAt(newest, key));
    newest += 1;
    lastSeenByClient.set(src, newest);
    if (written !== undefined) addVersion(key, written);
    return reply;
  };
}
