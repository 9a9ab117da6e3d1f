/**
 * Compares the checker with a brute-force oracle. Set GLOMERS_ORACLE_HISTORIES to run more than the sample.
 */
import { type Datum, keyword, type Operation, printEdn, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { splitByKey } from "../../src/linearizability/client-ops.ts";
import { encodeHistory } from "../../src/linearizability/entries.ts";
import { findRefutedOp } from "../../src/linearizability/refutation.ts";
import { Search } from "../../src/linearizability/search.ts";
import { checkLinearizableByKey } from "../../src/maelstrom/lin-kv.ts";
import { randomFrom } from "../random-from.ts";
import { isLinearizable } from "./oracle.ts";
import { simulateRegister } from "./simulated-register.ts";

const HISTORIES = Number(process.env.GLOMERS_ORACLE_HISTORIES ?? 2000);
const ERRORS = ["key-does-not-exist", "precondition-failed", "temporarily-unavailable"];

/** A history of a correct register in which up to three replies were replaced at random. */
function randomHistory(seed: number): readonly Operation[] {
  // A negative seed keeps these draws apart from those of `simulateRegister`, which gets `seed` itself.
  const random = randomFrom(-seed - 1);
  const below = (bound: number): number => Math.floor(random() * bound);
  const values = 2 + below(2);
  const history = simulateRegister({
    seed,
    operations: 3 + below(8),
    clients: 1 + below(5),
    values,
    infoShare: below(3) / 5,
    hasErrorNames: below(4) > 0,
  });
  const replies = history.filter(({ type }) => type === "ok" || type === "fail");
  for (let edits = below(4); edits > 0; edits--) {
    const reply = replies[below(replies.length)];
    if (reply === undefined) break;
    const { error: _, ...operation } = reply;
    const readValue: Datum = below(5) === 0 ? null : below(values);
    history[reply.index] =
      below(2) === 0
        ? { ...operation, type: "fail", error: [keyword(ERRORS[below(ERRORS.length)] ?? ""), null] }
        : { ...operation, type: "ok", value: reply.f === "read" ? readValue : reply.value };
  }
  return history;
}

const histories = Array.from({ length: HISTORIES }, (_, seed) => randomHistory(seed));

function describeHistory(history: readonly Operation[]): string {
  return history
    .map(
      ({ process, type, f, value, error }) => `${process} ${type} ${f} ${printEdn([value, error ?? null])}`,
    )
    .join("\n");
}

/** The history up to an index. An operation that fails later is left out, because it never took effect. */
function prefix(history: readonly Operation[], length: number): readonly Operation[] {
  return history.slice(0, length).filter(({ type, process, index }) => {
    if (type !== "invoke") return true;
    const completion = history.find((later) => later.index > index && later.process === process);
    return completion?.type !== "fail" || completion.index < length;
  });
}

describe.each(["definition", "maelstrom"] as const)("the verdict by %s", (semantics) => {
  const options = { maelstromCompat: semantics === "maelstrom" };

  test("equals the oracle's, on histories of which a fair share are invalid", () => {
    let invalid = 0;
    for (const history of histories) {
      const expected = isLinearizable(history, semantics);
      const { valid } = checkLinearizableByKey(runOfHistory(history), options);
      if (valid !== expected) expect.fail(`expected ${expected} for\n${describeHistory(history)}`);
      if (!expected) invalid++;
    }
    expect(invalid / HISTORIES).toBeGreaterThan(0.15);
    expect(invalid / HISTORIES).toBeLessThan(0.6);
  });

  test("names the first completion at which the history is not linearizable", () => {
    for (const history of histories) {
      const [register] = checkLinearizableByKey(runOfHistory(history), options).analysis.registers;
      const index = register?.firstUnlinearizable?.completedAt;
      if (index === undefined) continue;
      const isFirst =
        isLinearizable(prefix(history, index), semantics) &&
        !isLinearizable(prefix(history, index + 1), semantics);
      if (!isFirst)
        expect.fail(`operation ${index} is not the first violation in\n${describeHistory(history)}`);
    }
  });
});

describe("a shortcut refutes many histories, and only invalid ones", () => {
  const encode = (history: readonly Operation[]) => encodeHistory(splitByKey(history, false)[0]?.ops ?? []);
  const relaxed = { goal: Number.POSITIVE_INFINITY, isRelaxed: true };

  test.each<[string, (history: readonly Operation[]) => boolean]>([
    ["unwritten and overwritten values", (history) => findRefutedOp(encode(history)) !== null],
    ["the relaxed search", (history) => new Search(encode(history), relaxed).run(1e6) === "exhausted"],
  ])("%s", (_, refutes) => {
    const refuted = histories.filter(refutes);
    expect(refuted.filter((history) => isLinearizable(history, "definition")).map(describeHistory)).toEqual(
      [],
    );
    expect(refuted.length / HISTORIES).toBeGreaterThan(0.15);
  });
});
