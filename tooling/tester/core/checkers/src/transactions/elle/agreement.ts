/**
 * Compares the anomaly kinds in our result with those in a stored Elle result. The kinds may differ for known
 * reasons, but the verdicts must always match.
 */
import { anomaliesImplying, impliedAnomalies } from "./model/anomalies.ts";
import { impossibleModels } from "./model/boundary.ts";

/** An anomaly kind that only we report, or only Elle reports. */
export interface KindDifference {
  readonly kind: string;
  readonly isOurs: boolean;
  /** Why the difference is expected. Null if it is a real disagreement. */
  readonly expectedBecause: ExpectedDifference | null;
}

/**
 * - `timeout`: Elle's cycle search has a time limit, but ours does not.
 * - `search-order`: when one kind implies another, Elle reports whichever it finds first.
 * - `older-name`: Elle used a different name for the kind before version 0.2.
 */
export type ExpectedDifference = "timeout" | "search-order" | "older-name";

const TIMEOUT = "cycle-search-timeout";

/** Only cycle anomalies are found by a search, so search order and timeouts affect no other kind. */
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
    ...onlyStored.map((kind) => ({
      kind,
      isOurs: false,
      expectedBecause: whyOnlyStored(kind, ours, stored),
    })),
    ...onlyOurs.map((kind) => ({
      kind,
      isOurs: true,
      expectedBecause: whyOnlyOurs(kind, storedByCurrentName),
    })),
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
