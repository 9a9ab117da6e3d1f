/** For each of Elle's anomalies, a valid history and one with the anomaly. The two differ in one reply. */
import type { Operation } from "@gossip-glomers/trace";
import { concurrent, fail, ok, serial, timed } from "./script.ts";

export interface Mutation {
  readonly kind: string;
  /** The weakest model that prohibits it. */
  readonly model: string;
  readonly valid: readonly Operation[];
  readonly broken: readonly Operation[];
}

export const listAppendMutations: readonly Mutation[] = [
  {
    kind: "G1a",
    model: "read-committed",
    valid: serial(fail("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [2]]]")),
    broken: serial(fail("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [1]]]")),
  },
  {
    kind: "G1b",
    model: "read-committed",
    valid: serial(ok("[[:append 1 1] [:append 1 2]]"), ok("[[:r 1 [1 2]]]")),
    broken: serial(ok("[[:append 1 1] [:append 1 2]]"), ok("[[:r 1 [1]]]")),
  },
  {
    kind: "internal",
    model: "read-atomic",
    valid: serial(ok("[[:append 1 1]]"), ok("[[:append 1 2] [:r 1 [1 2]]]")),
    broken: serial(ok("[[:append 1 1]]"), ok("[[:append 1 2] [:r 1 [1]]]")),
  },
  {
    kind: "future-read",
    model: "read-committed",
    valid: serial(ok("[[:r 1 nil] [:append 1 1]]")),
    broken: serial(ok("[[:r 1 [1]] [:append 1 1]]")),
  },
  {
    kind: "duplicate-elements",
    model: "read-uncommitted",
    valid: serial(ok("[[:append 1 1]]"), ok("[[:r 1 [1]]]")),
    broken: serial(ok("[[:append 1 1]]"), ok("[[:r 1 [1 1]]]")),
  },
  {
    kind: "incompatible-order",
    model: "read-committed",
    valid: concurrent(ok("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [1 2]]]"), ok("[[:r 1 [1]]]")),
    broken: concurrent(
      ok("[[:append 1 1]]"),
      ok("[[:append 1 2]]"),
      ok("[[:r 1 [1 2]]]"),
      ok("[[:r 1 [2]]]"),
    ),
  },
  {
    kind: "dirty-update",
    model: "read-committed",
    valid: serial(fail("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [2]]]")),
    broken: serial(fail("[[:append 1 1]]"), ok("[[:append 1 2]]"), ok("[[:r 1 [1 2]]]")),
  },
  {
    kind: "lost-update",
    model: "cursor-stability",
    valid: concurrent(ok("[[:r 1 nil] [:append 1 1]]"), ok("[[:r 1 [1]] [:append 1 2]]")),
    broken: concurrent(ok("[[:r 1 nil] [:append 1 1]]"), ok("[[:r 1 nil] [:append 1 2]]")),
  },
  {
    kind: "G0",
    model: "read-uncommitted",
    valid: concurrent(
      ok("[[:append 1 1] [:append 2 1]]"),
      ok("[[:append 1 2] [:append 2 2]]"),
      ok("[[:r 1 [1 2]] [:r 2 [1 2]]]"),
    ),
    broken: concurrent(
      ok("[[:append 1 1] [:append 2 1]]"),
      ok("[[:append 1 2] [:append 2 2]]"),
      ok("[[:r 1 [1 2]] [:r 2 [2 1]]]"),
    ),
  },
  {
    kind: "G1c",
    model: "read-committed",
    valid: concurrent(ok("[[:append 1 1] [:r 2 nil]]"), ok("[[:append 2 1] [:r 1 [1]]]")),
    broken: concurrent(ok("[[:append 1 1] [:r 2 [1]]]"), ok("[[:append 2 1] [:r 1 [1]]]")),
  },
  {
    kind: "G-single-item",
    model: "consistent-view",
    valid: concurrent(ok("[[:append 1 1] [:append 2 1]]"), ok("[[:r 1 [1]] [:r 2 [1]]]")),
    broken: concurrent(ok("[[:append 1 1] [:append 2 1]]"), ok("[[:r 1 [1]] [:r 2 nil]]")),
  },
  {
    kind: "G-nonadjacent-item",
    model: "snapshot-isolation",
    // A long fork: two readers see two independent writes in two orders.
    valid: concurrent(
      ok("[[:append 1 1]]"),
      ok("[[:append 2 1]]"),
      ok("[[:r 1 [1]] [:r 2 nil]]"),
      ok("[[:r 1 [1]] [:r 2 [1]]]"),
    ),
    broken: concurrent(
      ok("[[:append 1 1]]"),
      ok("[[:append 2 1]]"),
      ok("[[:r 1 [1]] [:r 2 nil]]"),
      ok("[[:r 1 nil] [:r 2 [1]]]"),
    ),
  },
  {
    kind: "G2-item",
    model: "repeatable-read",
    valid: concurrent(ok("[[:r 1 nil] [:append 2 1]]"), ok("[[:r 2 [1]] [:append 1 1]]")),
    broken: concurrent(ok("[[:r 1 nil] [:append 2 1]]"), ok("[[:r 2 nil] [:append 1 1]]")),
  },
  ...(["process", "realtime"] as const).flatMap((order): readonly Mutation[] => {
    const scope = order === "process" ? "strong-session" : "strong";
    return [
      {
        kind: `G0-${order}`,
        model: `${scope}-read-uncommitted`,
        valid: serial(
          ok("[[:append 1 1]]", { process: 0 }),
          ok("[[:append 1 2]]", { process: 0 }),
          ok("[[:r 1 [1 2]]]"),
        ),
        broken: serial(
          ok("[[:append 1 1]]", { process: 0 }),
          ok("[[:append 1 2]]", { process: 0 }),
          ok("[[:r 1 [2 1]]]"),
        ),
      },
      {
        kind: `G1c-${order}`,
        model: `${scope}-read-committed`,
        valid: serial(ok("[[:r 1 nil]]", { process: 0 }), ok("[[:append 1 1]]", { process: 0 })),
        broken: serial(ok("[[:r 1 [1]]]", { process: 0 }), ok("[[:append 1 1]]", { process: 0 })),
      },
      {
        kind: `G-single-item-${order}`,
        model: `${scope}-snapshot-isolation`,
        valid: serial(ok("[[:append 1 1]]", { process: 0 }), ok("[[:r 1 [1]]]", { process: 0 })),
        broken: serial(ok("[[:append 1 1]]", { process: 0 }), ok("[[:r 1 nil]]", { process: 0 })),
      },
      {
        kind: `G-nonadjacent-item-${order}`,
        model: `${scope}-snapshot-isolation`,
        valid: longForkInSession("[[:r 2 [1]]]"),
        broken: longForkInSession("[[:r 2 nil]]"),
      },
      {
        kind: `G2-item-${order}`,
        model: order === "process" ? "strong-session-serializable" : "strict-serializable",
        valid: writeSkewInSession("[[:r 2 [1]]]"),
        broken: writeSkewInSession("[[:r 2 nil]]"),
      },
    ];
  }),
];

