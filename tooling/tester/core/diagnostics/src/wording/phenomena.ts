/**
 * The names of anomalies, each with a definition for readers who meet it for the first time.
 *
 * G0 to G2 and G-single are from Adya, "Weak Consistency" (1999). Non-repeatable read (P2), lost update (P4),
 * read skew (A5A) and write skew (A5B) are from Berenson et al., "A Critique of ANSI SQL Isolation Levels"
 * (1995). The other names are used as Jepsen uses them.
 */
export const PHENOMENA = {
  "write-cycle": "Write cycle (G0): transactions overwrite each other's writes in a cycle.",
  "aborted-read": "Aborted read (G1a): a transaction sees a write of a failed transaction.",
  "intermediate-read":
    "Intermediate read (G1b): a transaction sees another's write to a key, but not its final one.",
  "circular-information-flow":
    "Circular information flow (G1c): each transaction of a cycle sees, overwrites or follows the one before it.",
  "single-anti-dependency":
    "Single anti-dependency cycle (G-single): a transaction misses a write of one that must precede it.",
  "anti-dependency-cycle":
    "Anti-dependency cycle (G2): several transactions miss writes, and no serial order explains them all.",
  "stale-read": "Stale read (G-single): a transaction misses a write that was acknowledged before it began.",
  "read-skew":
    "Read skew, or fractured read (G-single): a transaction sees one write of another, but misses a second.",
  "lost-update":
    "Lost update (P4): two transactions read the same version of a key, and both write to that key.",
  "write-skew": "Write skew (G2-item): each of two transactions misses the other's write to a key it reads.",
  "non-repeatable-read":
    "Non-repeatable read (P2): a key changes between two reads of one transaction, which did not write it.",
  internal: "Internal inconsistency: a read contradicts the earlier steps of its own transaction.",
  "future-read": "Future read: a read sees a write that its own transaction makes only later.",
  "garbage-read": "Garbage read: a read returns a value that no transaction wrote.",
  "duplicate-element": "Duplicate element: one append appears in a list more than once.",
  "incompatible-order": "Incompatible order: of two reads of a list, neither is a prefix of the other.",
} as const;

export type Phenomenon = keyof typeof PHENOMENA;

/** Elle adds suffixes to Adya's codes, as in G-single-item-realtime. */
const WORDS_BY_CODE_PREFIX = [
  ["G0", "write cycle"],
  ["G1a", "aborted read"],
  ["G1b", "intermediate read"],
  ["G1c", "circular information flow"],
  ["G-single", "single anti-dependency cycle"],
  ["G-nonadjacent", "non-adjacent anti-dependency cycle"],
  ["G2", "anti-dependency cycle"],
  ["PL-", "dependency cycle"],
  ["unseen", "records that no poll returned"],
] as const;

/**
 * Expands an anomaly code, as in "intermediate read (G1b)". Returns a name such as "lost-update" unchanged.
 */
export function nameAnomaly(name: string): string {
  const words = WORDS_BY_CODE_PREFIX.find(([prefix]) => name.startsWith(prefix))?.[1];
  return words === undefined ? name : `${words} (${name})`;
}
