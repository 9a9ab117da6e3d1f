import { expect, it } from "vitest";
import { createSendStatement } from "./drafts.ts";
import { Recorder } from "./recorder.ts";

it("does not keep a shared copy of every value that a long run prints", () => {
  const visitCount = 50_000;
  const { log } = new Recorder().addProcess({ node: "n0", now: () => 0 }, (log) => ({
    log,
    latestDraft: undefined,
    noteSend() {},
  }));
  const statement = createSendStatement({ file: "a.js", line: 1 });
  for (let visit = 0; visit < visitCount; visit++) {
    log.addValue(log.addLine(log.createDraft(), statement, 1), { name: "i", text: String(visit) });
  }
  expect(log.run.texts.size).toBeLessThan(visitCount / 2);
});