export const registerMutations: readonly Mutation[] = [
  {
    kind: "G1a",
    model: "read-committed",
    valid: serial(fail("[[:w 1 1]]"), ok("[[:w 1 2]]"), ok("[[:r 1 2]]")),
    broken: serial(fail("[[:w 1 1]]"), ok("[[:w 1 2]]"), ok("[[:r 1 1]]")),
  },
  {
    kind: "G1b",
    model: "read-committed",
    valid: serial(ok("[[:w 1 1] [:w 1 2]]"), ok("[[:r 1 2]]")),
    broken: serial(ok("[[:w 1 1] [:w 1 2]]"), ok("[[:r 1 1]]")),
  },
  {
    kind: "internal",
    model: "read-atomic",
    valid: serial(ok("[[:w 1 1]]"), ok("[[:w 1 2] [:r 1 2]]")),
    broken: serial(ok("[[:w 1 1]]"), ok("[[:w 1 2] [:r 1 1]]")),
  },
  {
    kind: "lost-update",
    model: "cursor-stability",
    valid: concurrent(ok("[[:r 1 nil] [:w 1 1]]"), ok("[[:r 1 1] [:w 1 2]]")),
    broken: concurrent(ok("[[:r 1 nil] [:w 1 1]]"), ok("[[:r 1 nil] [:w 1 2]]")),
  },
  {
    kind: "cyclic-versions",
    model: "read-uncommitted",
    valid: concurrent(ok("[[:r 1 nil] [:w 1 1]]"), ok("[[:r 1 1] [:w 1 2]]")),
    broken: concurrent(ok("[[:r 1 2] [:w 1 1]]"), ok("[[:r 1 1] [:w 1 2]]")),
  },
  {
    // For registers, only reads reveal a write cycle, so Elle explains its edges as wr (MAELSTROM.md 15.4).
    kind: "PL-1-cycle-exists",
    model: "read-uncommitted",
    valid: concurrent(ok("[[:w 1 1] [:r 2 nil] [:w 2 2]]"), ok("[[:w 2 1] [:r 1 1] [:w 1 2]]")),
    broken: concurrent(ok("[[:w 1 1] [:r 2 1] [:w 2 2]]"), ok("[[:w 2 1] [:r 1 1] [:w 1 2]]")),
  },
  {
    kind: "G1c",
    model: "read-committed",
    valid: concurrent(ok("[[:w 1 1] [:r 2 nil]]"), ok("[[:w 2 1] [:r 1 1]]")),
    broken: concurrent(ok("[[:w 1 1] [:r 2 1]]"), ok("[[:w 2 1] [:r 1 1]]")),
  },
  {
    kind: "G-single-item",
    model: "consistent-view",
    valid: concurrent(ok("[[:w 1 1] [:w 2 1]]"), ok("[[:r 1 1] [:r 2 1]]")),
    broken: concurrent(ok("[[:w 1 1] [:w 2 1]]"), ok("[[:r 1 1] [:r 2 nil]]")),
  },
  {
    kind: "G-nonadjacent-item",
    model: "snapshot-isolation",
    valid: concurrent(
      ok("[[:w 1 1]]"),
      ok("[[:w 2 1]]"),
      ok("[[:r 1 1] [:r 2 nil]]"),
      ok("[[:r 1 1] [:r 2 1]]"),
    ),
    broken: concurrent(
      ok("[[:w 1 1]]"),
      ok("[[:w 2 1]]"),
      ok("[[:r 1 1] [:r 2 nil]]"),
      ok("[[:r 1 nil] [:r 2 1]]"),
    ),
  },
  {
    kind: "G2-item",
    model: "repeatable-read",
    valid: concurrent(ok("[[:r 1 nil] [:w 2 1]]"), ok("[[:r 2 1] [:w 1 1]]")),
    broken: concurrent(ok("[[:r 1 nil] [:w 2 1]]"), ok("[[:r 2 nil] [:w 1 1]]")),
  },
  {
    kind: "G-single-item-realtime",
    model: "strict-serializable",
    valid: serial(ok("[[:w 1 1]]"), ok("[[:r 1 1]]")),
    broken: serial(ok("[[:w 1 1]]"), ok("[[:r 1 nil]]")),
  },
  {
    // The real-time edge coincides with an rw edge. Elle labels it rw, so the only cycle shown is a G2-item.
    kind: "strong-snapshot-isolation-cycle-exists",
    model: "strong-snapshot-isolation",
    valid: serial(ok("[[:r 0 nil] [:w 1 2]]"), ok("[[:r 1 2] [:w 0 3]]")),
    broken: serial(ok("[[:r 0 nil] [:w 1 2]]"), ok("[[:r 1 nil] [:w 0 3]]")),
  },
];

