/** The clock never gets near 2⁵³ by itself, but a stored journal may hold such a timestamp, and pass it on. */
import { withBatchLimit } from "@gossip-glomers/fault-scenarios/backlogs";
import { expect, test } from "vitest";
import { createCluster, type LogCluster } from "../../test/log-cluster.ts";
import { BatchBudget } from "../toolkit/index.ts";
import { GossipLog } from "./index.ts";

const NODE_IDS = ["n0", "n1", "n2"];

/** Creates a cluster in which n1 starts with a journal of two entries: 1 from our time, and 2 at `timestamp`. */
async function startFromJournal(timestamp: number): Promise<LogCluster> {
  let isPrepared = false;
  const cluster = await createCluster(NODE_IDS, (node, stateMachine) => {
    if (node.id !== "n1" || isPrepared) return new GossipLog(node, { intervalMs: 100 }, stateMachine);
    const journal = node.openJournal("gossip");
    journal.append({ entries: [[1_767_225_600_000_001, "n1-a", 1]] });
    journal.append({ entries: [[timestamp, "n1-a", 2]] });
    isPrepared = true;
    return new GossipLog(
      Object.assign(node, { openJournal: () => journal }),
      { intervalMs: 100 },
      stateMachine,
    );
  });
  await cluster.node("n1").testNode.restart();
  return cluster;
}

const TIMESTAMPS = [Number.MAX_SAFE_INTEGER - 4, 2 ** 53, Date.UTC(2262, 0) * 1_000, 8.64e18];

test.each(TIMESTAMPS)(
  "after timestamp %d, new entries spread in order, with rising timestamps",
  async (timestamp) => {
    const { node, advance } = await startFromJournal(timestamp);
    let value = 2;
    for (const id of NODE_IDS) {
      await advance(1_000);
      node(id).log.append(++value);
      node(id).log.append(++value);
    }
    await advance(1_000);
    await node("n2").testNode.restart();

    const { timestamps } = node("n1");
    expect(timestamps[1]).toBe(timestamp);
    expect(timestamps).toEqual([...new Set(timestamps)].toSorted((a, b) => a - b));
    for (const id of NODE_IDS) {
      expect(node(id).values, id).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
      expect(node(id).timestamps, id).toEqual(timestamps);
      expect(node(id).testNode.logged, id).toEqual([]);
    }
  },
);

test("no entry is lost if a backlog is cut between equal timestamps beyond 2⁵³", async () => {
  await withBatchLimit(BatchBudget, 1, async () => {
    const { node, advance, restart } = await startFromJournal(8.64e18);
    await advance(1_000);
    const timestamps = NODE_IDS.map((id) => node(id).log.append(3));
    expect(new Set(timestamps).size).toBe(1);
    await advance(2_000);
    await restart("n2");
    await advance(2_000);
    for (const id of NODE_IDS) expect(node(id).values, id).toEqual([1, 2, 3, 3, 3]);
  });
});
