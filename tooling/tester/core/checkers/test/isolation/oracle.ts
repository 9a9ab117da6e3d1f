/**
 * The guarantees as their definitions state them, decided by trying every execution. This shares no code with
 * the checker, and builds no dependency graph. It handles about a dozen transactions.
 */
import type { Guarantee } from "../../src/transactions/isolation/guarantee.ts";
import type { DataType } from "../../src/transactions/isolation/reads-from.ts";

export type Value = number | null | readonly number[];

export type Step =
  | { readonly f: "r"; readonly key: number; readonly value: Value }
  | { readonly f: "w"; readonly key: number; readonly value: number };

export interface Txn {
  readonly process: number;
  readonly status: "ok" | "fail" | "info";
  /** Distinct points in time. */
  readonly invokedAt: number;
  readonly completedAt: number;
  readonly steps: readonly Step[];
}

export interface SmallHistory {
  readonly dataType: DataType;
  readonly txns: readonly Txn[];
}

/**
 * Whether some commit order explains all reads. Each indeterminate transaction may either commit or abort.
 */
export function satisfies(history: SmallHistory, guarantee: Guarantee): boolean {
  const certain = history.txns.filter(({ status }) => status === "ok");
  const indeterminate = history.txns.filter(({ status }) => status === "info");
  return subsets(indeterminate).some((chosen) =>
    new Executions(history, guarantee).canFinish([], [...certain, ...chosen]),
  );
}

function subsets<T>(items: readonly T[]): T[][] {
  let all: T[][] = [[]];
  for (const item of items) all = [...all, ...all.map((subset) => [...subset, item])];
  return all;
}

function writtenValues(steps: readonly Step[], key: number): number[] {
  return steps.flatMap((step) => (step.f === "w" && step.key === key ? [step.value] : []));
}

function elementsOf(value: Value): readonly number[] {
  if (value === null) return [];
  return typeof value === "number" ? [value] : value;
}

function areEqual(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((element, i) => element === b[i]);
}

/** A read, and what its transaction had written to the key before it. */
interface Observation {
  readonly key: number;
  readonly seen: readonly number[];
  readonly own: readonly number[];
  readonly isFirstAccess: boolean;
  /** The values of this key that the transaction read or wrote before its last write in `own`. */
  readonly beforeOwnWrite: readonly number[];
}

function observationsOf(txn: Txn): Observation[] {
  return txn.steps.flatMap((step, i) => {
    if (step.f !== "r" || (txn.status === "info" && step.value === null)) return [];
    const before = txn.steps.slice(0, i);
    const ofKey = before.filter(({ key }) => key === step.key);
    const lastWriteAt = ofKey.findLastIndex(({ f }) => f === "w");
    return {
      beforeOwnWrite: ofKey.slice(0, Math.max(lastWriteAt, 0)).flatMap(({ value }) => elementsOf(value)),
      key: step.key,
      seen: elementsOf(step.value),
      own: writtenValues(before, step.key),
      isFirstAccess: before.every(({ key }) => key !== step.key),
    };
  });
}

/** A committed transaction and the transactions that are visible to it. */
interface Commit {
  readonly txn: Txn;
  readonly visible: readonly Txn[];
}

class Executions {
  readonly #history: SmallHistory;
  readonly #guarantee: Guarantee;
  readonly #isList: boolean;

  constructor(history: SmallHistory, guarantee: Guarantee) {
    this.#history = history;
    this.#guarantee = guarantee;
    this.#isList = history.dataType === "list";
  }

  /** Tries each of `remaining` as the next to commit. */
  canFinish(commits: readonly Commit[], remaining: readonly Txn[]): boolean {
    const done = commits.map(({ txn }) => txn);
    if (remaining.length === 0) {
      return this.#guarantee.level !== "read-uncommitted" || this.#explainsDirtyReads(done);
    }
    // A transaction that only reads affects no other, so it might as well commit as soon as it can.
    const reader = remaining.find(
      (txn) =>
        this.#guarantee.order === "none" &&
        txn.steps.every(({ f }) => f === "r") &&
        this.#possibleViews(commits, txn).length > 0,
    );
    return (reader === undefined ? remaining : [reader]).some((txn) => {
      if (remaining.some((other) => this.#mustPrecede(other, txn))) return false;
      const rest = remaining.filter((other) => other !== txn);
      return this.#possibleViews(commits, txn).some((visible) =>
        this.canFinish([...commits, { txn, visible }], rest),
      );
    });
  }

  #mustPrecede(a: Txn, b: Txn): boolean {
    const { order } = this.#guarantee;
    const isOrdered = order === "realtime" || (order === "process" && a.process === b.process);
    return isOrdered && a.status === "ok" && a.completedAt < b.invokedAt;
  }

