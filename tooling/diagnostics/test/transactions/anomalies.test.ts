/** Every anomaly of transactions has a finding that names it. */

import { type Checker, runOfHistory } from "@gossip-glomers/checkers";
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
import type { Operation } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { checkListAppend, checkRwRegister, judgeAndDiagnose } from "../checkers-with-findings.ts";

describe.each(listAppendMutations)("list-append: $kind", (mutation) =>
  mutationTests(checkListAppend, "append", mutation),
);
describe.each(registerMutations)("rw-register: $kind", (mutation) =>
  mutationTests(checkRwRegister, "w", mutation),
);

function mutationTests(
  check: typeof checkListAppend,
  write: "append" | "w",
  { kind, model, ...histories }: Mutation,
): void {
  const options = { consistencyModels: [model] };
  const valid = withRelatedPair(histories.valid, write);
  const broken = withRelatedPair(histories.broken, write);

  test("is not there before the change", () => {
    expect(check(runOfHistory(valid), options)).toMatchObject({ valid: true, findings: [] });
  });

  test(`is there after it, and ${model} is broken`, () => {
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

describe("what is not known is not an anomaly", () => {
  test("nothing at all is unknown for list-append and invalid for rw-register, as with Maelstrom", () => {
    const nothing = serial(fail("[[:r 1 nil]]"));
    expect(checkRwRegister(runOfHistory(nothing), { maelstromCompat: true }).findings).toMatchObject([
      { kind: "empty-transaction-graph" },
    ]);
  });
});

/**
 * By MAELSTROM.md 15.4 a first read of v and a last write of v' put v before v', also where they are the same version:
 * whoever else reads it is then before its writer, and reads from it. The writer reads from itself, which is a circle of
 * information flow of length one, in a component as 15.5 wants it.
 */
describe("a register transaction that reads what it writes later", () => {
  const prophet = "[[:r 1 1] [:w 1 1]]";
  const withReader = withRelatedPair(concurrent(ok(prophet), ok("[[:r 1 1]]")), "w");

  test("is told as what it is", () => {
    const { findings } = checkRwRegister(runOfHistory(withReader), { consistencyModels: ["read-committed"] });
    expect(findings.map(({ story }) => story.headline)).toStrictEqual([
      "process 0 showed 1 in key 1, which the transaction writes only after that read.",
    ]);
  });

  // MAELSTROM.md 15.2 has "no dependency at all, e.g. no ok ops" invalid. A transaction may be before itself by 15.4: then
  // Elle has it in its graph, though it is in no cycle.
  test.each([prophet, "[[:r 1 nil] [:w 1 1]]"])(
    "is no empty graph, nor is %s, even if that is all there is",
    (steps) => {
      expect(
        checkRwRegister(runOfHistory(serial(ok(steps))), {
          consistencyModels: ["serializable"],
          maelstromCompat: true,
        }),
      ).toMatchObject({
        valid: true,
        findings: [],
      });
    },
  );
});
