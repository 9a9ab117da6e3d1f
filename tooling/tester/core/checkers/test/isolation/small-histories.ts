/**
 * Small random histories near the border between valid and invalid. A store with a randomly chosen weakness
 * runs the transactions, and sometimes one read is then corrupted.
 */
import { type Datum, keyword, type Operation } from "@gossip-glomers/trace";
import type { DataType, TransactionHistory } from "../../src/transactions/isolation/reads-from.ts";
import { readTransactions } from "../../src/transactions/transaction.ts";
import { randomFrom } from "../random-from.ts";
import type { SmallHistory, Step, Txn, Value } from "./oracle.ts";

/** Which of the earlier transactions the store shows to a read. */
const VIEWS = ["latest", "snapshot", "snapshot", "subset", "subset", "per-read", "dirty"] as const;

export interface HistoryShape {
  readonly dataType: DataType;
  readonly maxTransactions?: number;
  /** Limits the number of distinct written values, so that they repeat. By default, every value is unique. */
  readonly distinctValues?: number;
  /** The share of histories in which a read is corrupted. */
  readonly corruptionRate?: number;
}

class Dice {
  readonly #random: () => number;

  constructor(seed: number) {
    this.#random = randomFrom(seed);
  }

  below(limit: number): number {
    return Math.floor(this.#random() * limit);
  }

  chance(probability: number): boolean {
    return this.#random() < probability;
  }

  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }
}

export function generateSmallHistory(seed: number, shape: HistoryShape): SmallHistory {
  const dice = new Dice(seed);
  const executed = execute(dice, generateRequests(dice, shape), shape.dataType);
  const txns = dice.chance(shape.corruptionRate ?? 0.35) ? corruptOneRead(dice, executed) : executed;
  return { dataType: shape.dataType, txns };
}

function generateRequests(dice: Dice, { maxTransactions = 6, distinctValues }: HistoryShape): Txn[] {
  const count = 2 + Math.max(dice.below(maxTransactions - 1), dice.below(maxTransactions - 1));
  const keyCount = 1 + dice.below(3);
  const busyUntil = Array.from({ length: 1 + dice.below(4) }, () => 0);
  let lastValue = 0;
  const generateStep = (): Step => {
    const key = dice.below(keyCount);
    if (dice.chance(0.5)) return { f: "r", key, value: null };
    return {
      f: "w",
      key,
      value: distinctValues === undefined ? ++lastValue : 1 + dice.below(distinctValues),
    };
  };
  return Array.from({ length: count }, (_, i) => {
    const process = dice.below(busyUntil.length);
    const begin = (busyUntil[process] ?? 0) + 1 + dice.below(3);
    const end = begin + 1 + dice.below(4);
    busyUntil[process] = end;
    const status = dice.chance(0.8) ? "ok" : (dice.pick(["info", "info", "fail"] as const) ?? "ok");
    const steps = Array.from({ length: 1 + dice.below(4) }, generateStep);
    return { process, status, invokedAt: begin * count + i, completedAt: end * count + i, steps };
  });
}

function execute(dice: Dice, requests: readonly Txn[], dataType: DataType): Txn[] {
  const view = dice.pick(VIEWS);
  const ignoresTime = dice.chance(0.3);
  const schedule = requests
    .map((txn) => {
      const during = txn.invokedAt + dice.below(txn.completedAt - txn.invokedAt);
      return { txn, at: ignoresTime ? dice.below(100) : during };
    })
    .sort((a, b) => a.at - b.at)
    .map(({ txn }) => txn);

  const applied: Txn[] = [];
  const chooseVisible = (): readonly Txn[] => {
    if (view === "latest") return applied;
    if (view === "subset") return applied.filter(() => dice.chance(0.7));
    if (view === "dirty") return schedule.slice(0, dice.below(schedule.length + 1));
    return applied.slice(0, Math.max(0, applied.length - dice.below(3)));
  };
  return schedule.map((txn) => {
    const snapshot = chooseVisible();
    const reportsReads = txn.status === "ok" || (txn.status === "info" && dice.chance(0.2));
    const steps = txn.steps.map((step, i): Step => {
      if (step.f === "w" || !reportsReads) return step;
      const own = writesTo(step.key, txn.steps.slice(0, i));
      let visible = view === "per-read" || view === "dirty" ? chooseVisible() : snapshot;
      // An append extends the latest list, so the transaction's later reads show all applied writes.
      if (dataType === "list" && own.length > 0 && dice.chance(0.8)) visible = applied;
      const others = visible.filter((other) => other !== txn).flatMap((other) => other.steps);
      const values = [...writesTo(step.key, others), ...own];
      return { ...step, value: dataType === "list" ? values : (values.at(-1) ?? null) };
    });
    if (txn.status === "ok" || (txn.status === "info" && dice.chance(0.6))) applied.push(txn);
    return { ...txn, steps };
  });
}

