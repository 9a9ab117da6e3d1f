/** Miniatures for the causes that no recorded run in test/stories shows. */
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { TxnRunBuilder } from "./txn-run-builder.ts";

test("a write that a crash erased is shown with the kill and the restart", () => {
  const run = new TxnRunBuilder();
  run.execute("n0", ["w", 7, 1]);
  run.wait(10);
  run.nemesis("kill", new Map([["n0", keyword("killed")]]));
  run.nemesis("start", new Map([["n0", keyword("started")]]));
  run.execute("n0", ["r", 7, null]);

  const [finding] = run.diagnoseUnder("strict-serializable");
  expect(finding?.story.phrases.because.map(({ id }) => id)).toEqual(["killed-in-between"]);
  const roles = finding?.story.steps.map(({ role }) => role);
  expect(roles).toEqual(["request", "answer", "killed", "restarted", "request", "answer"]);
});