/**
 * A reader sees write B but misses write A. The session that wrote A then misses B in `laterRead`. Only that
 * session's two transactions are ordered in time.
 */
function longForkInSession(laterRead: string): readonly Operation[] {
  return timed(
    [0, 1, ok("[[:append 1 1]]", { process: 0 })],
    [2, 3, ok(laterRead, { process: 0 })],
    [0, 9, ok("[[:append 2 1]]")],
    [0, 9, ok("[[:r 1 nil] [:r 2 [1]]]")],
  );
}

/** Transaction T misses a session's write. The session then misses T's write in `laterRead`. */
function writeSkewInSession(laterRead: string): readonly Operation[] {
  return timed(
    [0, 1, ok("[[:append 1 1]]", { process: 0 })],
    [2, 3, ok(laterRead, { process: 0 })],
    [0, 9, ok("[[:r 1 nil] [:append 2 1]]")],
  );
}

/** Adds a write and a read of it, on a key of their own, so that Elle's graph is never empty. */
export function withRelatedPair(history: readonly Operation[], write: "append" | "w"): readonly Operation[] {
  const value = write === "append" ? "[1]" : "1";
  const pair = serial(ok(`[[:${write} 99 1]]`, { process: 98 }), ok(`[[:r 99 ${value}]]`, { process: 99 }));
  return [...history, ...pair].map((operation, index) => ({ ...operation, index, time: index * 1_000_000 }));
}
