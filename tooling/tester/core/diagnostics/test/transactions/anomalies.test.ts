/** Every anomaly of transactions has a finding that names it. */

import type { Checker } from "@gossip-glomers/checkers";
import {
  concurrent,
  fail,
  listAppendMutations,
  type Mutation,
  ok,
  registerMutations,
  serial,
  withRelatedPair,
} from "@gossip-glomers/checkers/testing";
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkListAppend, checkRwRegister, judgeAndDiagnose } from "../checkers-with-findings.ts";

describe.each(listAppendMutations)("list-append: $kind", (mutation) =>
  testMutation(checkListAppend, "append", mutation),
);
describe.each(registerMutations)("rw-register: $kind", (mutation) =>
  testMutation(checkRwRegister, "w", mutation),
);

function testMutation(
  check: typeof checkListAppend,
  write: "append" | "w",
  { kind, model, ...histories }: Mutation,
): void {
  const options = { consistencyModels: [model] };
  const valid = withRelatedPair(histories.valid, write);
  const broken = withRelatedPair(histories.broken, write);

  test("is not reported for the valid history", () => {
    expect(check(runOfHistory(valid), options)).toMatchObject({ valid: true, findings: [] });
  });

  test(`is reported for the mutated history, under ${model}`, () => {
    const verdict = check(runOfHistory(broken), options);
    expect(verdict.valid).toBe(false);
    const names = verdict.findings.flatMap((finding) => [finding.kind, ...finding.details]);
    expect(names.join()).toContain(kind);
  });
}

describe("histories that Maelstrom cannot judge", () => {
  test.each<[title: string, kind: string, check: Checker, history: readonly Operation[]]>([
    ["an element nobody appended", "phantom-element", checkListAppend, serial(ok("[[:r 1 [7]]]"))],
    [
      "an element appended twice",
      "duplicate-append",
      checkListAppend,
      serial(ok("[[:append 1 1]]"), ok("[[:append 1 1]]")),
    ],
    ["a read that is no list", "read-is-no-list", checkListAppend, serial(ok("[[:r 1 7]]"))],
    [
      "a value written twice and read",
      "duplicate-write",
      checkRwRegister,
      serial(ok("[[:w 1 1]]"), ok("[[:w 1 1]]"), ok("[[:r 1 1]]")),
    ],
    ["keys of two types", "mixed-keys", checkRwRegister, serial(ok("[[:w 1 1]]"), ok('[[:r "1" 1]]'))],
    [
      "a model that nobody knows",
      "unknown-consistency-model",
      (run) => checkRwRegister(run, { consistencyModels: ["a,b"] }),
      [],
    ],
  ])("%s", (_, kind, check, history) => {
    const { valid, findings, datum } = judgeAndDiagnose(runOfHistory(history), check, {
      maelstromCompat: true,
      availability: null,
    });
    expect(valid).toBe("unknown");
    expect(findings[0]).toMatchObject({ kind, severity: "error" });
    expect(datum.workload).toMatchObject({ error: findings[0]?.summary });
  });
});

describe("a history without dependencies", () => {
  test("has a finding under Maelstrom's verdict", () => {
    const nothing = serial(fail("[[:r 1 nil]]"));
    expect(checkRwRegister(runOfHistory(nothing), { maelstromCompat: true }).findings).toMatchObject([
      { kind: "empty-transaction-graph" },
    ]);
  });
});

/**
 * Elle orders the version that a transaction reads before the one that it writes, even if they are the same
 * (MAELSTROM.md 15.4). The transaction then reads from itself, which is a cycle of length one.
 */
describe("a register transaction that reads what it writes later", () => {
  const prophet = "[[:r 1 1] [:w 1 1]]";
  const withReader = withRelatedPair(concurrent(ok(prophet), ok("[[:r 1 1]]")), "w");

  test("is explained as a future read", () => {
    const { findings } = checkRwRegister(runOfHistory(withReader), { consistencyModels: ["read-committed"] });
    expect(findings.map(({ story }) => story.headline)).toStrictEqual([
      "Future read: process 0 received value 1 for key 1, which the same transaction writes only after that read.",
    ]);
  });

  // Elle rejects an empty dependency graph (MAELSTROM.md 15.2), but an edge from a transaction to itself
  // counts.
  test.each([prophet, "[[:r 1 nil] [:w 1 1]]"])("%s alone does not count as an empty graph", (steps) => {
    expect(
      checkRwRegister(runOfHistory(serial(ok(steps))), {
        consistencyModels: ["serializable"],
        maelstromCompat: true,
      }),
    ).toMatchObject({
      valid: true,
      findings: [],
    });
  });
});
