import { kafka } from "@gossip-glomers/protocol";
import type { SentMessage } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { isBetweenNodes, readFromStore, startCluster } from "../test/start-cluster.ts";
import { setUp } from "../test/start-logs.ts";
import { server } from "./index.ts";
import { SNAPSHOT_GAP_CHARS } from "./snapshots.ts";

const COMMANDS = Array.from({ length: 40 }, (_, index) => String(index));

function countChars(messages: readonly SentMessage[]): number {
  return messages.reduce((chars, { body }) => chars + JSON.stringify(body).length, 0);
}

function isForChunk({ body }: SentMessage): boolean {
  return String(body.key).startsWith("kafka/snapshot/");
}

test("a restarted node reads the live data and a constant, however many commits came before", async () => {
  const nodes = await startCluster(server, { nodes: 1 });
  const { node, world, advance } = nodes;
  // A long key makes a long history out of few requests.
  const key = "k".repeat(10_000);
  const commitCount = (10 * SNAPSHOT_GAP_CHARS) / key.length;
  await node("n0").request("c1", kafka.send, { key: "log", msg: "a" });
  let offset = 0;
  while (offset < commitCount) {
    offset += 1;
    await node("n0").request("c1", kafka.commit_offsets, { offsets: { [key]: offset } });
  }
  await advance(100);
  expect(await readFromStore(nodes, "kafka/snapshot")).toMatchObject({
    latestIds: [expect.any(String)],
  });
  await node("n0").restart();
  const sentCount = world.sent.length;

  const listing = await node("n0").request("c1", kafka.list_committed_offsets, { keys: [key] });
  expect(listing.offsets).toEqual({ [key]: offset });
  expect(await node("n0").request("c1", kafka.send, { key: "log", msg: "b" })).toEqual({ offset: 1 });
  const reads = world.sent.slice(sentCount).filter(({ body }) => body.type === "read_ok");
  expect(countChars(reads)).toBeLessThan(2 * SNAPSHOT_GAP_CHARS);
});

test("while the state grows, the snapshots are at most twice as large as the slots", async () => {
  const { settle, startLog, listRequests } = await setUp({ nodes: 1 });
  const { log } = startLog("n0", 0);
  for (let count = 0; count < 100; count += 1) await settle(log.append("x".repeat(1_000)));
  const chunks = listRequests("n0", "write").filter(isForChunk);
  expect(chunks.length).toBeGreaterThan(3);
  expect(countChars(chunks)).toBeLessThan(2 * countChars(listRequests("n0", "cas")));
});

test("a node does not repeat the snapshot that a peer has saved", async () => {
  const { advance, settle, startLog, listRequests } = await setUp({ nodes: 2 });
  const [first, second] = [startLog("n0", 5_000).log, startLog("n1", 5_000).log];
  for (const command of COMMANDS) await settle(first.append(command));
  await advance(2_000);
  await settle(second.append("a"));
  await advance(2_000);
  expect(listRequests("n0", "write").filter(isForChunk)).toHaveLength(1);
  expect(listRequests("n1", "write")).toEqual([]);
});

test("a node that restores a snapshot still skips the copies of the commands in it", async () => {
  const { node, advance, settle, startLog, listRequests } = await setUp({ loses: isBetweenNodes });
  const writer = startLog("n0", 0).log;
  for (const command of COMMANDS) await settle(writer.append(command));
  const { log, applied } = startLog("n1");
  await settle(log.sync());
  expect(listRequests("n1", "read").filter(isForChunk)).toHaveLength(1);

  node("n1").deliver("n0", { type: "forward", batch: listRequests("n0", "cas")[20]?.body.to ?? null });
  await advance(1_000);
  expect(applied).toEqual(COMMANDS);
});

test.each(["write", "read"])("if every %s of a chunk is lost, a node replays the slots", async (lost) => {
  const { advance, settle, startLog } = await setUp({
    loses: (message) => isBetweenNodes(message) || (message.body.type === lost && isForChunk(message)),
  });
  const writer = startLog("n0", 0).log;
  for (const command of COMMANDS) await settle(writer.append(command));
  const { applied } = startLog("n1");
  await advance(20_000);
  expect(applied).toEqual(COMMANDS);
});

test("a node does not skip a command that its client is waiting for", async () => {
  const { advance, settle, startLog, listRequests } = await setUp({
    loses: isBetweenNodes,
    // n1 announces its command early, but looks for a snapshot only when one includes that command.
    latencyMs: ({ src, body }) => (src === "n1" && body.key === "kafka/snapshot" ? 900 : 1),
  });
  const writer = startLog("n0", 0).log;
  for (const command of COMMANDS) await settle(writer.append(command));
  const { log, applied } = startLog("n1");
  const result = log.append("mine");
  await advance(200);
  for (const command of COMMANDS) await settle(writer.append(command));

  const position = await settle(result);
  expect(applied[position - 1]).toBe("mine");
  expect(listRequests("n1", "read").map(({ body }) => body.key)).toContain("kafka/snapshot");
  expect(listRequests("n1", "read").filter(isForChunk)).toEqual([]);
});

test("a state that is too large for one message is saved in several chunks", async () => {
  const { advance, settle, startLog, listRequests } = await setUp({ nodes: 1 });
  const { log, applied } = startLog("n0", 0);
  applied.push("x".repeat(2 ** 24), "y");
  await settle(log.append("z"));
  await advance(100);
  const chunks = listRequests("n0", "write").filter(isForChunk);
  expect(chunks.map(({ body }) => body.value)).toMatchObject([{ length: 1 }, ["y", "z"]]);
});
