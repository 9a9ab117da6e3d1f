import { expect, test } from "vitest";
import { freshProbe } from "../../testing/index.ts";
import { createBacklogFilter } from "./restarts.ts";

const SENDERS = ["c1", "c8", "n1", "lin-kv"];

/** Starts one of three nodes, whose `init` takes 2 s. Returns the senders that it hears `delayMs` after `init_ok`. */
async function listAcceptedSenders(initSender: string, isUnderMaelstrom: boolean, delayMs: number) {
  const server = freshProbe((node) => node.onInit(() => node.sleep(2_000)));
  const accepts = createBacklogFilter(server.node, () => isUnderMaelstrom);
  const init = { type: "init", node_id: "n0", node_ids: ["n0", "n1", "n2"] };
  expect(accepts(initSender, "init")).toBe(true);
  await server.request(initSender, init);
  await server.world.advance(delayMs);
  return SENDERS.filter((src) => accepts(src, "read"));
}

test("right after a restart, a node ignores only the clients that are older than the sender of init", async () => {
  expect(await listAcceptedSenders("c7", true, 900)).toEqual(["c8", "n1", "lin-kv"]);
});

test.each([
  { when: "a second after a restart", initSender: "c7", isUnderMaelstrom: true, delayMs: 1_000 },
  { when: "after its first start", initSender: "c2", isUnderMaelstrom: true, delayMs: 0 },
  { when: "under another tester", initSender: "c7", isUnderMaelstrom: false, delayMs: 0 },
])("$when, a node ignores nobody", async ({ initSender, isUnderMaelstrom, delayMs }) => {
  expect(await listAcceptedSenders(initSender, isUnderMaelstrom, delayMs)).toEqual(SENDERS);
});
