import { expect, test, vi } from "vitest";
import { message } from "../definition.ts";
import type { Node } from "../node/node.ts";
import { probe } from "../testing/index.ts";
import { assertInvariant } from "./assert-invariant.ts";

const withdraw = message<{ amount: number }, { balance: number }>("withdraw");

function serveAccount(node: Node): void {
  node.onInit(() => {
    const journal = node.openJournal<number>("balances");
    let balance = journal.recover().at(-1) ?? 10;
    node.on(withdraw, ({ amount }) => {
      balance -= amount;
      journal.append(balance);
      assertInvariant(node, balance >= 0, "the balance is never negative");
      return { balance };
    });
  });
}

test("after a violation, the node sends nothing, and a restart finds the last valid state", async () => {
  const account = await probe(serveAccount);
  expect(await account.request("c1", withdraw, { amount: 4 })).toEqual({ balance: 6 });
  const sentBefore = account.sent.length;
  account.deliver("c1", { type: "withdraw", msg_id: 8, amount: 7 });
  account.deliver("c1", { type: "withdraw", msg_id: 9, amount: -100 });
  await account.world.advance(1_000);
  expect(account.sent).toHaveLength(sentBefore);
  expect(account.logged).toContainEqual({
    level: "error",
    line: "Stopping the node, because this invariant was violated: the balance is never negative",
  });
  await account.restart();
  expect(await account.request("c1", withdraw, { amount: 0 })).toEqual({ balance: 6 });
});

test("a violation in a timer aborts the runtime, and the log does not claim that the node runs on", async () => {
  const { node, runtime, world, logged } = await probe(() => {});
  const abort = vi.fn();
  Object.assign(runtime, { abort });
  node.every(100, () => assertInvariant(node, false, "time stands still"));
  await world.advance(1_000);
  expect(abort).toHaveBeenCalledOnce();
  expect(logged.map(({ line }) => line).join("\n")).toContain("A timer's task failed; the node has stopped");
});