function writesTo(key: number, steps: readonly Step[]): number[] {
  return steps.flatMap((step) => (step.f === "w" && step.key === key ? [step.value] : []));
}

function corruptOneRead(dice: Dice, txns: readonly Txn[]): Txn[] {
  const completed = txns.filter(({ status }) => status === "ok");
  const victim = dice.pick(completed.flatMap(({ steps }) => steps.filter(({ f }) => f === "r")));
  if (victim === undefined) return [...txns];
  const allSteps = txns.flatMap(({ steps }) => steps);
  const NEVER_WRITTEN = 99;
  const other = dice.chance(0.1) ? NEVER_WRITTEN : dice.pick(writesTo(victim.key, allSteps));

  let value: Value = dice.chance(0.2) ? null : (other ?? null);
  if (typeof victim.value === "object" && victim.value !== null) {
    const list = victim.value;
    const at = dice.below(list.length);
    const extra = other === undefined ? [] : [other];
    value =
      dice.pick([list.toSpliced(at, 1), list.toReversed(), list.slice(0, at), [...list, ...extra]]) ?? [];
  }
  const corrupted: Step = { f: "r", key: victim.key, value };
  return txns.map((txn) => ({
    ...txn,
    steps: txn.steps.map((step) => (step === victim ? corrupted : step)),
  }));
}

/**
 * Generates a history that pruning can rarely decide, so the search must guess and backtrack. Each key has
 * two blind writers, and each write has a reader. Readers also depend on some writers of other keys. The
 * write orders of different keys therefore constrain each other.
 */
export function generateEntangledHistory(seed: number): SmallHistory {
  const dice = new Dice(seed);
  const contendedKeyCount = 2 + dice.below(2);
  const writeCount = 2 * contendedKeyCount;
  const density = contendedKeyCount === 2 ? 0.85 : 0.55;
  const contendedKeyOf = (writer: number): number => Math.floor(writer / 2);
  const privateKeyOf = (writer: number): number => contendedKeyCount + writer;

  const programs: Step[][] = [];
  for (let writer = 0; writer < writeCount; writer++) {
    const key = contendedKeyOf(writer);
    programs.push([
      { f: "w", key, value: writer },
      { f: "w", key: privateKeyOf(writer), value: writeCount + writer },
    ]);
    const reads: Step[] = [{ f: "r", key, value: writer }];
    for (let other = 0; other < writeCount; other++) {
      if (contendedKeyOf(other) === key || !dice.chance(density)) continue;
      reads.push({ f: "r", key: privateKeyOf(other), value: writeCount + other });
    }
    programs.push(reads);
  }
  const count = programs.length;
  const txns = programs.map(
    (steps, process): Txn => ({
      process,
      status: "ok",
      invokedAt: dice.below(100) * count + process,
      completedAt: (100 + dice.below(100)) * count + process,
      steps,
    }),
  );
  return { dataType: "register", txns };
}

export function toOperations({ dataType, txns }: SmallHistory): Operation[] {
  const write = keyword(dataType === "list" ? "append" : "w");
  const toDatum = ({ f, key, value }: Step): Datum => [f === "r" ? keyword("r") : write, key, value];
  return txns
    .flatMap(({ process, status, invokedAt, completedAt, steps }): Omit<Operation, "index">[] => {
      const request = steps.map((step) => toDatum(step.f === "r" ? { ...step, value: null } : step));
      return [
        { time: invokedAt, type: "invoke", process, f: "txn", value: request },
        { time: completedAt, type: status, process, f: "txn", value: steps.map(toDatum) },
      ];
    })
    .sort((a, b) => a.time - b.time)
    .map((operation, index) => ({ ...operation, index }));
}

export function parseHistory(dataType: DataType, operations: readonly Operation[]): TransactionHistory {
  const { calls: transactions } = readTransactions(operations, dataType === "list" ? "append" : "w");
  return { dataType, transactions };
}
