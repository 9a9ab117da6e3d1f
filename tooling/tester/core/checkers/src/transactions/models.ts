/**
 * The meaning of each name that `--consistency-models` accepts. docs/reference/consistency-models.md has it
 * as a table.
 */
import { canonicalModelName } from "./elle/model/consistency-models.ts";
import type { ClientOrder, Guarantee, IsolationLevel } from "./isolation/guarantee.ts";

/**
 * A lower and an upper bound on a model's strength. Satisfying `sufficient` proves that a history satisfies
 * the model. Violating `necessary` proves that it violates the model. If the bounds are equal, the check is
 * complete.
 */
export interface ModelBounds {
  /** Null if the model is too weak to imply any `Guarantee`. */
  readonly necessary: Guarantee | null;
  readonly sufficient: Guarantee;
}

function exactly(level: IsolationLevel, order: ClientOrder = "none"): ModelBounds {
  const guarantee = { level, order };
  return { necessary: guarantee, sufficient: guarantee };
}

function between(necessary: IsolationLevel, sufficient: IsolationLevel): ModelBounds {
  return { necessary: { level: necessary, order: "none" }, sufficient: { level: sufficient, order: "none" } };
}

/**
 * The bounds for session guarantees, such as read-your-writes. Causal consistency implies them all, but they
 * imply no isolation level.
 */
const SESSION_GUARANTEE: ModelBounds = { necessary: null, sufficient: { level: "causal", order: "process" } };

/** By Elle's canonical names. */
const MODELS: ReadonlyMap<string, ModelBounds> = new Map([
  ["PL-1", exactly("read-uncommitted")],
  ["strong-session-PL-1", exactly("read-uncommitted", "process")],
  ["strong-PL-1", exactly("read-uncommitted", "realtime")],

  ["PL-2", exactly("read-committed")],
  ["strong-session-PL-2", exactly("read-committed", "process")],
  ["strong-PL-2", exactly("read-committed", "realtime")],

  // Elle has no name for the session and real-time forms of read atomic, nor for the real-time form of
  // causal.
  ["read-atomic", exactly("read-atomic")],
  ["strong-session-read-atomic", exactly("read-atomic", "process")],
  ["strong-read-atomic", exactly("read-atomic", "realtime")],

  ["causal-cerone", exactly("causal")],
  ["causal", exactly("causal", "process")],
  ["strong-causal", exactly("causal", "realtime")],

  ["PL-SI", exactly("snapshot-isolation")],
  ["strong-session-snapshot-isolation", exactly("snapshot-isolation", "process")],
  ["strong-snapshot-isolation", exactly("snapshot-isolation", "realtime")],

  ["PL-3", exactly("serializable")],
  ["strong-session-serializable", exactly("serializable", "process")],
  ["PL-SS", exactly("serializable", "realtime")],

  // Treat these models as serializable. The only differences concern predicates, replicas and the store's
  // internal write order. A history of single-key reads and writes cannot reveal those differences.
  ["PL-2.99", exactly("serializable")],
  ["1SR", exactly("serializable")],
  ["view-serializable", exactly("serializable")],

  // The next two models are defined for a single object. We treat the whole store as that object, and each
  // transaction as one operation.
  ["sequential", exactly("serializable", "process")],
  ["linearizable", exactly("serializable", "realtime")],

  ["monotonic-atomic-view", between("read-committed", "read-atomic")],
  ["PL-CS", between("read-committed", "snapshot-isolation")],
  ["PL-2L", between("read-committed", "snapshot-isolation")],
  ["PL-MSR", between("read-committed", "snapshot-isolation")],
  ["update-atomic", between("read-atomic", "snapshot-isolation")],
  // The next three imply causal consistency: they prohibit G-single, and a read that misses a causally
  // earlier write forms a G-single cycle.
  ["PL-2+", between("causal", "snapshot-isolation")],
  ["PL-FCV", between("causal", "snapshot-isolation")],
  ["PL-3U", between("causal", "serializable")],
  ["parallel-snapshot-isolation", between("causal", "snapshot-isolation")],
  ["prefix", between("causal", "snapshot-isolation")],
  [
    "session-serializable",
    {
      necessary: { level: "serializable", order: "none" },
      sufficient: { level: "serializable", order: "process" },
    },
  ],

  ["PRAM", SESSION_GUARANTEE],
  ["monotonic-reads", SESSION_GUARANTEE],
  ["monotonic-writes", SESSION_GUARANTEE],
  ["read-your-writes", SESSION_GUARANTEE],
  ["writes-follow-reads", SESSION_GUARANTEE],
]);

/** Undefined if there is no model of this name. */
export function boundsOf(model: string): ModelBounds | undefined {
  return MODELS.get(canonicalModelName(model));
}

/** The names in `models` that `--consistency-models` does not accept. */
export function unknownModels(models: readonly string[]): readonly string[] {
  return models.filter((model) => boundsOf(model) === undefined);
}

const ORDER_PREFIXES = { none: "", process: "strong-session-", realtime: "strong-" } as const;

/** The name under which `--consistency-models` checks exactly this guarantee. */
export function modelName({ level, order }: Guarantee): string {
  if (level === "causal" && order !== "realtime") return order === "none" ? "causal-cerone" : "causal";
  if (level === "serializable" && order === "realtime") return "strict-serializable";
  return ORDER_PREFIXES[order] + level;
}
