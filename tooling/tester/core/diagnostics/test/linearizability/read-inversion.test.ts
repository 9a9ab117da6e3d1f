/** A write is in progress. One read returns its value, and a later read returns the old one. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder } from "../run-builder.ts";

test.each(["succeeds", "times out"])(
  "a write that two reads disagree on is drawn if it later %s",
  (ending) => {
    const run = new RunBuilder();
    run.reply(run.callRegister("n0", { type: "write", key: 0, value: 1 }), { type: "write_ok" });
    const write = run.callRegister("n0", { type: "write", key: 0, value: 2 });
    for (const value of [2, 1]) {
      const read = run.callRegister("n0", { type: "read", key: 0 });
      run.reply(read, { type: "read_ok", value }, { type: "ok", value: [0, value] });
    }
    if (ending === "succeeds") run.wait(1).reply(write, { type: "write_ok" });
    else run.timeOut(write);

    const [finding] = run.diagnose((judged) => checkLinearizableByKey(judged));
    expect(finding?.story.because).toBe(
      "After write(2), the state is 2. c3's read() had already returned 2 before c5's read() began.",
    );
    expect(finding?.story.steps.map(({ operation }) => operation)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  },
);
