/** Miniatures of a node that reports a key as missing after another node has confirmed a write of 0. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../run-builder.ts";

interface Scenario {
  /** Whether n1 has returned 0 for another key. */
  readonly servesZero: boolean;
  /** Whether n0 waits for n2's acknowledgement before it confirms the write. */
  readonly waitsForPeer: boolean;
}

/** Returns the id of the advice, or of the last claim if there is no advice. */
function advise({ servesZero, waitsForPeer }: Scenario): string | undefined {
  const run = new RunBuilder();
  if (servesZero) {
    run.reply(run.callRegister("n1", { type: "write", key: 9, value: 0 }), { type: "write_ok" });
    const read = run.callRegister("n1", { type: "read", key: 9 });
    run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: [9, 0] });
  }

  const write = run.callRegister("n0", { type: "write", key: 7, value: 0 });
  run.send("n0", "n2", { type: "append", key: 7, value: 0, msg_id: 1 });
  if (waitsForPeer) run.send("n2", "n0", { type: "append_ok", in_reply_to: 1 });
  run.reply(write, { type: "write_ok" });

  const error = [keyword("key-does-not-exist"), null];
  const read = run.callRegister("n1", { type: "read", key: 7 });
  run.reply(read, { type: "error", code: 20 }, { type: "fail", error });
  const [lead] = run.diagnose((built) => checkLinearizableByKey(built));
  return lead?.story.phrases.because.at(-1)?.id;
}

test("a node that never served 0 is asked whether it takes 0 for a missing key", () => {
  expect(advise({ servesZero: false, waitsForPeer: true })).toBe("advice-zero-treated-as-missing");
});

test("a node that has served 0 is not", () => {
  expect(advise({ servesZero: true, waitsForPeer: true })).toBe("register-value-known-earlier");
});

test("a write that was confirmed before any peer acknowledged it is blamed", () => {
  expect(advise({ servesZero: true, waitsForPeer: false })).toBe("advice-confirm-after-majority");
});
