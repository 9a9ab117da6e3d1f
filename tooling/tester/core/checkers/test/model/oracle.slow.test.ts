/** Compares the general search with trying every order, on small random histories of four objects. */
import { type Call, Keyword, type Operation, pairCalls, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkSpecification } from "../../src/model/check-specification.ts";
import { type Response, TEST_OBJECTS, type TestObject } from "./models.ts";
import { simulateObject } from "./simulated-object.ts";

const HISTORY_COUNT = Number(process.env.GLOMERS_ORACLE_HISTORIES ?? 300);
const WITNESS_COUNT = HISTORY_COUNT / 10;

function endOf({ completion }: Call): number {
  return completion === null || completion.type === "info" ? Number.POSITIVE_INFINITY : completion.index;
}

function agreesWith({ completion }: Call, { output, error }: Response): boolean {
  if (completion?.type === "ok") return error === undefined && output === completion.value;
  return (
    completion?.type !== "fail" || (completion.error instanceof Keyword && completion.error.name === error)
  );
}

/**
 * Decides linearizability by brute force, without caching or reductions. The order may omit operations that
 * end after `until`.
 */
function hasOrder(object: TestObject, calls: readonly Call[], until = Number.MAX_VALUE, state = ""): boolean {
  if (calls.every((call) => endOf(call) > until)) return true;
  return calls.some((call) => {
    const { f, value, index } = call.invocation;
    if (calls.some((other) => endOf(other) < index)) return false;
    const rest = calls.filter((other) => other !== call);
    return object
      .respond(state, { f, input: typeof value === "string" ? value : null })
      .some((response) => agreesWith(call, response) && hasOrder(object, rest, until, response.next));
  });
}

function subsets<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const [first, ...rest] = items;
  if (first === undefined) return [[]];
  return subsets(rest).flatMap((subset) => [subset, [first, ...subset]]);
}

describe.each(Object.entries<TestObject>(TEST_OBJECTS))("under the model of a %s", (_, object) => {
  const cases = Array.from({ length: HISTORY_COUNT }, (_, seed) => {
    const options = { seed, operations: 8, clients: 1 + (seed % 4), infoRate: 0.15, faultRate: 0.6 };
    return { seed, history: simulateObject(object, options) };
  });
  const check = (history: readonly Operation[]) =>
    checkSpecification(runOfHistory(history), { model: object.model });

  test("the verdict equals the oracle's, and both verdicts are common among histories with :info", () => {
    const verdicts = { true: 0, false: 0 };
    for (const { seed, history } of cases) {
      const expected = hasOrder(object, pairCalls(history));
      expect(check(history).valid, `seed ${seed}`).toBe(expected);
      if (history.some(({ type }) => type === "info")) verdicts[`${expected}`]++;
    }
    expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(HISTORY_COUNT / 10);
  });

  test("the blocked operation is the first at whose completion there is no order", () => {
    for (const { seed, history } of cases) {
      const blocked = check(history).analysis.keys[0]?.deadEnd?.blocked;
      if (blocked === undefined) continue;
      const calls = pairCalls(history);
      expect(hasOrder(object, calls, endOf(blocked) - 1), `seed ${seed}`).toBe(true);
      expect(hasOrder(object, calls, endOf(blocked)), `seed ${seed}`).toBe(false);
    }
  });

  test("the witness has no order with any subset of the other operations, and is minimal", () => {
    const invalid = cases.filter(({ history }) => check(history).valid === false).slice(0, WITNESS_COUNT);
    expect(invalid).toHaveLength(WITNESS_COUNT);
    for (const { seed, history } of invalid) {
      const [result] = check(history).analysis.keys;
      const counterexample = result?.counterexample?.();
      expect(counterexample?.assumedCount).toBe(0);
      const calls = pairCalls(history);
      const members = calls.filter((call) =>
        counterexample?.witness.some(({ invocation }) => invocation === call.invocation),
      );
      const until = Math.max(...members.map(endOf));
      const isContradictory = (required: readonly Call[]) =>
        subsets(calls.filter((call) => !required.includes(call))).every(
          (others) => !hasOrder(object, [...required, ...others], until),
        );
      expect(isContradictory(members), `seed ${seed}`).toBe(true);
      for (const member of members.filter((call) => endOf(call) < until)) {
        expect(isContradictory(members.filter((call) => call !== member)), `seed ${seed}`).toBe(false);
      }
    }
  });
});