  /** The sets of earlier transactions that `txn` may have seen (Cerone, Bernardi and Gotsman 2015). */
  #possibleViews(commits: readonly Commit[], txn: Txn): (readonly Txn[])[] {
    const done = commits.map((commit) => commit.txn);
    const prefixes = Array.from({ length: done.length + 1 }, (_, length) => done.slice(0, length));
    const reads = observationsOf(txn);
    const explainsReads = (view: readonly Txn[]): boolean =>
      done.every((other) => !this.#mustPrecede(other, txn) || view.includes(other)) &&
      reads.every((read) => this.#returns(read, view, done));

    switch (this.#guarantee.level) {
      case "serializable":
        return [done].filter(explainsReads);
      case "snapshot-isolation": {
        const conflicts = done.filter((other) =>
          other.steps.some(({ f, key }) => f === "w" && writtenValues(txn.steps, key).length > 0),
        );
        const snapshots = prefixes.filter((view) => conflicts.every((other) => view.includes(other)));
        return snapshots.filter(explainsReads).slice(0, 1);
      }
      case "causal": {
        const isTransitive = (view: readonly Txn[]): boolean =>
          commits.every(
            (commit) => !view.includes(commit.txn) || commit.visible.every((other) => view.includes(other)),
          );
        const views = subsets(done).filter(isTransitive).filter(explainsReads);
        // Keep only minimal views. A larger view would only force later transactions to see more.
        return views.filter(
          (view) => !views.some((other) => other !== view && other.every((seen) => view.includes(seen))),
        );
      }
      case "read-atomic":
        return subsets(done).filter(explainsReads).slice(0, 1);
      case "read-committed":
        // Each read may return any state that was committed before (Crooks et al. 2017).
        return reads.every((read) => prefixes.some((view) => this.#returns(read, view, done))) ? [[]] : [];
      case "read-uncommitted":
        return [[]];
    }
  }

  /** Whether seeing the transactions in `view` explains the read's result. `view` is a subset of `done`. */
  #returns({ key, seen, own }: Observation, view: readonly Txn[], done: readonly Txn[]): boolean {
    const visible = [...view.flatMap(({ steps }) => writtenValues(steps, key)), ...own];
    if (!this.#isList) return areEqual(seen, visible.slice(-1));
    // A list's versions form a single chain: each is a prefix of the next.
    const all = [...done.flatMap(({ steps }) => writtenValues(steps, key)), ...own];
    const isWhole = own.length === 0 || visible.length === all.length;
    return isWhole && areEqual(seen, visible) && areEqual(seen, all.slice(0, seen.length));
  }

  /** Read uncommitted: writes are installed in the commit order, but a read may see any write. */
  #explainsDirtyReads(order: readonly Txn[]): boolean {
    return order.every((txn) =>
      observationsOf(txn).every((read) =>
        this.#isList ? this.#isDirtyListRead(txn, read, order) : this.#isDirtyRegisterRead(txn, read, order),
      ),
    );
  }

  #isDirtyRegisterRead(
    txn: Txn,
    { key, seen, own, isFirstAccess, beforeOwnWrite }: Observation,
    order: readonly Txn[],
  ): boolean {
    const [value] = seen;
    if (own.length > 0) {
      if (areEqual(seen, own.slice(-1))) return true;
      // Another client may overwrite this transaction's write. The other write must not be provably older, or
      // lie in the future.
      return (
        value !== undefined &&
        !beforeOwnWrite.includes(value) &&
        this.#history.txns.some(
          (writer) =>
            writer.process !== txn.process &&
            (txn.status === "info" || writer.invokedAt < txn.completedAt) &&
            writtenValues(writer.steps, key).includes(value),
        )
      );
    }
    if (value === undefined) return true;
    const overwrites = isFirstAccess && writtenValues(txn.steps, key).length > 0;
    return this.#history.txns.some((writer) => {
      const values = writtenValues(writer.steps, key);
      if (writer === txn || !values.includes(value)) return false;
      // Writes follow reads: if a transaction reads an installed version and then overwrites it, the
      // version's writer comes first.
      const isOnlyInstalled = order.includes(writer) && values.indexOf(value) === values.length - 1;
      return !overwrites || !isOnlyInstalled || order.indexOf(writer) < order.indexOf(txn);
    });
  }

  #isDirtyListRead(txn: Txn, { key, seen, own }: Observation, order: readonly Txn[]): boolean {
    if (own.length > 0 && !areEqual(seen.slice(-own.length), own)) return false;
    const foreign = seen.slice(0, seen.length - own.length);
    const installed = order.flatMap((writer) =>
      writtenValues(writer.steps, key).map((value) => ({ writer, value })),
    );
    const uncommitted = this.#history.txns
      .filter((writer) => !order.includes(writer))
      .flatMap(({ steps }) => writtenValues(steps, key));

    /** Each element is either the next committed append, or an uncommitted one that has not been used yet. */
    const matches = (at: number, next: number, spare: readonly number[]): boolean => {
      const element = foreign[at];
      if (element === undefined) return own.length === 0 || installed[next]?.writer === txn;
      const append = installed[next];
      if (append?.value === element && append.writer !== txn && matches(at + 1, next + 1, spare)) return true;
      return spare.includes(element) && matches(at + 1, next, spare.toSpliced(spare.indexOf(element), 1));
    };
    return matches(0, 0, uncommitted);
  }
}
