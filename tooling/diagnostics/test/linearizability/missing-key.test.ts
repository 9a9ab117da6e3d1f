/** Miniatures of a node that reports a key as missing after another node has confirmed a write. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../run-builder.ts";

/** Returns the id of the advice, or of the last claim if there is no advice. */
function advise({ waitsForPeer }: { readonly waitsForPeer: boolean }): string | undefined {
  const run = new RunBuilder();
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

test("a write that a peer had acknowledged is not blamed", () => {
  expect(advise({ waitsForPeer: true })).toBe("register-value-known-earlier");
});

test("a write that was confirmed before any peer acknowledged it is blamed", () => {
  expect(advise({ waitsForPeer: false })).toBe("advice-confirm-after-majority");
});
