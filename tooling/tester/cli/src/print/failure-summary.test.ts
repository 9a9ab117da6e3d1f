import type { FailureRecord } from "@gossip-glomers/runner/shrink/failure-record";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { summarizeFailures } from "./failure-summary.ts";

const RECORD: FailureRecord = {
  workload: "lock",
  cause: "not-linearizable",
  headline: "A lock had two owners.",
  size: "2 nodes",
  again: "glomers test --seed 1",
  seed: 1,
};

function summarize(changes: Partial<FailureRecord>): string {
  const record = JSON.stringify({ ...RECORD, ...changes });
  const directory = createProject({ "lock/1/history.edn": "", "lock/1/failure.json": record });
  return summarizeFailures(directory, directory).join("");
}

test("a group counts and lists the seeds that were not stored", () => {
  const text = summarize({ unstoredSeeds: [2, 3] });
  expect(text).toContain("2 nodes, in `lock/1`. Found 3 times.");
  expect(text).toContain("- Seed 1: `lock/1`\n- Seeds 2, 3: not stored\n");
});

test.each([
  [{ f: "acquire", outcome: "fail", error: "locked" }, "acquire failed with locked"],
  [{ f: "release", outcome: "ok", error: null }, "release succeeded"],
] as const)("the title has the symptom %j", (operation, text) => {
  expect(summarize({ symptom: { type: "operation", ...operation } })).toContain(
    `### lock: not-linearizable, ${text}\n`,
  );
});
