import { expect, test } from "vitest";
import { LogRun } from "./log-run.ts";

const RECORD = { value: 15, offset: 0 };

test.each([
  ["record-polled-only-by-failed-polls", [RECORD]],
  ["record-never-polled", []],
])("%s heads a record that is unseen after a poll of %j whose commit fails", (id, entries) => {
  // If no poll at all succeeded, that would be the only finding.
  const run = new LogRun().useKey("8").send("n0", RECORD).poll("n0", [RECORD]).useKey("9");
  const findings = run.send("n0", RECORD).pollWithoutCommit("n0", entries).diagnose();
  expect(findings.map(({ story }) => story.phrases.headline.id)).toContain(id);
});
