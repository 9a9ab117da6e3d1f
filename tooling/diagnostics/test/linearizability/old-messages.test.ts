/**
 * Small runs of a node that queries its peer before answering a read, and mistakes an old reply for the
 * current reply.
 */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder } from "../run-builder.ts";

interface Scenario {
  /** The fault on the link to n0, as its delay and its number of copies. */
  readonly fault?: readonly [delayMs: number, copies: number];
  readonly asksPeer: boolean;
  readonly waitMs?: number;
}

/** n1 sends a pong, and confirms a write 1 s later. The pong reaches n0 during a read, which misses the write. */
function explainRead({ fault, asksPeer, waitMs = 0 }: Scenario) {
  const run = new RunBuilder();
  const write = (value: number) =>
    run.reply(run.callRegister("n1", { type: "write", key: 0, value }), { type: "write_ok" });
  write(1);
  if (fault !== undefined) run.nemesis("harm-links", [["n1", "n0", ...fault]]);
  const pong = run.wait(1).sendInFlight("n1", "n0", { type: "pong" });
  if (fault?.[1] === 2) run.deliver(pong);
  run.wait(1000);
  write(2);
  const read = run.wait(498).callRegister("n0", { type: "read", key: 0 });
  if (asksPeer) run.send("n0", "n1", { type: "ping" });
  run.wait(500).deliver(pong);
  run.wait(waitMs).reply(read, { type: "read_ok", value: 1 }, { type: "ok", value: [0, 1] });
  return run.diagnose((built) => checkLinearizableByKey(built))[0]?.story;
}

test.each<[string, Scenario]>([
  ["held back", { fault: [2000, 1], asksPeer: false }],
  ["repeated", { fault: [2000, 2], asksPeer: true }],
  ["merely slow, from a peer that the node asked", { asksPeer: true }],
])("a message from before the read is the cause, without advice, if it was %s", (_, scenario) => {
  const story = explainRead(scenario);
  expect(story?.because).toBe(
    `n0 replied right after receiving n1's "pong" message, which was sent 1.5 s before the read began.`,
  );
  expect(story?.steps.map(({ sentence }) => sentence)).toContainEqual(expect.stringContaining('"pong"'));
  expect(story?.steps.find(({ isGuilty }) => isGuilty)?.sentence).toBe("n0 returns 1");
});

test("a reply that came later is not said to come right after the message", () => {
  expect(explainRead({ asksPeer: true, waitMs: 40 })?.because).toMatch(
    /^n0 replied 40 ms after receiving n1's/,
  );
});

test("ordinary gossip that arrives while a node answers alone is no cause", () => {
  expect(explainRead({ asksPeer: false })?.because).toMatch(
    /^n0 handled the read request without a round trip/,
  );
});

/** n0 sends to n1 during a read, and the message is still in flight when n0 returns a stale value. */
function explainReadAfterSend({ hearsFromPeer = false, thenWaitsMs = 0 }) {
  const run = new RunBuilder();
  for (const value of [1, 2])
    run.reply(run.wait(1).callRegister("n1", { type: "write", key: 0, value }), { type: "write_ok" });
  const read = run.wait(1).callRegister("n0", { type: "read", key: 0 });
  run.sendInFlight("n0", "n1", { type: "append" });
  run.wait(300);
  if (hearsFromPeer) run.send("n1", "n0", { type: "append" });
  run.wait(thenWaitsMs);
  run.reply(read, { type: "read_ok", value: 1 }, { type: "ok", value: [0, 1] });
  return run.diagnose((built) => checkLinearizableByKey(built))[0]?.story.because;
}

test("a missing round trip is no cause if the node sent to a peer, and replied only after hearing from it", () => {
  expect(explainReadAfterSend({ hearsFromPeer: true })).toBe("After write(2), the state is 2.");
});

test("a missing round trip is the cause if a peer's message arrived, but did not prompt the reply", () => {
  const cause = explainReadAfterSend({ hearsFromPeer: true, thenWaitsMs: 100 });
  expect(cause).toMatch(/^n0 handled the read request without a round/);
});

test("a missing round trip is the cause if the node sent to a peer, and replied without hearing from it", () => {
  expect(explainReadAfterSend({ hearsFromPeer: false })).toMatch(
    /^n0 handled the read request without a round/,
  );
});

test("a node is not said to miss its own write if a peer's write may have replaced it", () => {
  const run = new RunBuilder();
  const read = (node: string, value: number) =>
    run.reply(
      run.callRegister(node, { type: "read", key: 0 }),
      { type: "read_ok", value },
      { type: "ok", value: [0, value] },
    );
  run.reply(run.callRegister("n1", { type: "write", key: 0, value: 1 }), { type: "write_ok" });
  run.timeOut(run.callRegister("n0", { type: "write", key: 0, value: 2 }));
  const ownWrite = run.callRegister("n2", { type: "write", key: 0, value: 2 });
  const peerWrite = run.callRegister("n1", { type: "write", key: 0, value: 1 });
  run.wait(1).reply(ownWrite, { type: "write_ok" });
  read("n2", 1);
  // This is the stale read, although the checker gets stuck at the next.
  read("n0", 2);
  read("n2", 1);
  run.timeOut(peerWrite);
  const [finding] = run.diagnose((built) => checkLinearizableByKey(built));
  expect(finding?.severity).toBe("error");
  expect(finding?.story.because).toBe("After write(2), the state is 2.");
});
