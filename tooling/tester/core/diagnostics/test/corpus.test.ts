/** The findings for the runs that the real Maelstrom stored. */
import { judge } from "@gossip-glomers/checkers";
import { corpusRuns } from "@gossip-glomers/checkers/testing";
import { itemsOf, Keyword, runOfHistory } from "@gossip-glomers/trace";
import { readHistory } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { diagnose } from "../src/results/diagnose.ts";
import { checkListAppend, checkRwRegister } from "./checkers-with-findings.ts";
import { chooseChecker } from "./choose-checker.ts";
import { findOverlongStories } from "./story-limits.ts";

describe.each(["echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "kafka"])(
  "%s",
  (workload) => {
    test.each(corpusRuns(workload))(
      "$name has findings that are errors if it is invalid, and in words",
      ({ directory, availability }) => {
        const run = runOfHistory(readHistory(directory));
        const options = { maelstromCompat: true, availability };
        const verdict = judge(run, chooseChecker({ workload, options: {} }), options);
        const { findings } = diagnose(run, verdict, options);
        const isInvalid = ["workload", "stats"].some((name) => verdict.parts.get(name)?.valid === false);
        if (isInvalid) expect(findings.some(({ severity }) => severity === "error")).toBe(true);
        for (const { summary } of findings) expect(summary).not.toMatch(/undefined|\[object|NaN/);
        expect(findOverlongStories(findings)).toEqual([]);
      },
    );
  },
);

describe.each([
  { workload: "txn-list-append", check: checkListAppend },
  { workload: "txn-rw-register", check: checkRwRegister },
])("$workload", ({ workload, check }) => {
  test.each(corpusRuns(workload))(
    "$name has every anomaly type in its findings",
    ({ directory, consistencyModels }) => {
      const { result, findings } = check(runOfHistory(readHistory(directory)), { consistencyModels });
      const names = findings.flatMap(({ kind, details }) => [kind, ...details]).join();
      for (const kind of itemsOf(result["anomaly-types"] ?? null) ?? [])
        expect(names).toContain(kind instanceof Keyword ? kind.name : "?");
      for (const { summary } of findings) expect(summary).not.toMatch(/undefined|\[object/);
      expect(findOverlongStories(findings)).toEqual([]);
    },
  );
});
