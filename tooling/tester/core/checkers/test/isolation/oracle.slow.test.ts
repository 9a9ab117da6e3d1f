/** Set GLOMERS_ORACLE_HISTORIES=100000 for the long run. */
import { describe, expect, test } from "vitest";
import { checkGuarantee } from "../../src/transactions/isolation/check.ts";
import {
  CLIENT_ORDERS,
  type Guarantee,
  ISOLATION_LEVELS,
  precedes,
} from "../../src/transactions/isolation/guarantee.ts";
import type { Cycle, CycleViolation, NoVersionOrder } from "../../src/transactions/isolation/violation.ts";
import { isWrite } from "../../src/transactions/transaction.ts";
import { type SmallHistory, type Step, satisfies } from "./oracle.ts";
import {
  generateEntangledHistory,
  generateSmallHistory,
  parseHistory,
  toOperations,
} from "./small-histories.ts";

const HISTORY_COUNT = Number(process.env.GLOMERS_ORACLE_HISTORIES ?? 200);
/** Generous, so that only a hang times out, even with many histories on a busy machine. */
const TIMEOUT_MS = 180_000 + 10 * HISTORY_COUNT;
const UNLIMITED = { configurations: Number.POSITIVE_INFINITY };

const GUARANTEES: readonly Guarantee[] = ISOLATION_LEVELS.flatMap((level) =>
  CLIENT_ORDERS.map((order) => ({ level, order })),
);

function check(history: SmallHistory, guarantee: Guarantee) {
  return checkGuarantee(parseHistory(history.dataType, toOperations(history)), guarantee, UNLIMITED);
}

/** The history of only the witness's transactions, without anything that they read from the others. */
function restrictTo(witness: CycleViolation | NoVersionOrder, history: SmallHistory): SmallHistory {
  const invocationTimes = new Set(witness.transactions.map(({ invocation }) => invocation.time));
  const kept = history.txns.filter(({ invokedAt }) => invocationTimes.has(invokedAt));
  const written = new Set(
    kept.flatMap(({ steps }) => steps.flatMap(({ f, value }) => (f === "w" ? value : []))),
  );
  const restrictStep = (step: Step): Step[] => {
    if (step.f === "w" || step.value === null) return [step];
    if (typeof step.value === "number") return written.has(step.value) ? [step] : [];
    return [{ ...step, value: step.value.filter((element) => written.has(element)) }];
  };
  return { ...history, txns: kept.map((txn) => ({ ...txn, steps: txn.steps.flatMap(restrictStep) })) };
}

function isWellFormed(cycle: Cycle, guarantee: Guarantee): boolean {
  return cycle.every((dependency, i) => {
    const { type, from, to } = dependency;
    const next = cycle[(i + 1) % cycle.length];
    if (to !== next?.from) return false;
    if (!("toStep" in dependency)) return precedes(guarantee.order, from, to);
    if (guarantee.level === "snapshot-isolation" && type === "rw" && next.type === "rw") return false;
    const { fromStep, toStep, otherwise } = dependency;
    return (
      from.steps.includes(fromStep) &&
      to.steps.includes(toStep) &&
      fromStep.key === toStep.key &&
      type === `${isWrite(fromStep) ? "w" : "r"}${isWrite(toStep) ? "w" : "r"}` &&
      (otherwise === undefined || isWellFormed(otherwise, guarantee))
    );
  });
}

describe.each(["register", "list"] as const)("%s histories", (dataType) => {
  test.each(GUARANTEES)(
    "the checker agrees with brute force on $level with client order $order, and its witnesses suffice",
    (guarantee) => {
      const wrongVerdicts: number[] = [];
      const wrongWitnesses: number[] = [];
      let invalidCount = 0;
      for (let seed = 0; seed < HISTORY_COUNT; seed++) {
        const history = generateSmallHistory(seed, { dataType });
        const result = check(history, guarantee);
        if (result.valid !== satisfies(history, guarantee)) wrongVerdicts.push(seed);
        if (result.valid !== false) continue;
        invalidCount++;
        const { violation } = result;
        if ("read" in violation) continue;
        const isCycleWrong = violation.kind === "cycle" && !isWellFormed(violation.cycle, guarantee);
        if (isCycleWrong || satisfies(restrictTo(violation, history), guarantee)) wrongWitnesses.push(seed);
      }
      expect({ wrongVerdicts, wrongWitnesses }).toStrictEqual({ wrongVerdicts: [], wrongWitnesses: [] });
      expect(invalidCount / HISTORY_COUNT).toBeGreaterThan(0.1);
      expect(invalidCount / HISTORY_COUNT).toBeLessThan(0.8);
    },
    TIMEOUT_MS,
  );

  test(
    "repeated values may leave a verdict unknown, but never make it wrong",
    () => {
      const verdicts = new Set<unknown>();
      const wrongVerdicts: number[] = [];
      for (let seed = 0; seed < 5 * HISTORY_COUNT; seed += GUARANTEES.length) {
        for (const [offset, guarantee] of GUARANTEES.entries()) {
          const history = generateSmallHistory(seed + offset, { dataType, distinctValues: 3 });
          const { valid } = check(history, guarantee);
          verdicts.add(valid);
          if (valid !== "unknown" && valid !== satisfies(history, guarantee))
            wrongVerdicts.push(seed + offset);
        }
      }
      expect(wrongVerdicts).toStrictEqual([]);
      expect(verdicts).toStrictEqual(new Set([true, false, "unknown"]));
    },
    TIMEOUT_MS,
  );
});

test.each(["snapshot-isolation", "serializable"] as const)(
  "the search for %s agrees with brute force where it has to backtrack",
  (level) => {
    const guarantee: Guarantee = { level, order: "none" };
    const outcomes = new Set<string>();
    const wrong: number[] = [];
    for (let seed = 0; seed < HISTORY_COUNT / 10; seed++) {
      const history = generateEntangledHistory(seed);
      const result = check(history, guarantee);
      outcomes.add(result.valid === false ? result.violation.kind : String(result.valid));
      if (result.valid !== satisfies(history, guarantee)) wrong.push(seed);
      if (result.valid !== false || "read" in result.violation) continue;
      if (satisfies(restrictTo(result.violation, history), guarantee)) wrong.push(seed);
    }
    expect(wrong).toStrictEqual([]);
    expect(outcomes).toStrictEqual(new Set(["true", "no-version-order"]));
  },
  TIMEOUT_MS,
);
