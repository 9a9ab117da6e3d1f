/**
 * Compares the kinds of anomalies that we report with those in a stored result of Elle. Some differences in
 * the kinds are expected. Differences in the verdict never are.
 */
import { anomaliesImplying, impliedAnomalies } from "./model/anomalies.ts";
import { impossibleModels } from "./model/boundary.ts";

/** A kind that only one of the two results has. */
export interface KindDifference {
  readonly kind: string;
  readonly isOurs: boolean;
  /** Why the difference is expected. Null if it is a real disagreement. */
  readonly excuse: ExpectedDifference | null;
}

/**
 * - `timeout`: Elle's cycle search has a time limit, and ours has not.
 * - `search-order`: of kinds that imply each other, Elle names the first that it finds.
 * - `older-name`: Elle before 0.2 had another name for the kind.
 */
export type ExpectedDifference = "timeout" | "search-order" | "older-name";

const TIMEOUT = "cycle-search-timeout";

/** Only cycles need a search, so only they can depend on its order or its time limit. */
function isCycle(kind: string): boolean {
  return /^G(0|1c|-single|-nonadjacent|2)(-|$)/.test(kind);
}

/** Elle before 0.2 wrote `G-single-realtime` for `G-single-item-realtime`. */
function currentName(kind: string): string {
  return kind.replace(/^(G-single|G-nonadjacent)(?!-item)/, "$1-item");
}

export function compareKinds(
  ourKinds: Iterable<string>,
  storedKinds: Iterable<string>,
): readonly KindDifference[] {
  const ours = new Set(ourKinds);
  const stored = new Set(storedKinds);
  const storedByCurrentName = new Set([...stored].map(currentName));
  const onlyStored = [...stored].filter((kind) => !ours.has(kind));
  const onlyOurs = [...ours].filter((kind) => !storedByCurrentName.has(kind));
  return [
    ...onlyStored.map((kind) => ({ kind, isOurs: false, excuse: whyOnlyStored(kind, ours, stored) })),
    ...onlyOurs.map((kind) => ({ kind, isOurs: true, excuse: whyOnlyOurs(kind, storedByCurrentName) })),
  ];
}

function whyOnlyOurs(kind: string, stored: ReadonlySet<string>): ExpectedDifference | null {
  if (kind === TIMEOUT) return "timeout";
  if (!isCycle(kind)) return null;
  if (stored.has(TIMEOUT)) return "timeout";
  return anomaliesImplying(stored).has(kind) ? "search-order" : null;
}

function whyOnlyStored(
  kind: string,
  ours: ReadonlySet<string>,
  stored: ReadonlySet<string>,
): ExpectedDifference | null {
  if (kind === TIMEOUT) return "timeout";
  if (ours.has(currentName(kind))) return "older-name";
  if (isCycle(kind)) {
    return impliedAnomalies(ours).has(currentName(kind)) ? "search-order" : null;
  }
  // After a timeout, Elle may only report that a cycle exists, whereas we report the cycle itself.
  if (!stored.has(TIMEOUT) || !kind.endsWith("-cycle-exists")) return null;
  const ruledOutByUs = impossibleModels(ours);
  const isCovered = [...impossibleModels([kind])].every((model) => ruledOutByUs.has(model));
  return isCovered ? "timeout" : null;
}
