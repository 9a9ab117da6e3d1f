/** Extracts the data of `value-chart.tsx`: a counter's or a register's acknowledged writes, and its reads. */
import type { Phrase, Story, StoryCase } from "@gossip-glomers/diagnostics";
import { isVector, Keyword, type Nanoseconds, type Operation, type Run } from "@gossip-glomers/trace";

export interface Point {
  readonly at: Nanoseconds;
  readonly value: number;
}

export interface ReadPoint extends Point {
  readonly node: string;
  /** Whether the explanation shows this read as wrong. */
  readonly isWrong: boolean;
}

export interface ValueSeries {
  /** The register's key. Null for a counter. */
  readonly key: string | null;
  /** After each acknowledged write: the sum of a counter's adds, or the value written to the register. */
  readonly writes: readonly Point[];
  readonly reads: readonly ReadPoint[];
}

interface Access {
  readonly isRead: boolean;
  readonly value: number;
}

/** Returns null if the story is about neither a counter nor a register, or there is nothing to compare. */
export function extractSeries(run: Run, workload: string, story: Story | StoryCase): ValueSeries | null {
  const isCounter = workload === "g-counter" || workload === "pn-counter";
  const key = workload === "txn-rw-register" ? findKey(story.phrases.headline) : null;
  if (!isCounter && key === null) return null;

  const wrongOperations = new Set(story.steps.filter(({ isWrong }) => isWrong).map((step) => step.operation));
  const writes: Point[] = [];
  const reads: ReadPoint[] = [];
  for (const op of run.history) {
    const node = run.operationEvents.get(op.index)?.node;
    if (op.type !== "ok" || node === undefined) continue;
    const accesses = key === null ? listCounterAccesses(op) : listRegisterAccesses(op, key);
    for (const { isRead, value } of accesses) {
      if (isRead) {
        reads.push({ at: op.time, value, node, isWrong: wrongOperations.has(op.index) });
      } else {
        const previousSum = isCounter ? (writes.at(-1)?.value ?? 0) : 0;
        writes.push({ at: op.time, value: previousSum + value });
      }
    }
  }
  return writes.length === 0 || reads.length === 0 ? null : { key, writes, reads };
}

/** Returns the key to chart. A transaction uses several, so take the first that the headline names. */
function findKey(headline: Phrase | null): string | null {
  if (headline === null) return null;
  const { params } = headline;
  const hasKey = typeof params === "object" && params !== null && "key" in params;
  return hasKey && typeof params.key === "string" ? params.key : null;
}

function listCounterAccesses({ f, value }: Operation): readonly Access[] {
  return typeof value === "number" ? [{ isRead: f === "read", value }] : [];
}

function listRegisterAccesses({ value: txn }: Operation, key: string): readonly Access[] {
  const microOps = isVector(txn) ? txn.filter(isVector) : [];
  const accesses: Access[] = [];
  for (const [f, accessedKey, value] of microOps) {
    if (String(accessedKey) !== key || typeof value !== "number") continue;
    accesses.push({ isRead: f instanceof Keyword && f.name === "r", value });
  }
  return accesses;
}

/** Moves labels down until they are at least `minGap` apart. The preferred positions must be ascending. */
export function separateLabels(preferredYs: readonly number[], minGap: number): readonly number[] {
  const ys: number[] = [];
  for (const preferredY of preferredYs) {
    const previousY = ys.at(-1) ?? Number.NEGATIVE_INFINITY;
    ys.push(Math.max(preferredY, previousY + minGap));
  }
  return ys;
}
