import { expect, test } from "vitest";
import { isBetweenNodes, readFromStore } from "../test/start-cluster.ts";
import { setUp } from "../test/start-logs.ts";

test("a winner stores the announced commands of all losers, even if they never win a slot", async () => {
  const { advance, settle, startLog, listRequests } = await setUp({
    loses: (message) => isBetweenNodes(message) || (message.body.type === "cas" && message.src !== "n0"),
  });
  const { log, applied } = startLog("n0");
  const helped = [startLog("n1").log.append("b"), startLog("n2").log.append("c")];
  await advance(2_000);
  await settle(log.append("a"));
  await settle(Promise.all(helped));
  expect(applied.toSorted()).toEqual(["a", "b", "c"]);

  // The losers have not cleared their announcements yet, but n0 must not store their commands again.
  const listClaims = () => listRequests("n0", "cas").filter(({ body }) => String(body.key).includes("slot"));
  const slotCount = listClaims().length;
  await settle(log.append("d"));
  await advance(1_000);
  expect(listClaims()).toHaveLength(slotCount + 1);
});

test("a loser announces nothing more once a winner has stored its command", async () => {
  const { advance, settle, startLog, listRequests } = await setUp({
    loses: ({ src, body }) => src === "n1" && body.type === "cas",
  });
  const helped = startLog("n1").log.append("b");
  // After this wait, n1 has abandoned its first claim and announced the command. Its second claim is pending.
  await advance(1_500);
  await settle(Promise.all([startLog("n0").log.append("a"), helped]));
  await advance(2_000);
  expect(listRequests("n1", "write").map(({ body }) => body.value)).toEqual([
    [[expect.any(String), "b"]],
    [],
  ]);
});

test("a busy winner reads the announcements only now and then", async () => {
  const { settle, startLog, listRequests } = await setUp({ nodes: 2 });
  const { log } = startLog("n0");
  // Twenty round trips take 400 ms.
  for (let count = 0; count < 20; count += 1) await settle(log.append("a"));
  expect(listRequests("n0", "read")).toHaveLength(2);
});

test("an announcement is cleared once its command has been applied", async () => {
  const nodes = await setUp({ nodes: 2, loses: isBetweenNodes });
  const appends = [nodes.startLog("n0").log.append("a"), nodes.startLog("n1").log.append("b")];
  await nodes.settle(Promise.all(appends));
  expect(await readFromStore(nodes, "kafka/announced/n1")).toHaveLength(1);
  await nodes.advance(1_000);
  expect(await readFromStore(nodes, "kafka/announced/n1")).toEqual([]);
});

test("a command that has timed out is no longer announced, even if the first attempt to clear it is lost", async () => {
  let clearCount = 0;
  const { advance, settle, startLog } = await setUp({
    loses: ({ src, body }) =>
      src === "n1" && (body.type === "cas" || (JSON.stringify(body.value) === "[]" && ++clearCount === 1)),
  });
  await expect(settle(startLog("n1").log.append("old"))).rejects.toMatchObject({ code: 0 });
  await advance(10_000);
  const { log, applied } = startLog("n0");
  await settle(log.append("new"));
  await advance(1_000);
  expect(applied).toEqual(["new"]);
  expect(clearCount).toBe(2);
});

test("a winner clears the announcement of a node that has crashed", async () => {
  const nodes = await setUp({ loses: ({ src, body }) => src === "n1" && body.type === "cas" });
  void nodes.startLog("n1").log.append("orphan");
  await nodes.advance(1_500);
  nodes.node("n1").crash();
  const { log, applied } = nodes.startLog("n0");
  for (const command of ["a", "b", "c"]) {
    await nodes.settle(log.append(command));
    await nodes.advance(1_000);
  }
  expect(applied).toEqual(["a", "orphan", "b", "c"]);
  expect(await readFromStore(nodes, "kafka/announced/n1")).toEqual([]);
});
