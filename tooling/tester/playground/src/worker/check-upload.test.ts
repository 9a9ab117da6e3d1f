import type { WorkloadName } from "@gossip-glomers/protocol";
import type { RunResponse } from "@gossip-glomers/report/play";
import { expect, test } from "vitest";
import { checkUpload } from "./check-upload.ts";

const HISTORY = `{:index 0, :type :invoke, :process 0, :f :read, :value [1 nil]}
{:index 1, :type :ok, :process 0, :f :read, :value [1 7]}`;

function check(history: string, workload: WorkloadName | null): RunResponse {
  const files = new Map([["history.edn", new TextEncoder().encode(history)]]);
  return checkUpload({ kind: "check", files, path: "history.edn", workload });
}

test("an unknown or wrong workload points to the page's menu instead of -w", () => {
  expect(check(HISTORY, null)).toMatchObject({
    because: "history.edn: the workload is unknown: choose the workload above",
  });
  expect(check(HISTORY, "echo")).toMatchObject({
    because: expect.stringMatching(
      /^history\.edn, line 1.* do not read, only echo; choose the workload above$/,
    ),
  });
});

test("a malformed history keeps the engine's advice", () => {
  expect(check("(nothing of the kind)", "lin-kv")).toMatchObject({
    because: expect.stringMatching(/^history\.edn, line 1.*; pass only the operations/),
  });
});
