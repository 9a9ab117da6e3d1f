import { expect, test } from "vitest";
import { message } from "../../definition.ts";
import { type ClusterOptions, cluster } from "../../testing/index.ts";

const gossip = message<{ values: number[] }>("gossip");

async function startPair(options: ClusterOptions = {}) {
  const received: number[][] = [];
  const { node, advance } = await cluster(
    (each) => each.on(gossip, ({ values }) => void received.push(values)),
    { nodes: 2, ...options },
  );
  return { sender: node("n0"), received, advance };
}

test("a request is sent once if it is acknowledged within a second", async () => {
  const { sender, received, advance } = await startPair({ latencyMs: 100 });
  sender.node.sendUntilAcknowledged("n1", gossip, { values: [7] });
  await advance(20_000);
  expect(received).toEqual([[7]]);
});

test("resending stops at an acknowledgement that takes longer than the interval", async () => {
  const { sender, advance } = await startPair({ latencyMs: 1_200 });
  sender.node.sendUntilAcknowledged("n1", gossip, { values: [7] });
  await advance(20_000);
  expect(sender.sent).toHaveLength(3);
});

test("the original payload arrives after a partition, even if the caller has changed it", async () => {
  let isPartitioned = true;
  const { sender, received, advance } = await startPair({
    loses: ({ dest }) => isPartitioned && dest === "n1",
  });
  const batch = [7, 8];
  sender.node.sendUntilAcknowledged("n1", gossip, { values: batch });
  batch.length = 0;
  await advance(30_500);
  isPartitioned = false;
  await advance(20_000);
  expect(received).toEqual([[7, 8]]);
  expect(sender.logged).toEqual([]);
});

test("cancelling the timer stops the resending", async () => {
  const { sender, advance } = await startPair({ loses: ({ dest }) => dest === "n1" });
  const timer = sender.node.sendUntilAcknowledged("n1", gossip, { values: [7] });
  await advance(1_500);
  timer.cancel();
  await advance(20_000);
  expect(sender.sent).toHaveLength(2);
});

test("an error reply is logged once, and the request is resent", async () => {
  const { sender, advance } = await startPair();
  sender.node.sendUntilAcknowledged("n1", message("unknown"), {});
  await advance(6_500);
  expect(sender.sent).toHaveLength(7);
  expect(sender.logged).toMatchObject([{ level: "warn", line: expect.stringContaining("does not serve") }]);
});

test.each([
  ["destination", [undefined, gossip, { values: [] }], "the destination"],
  ["definition", ["n1", "gossip", { values: [] }], "expected a message definition"],
  ["payload", ["n1", gossip, { values: [Number.NaN] }], "'values[0]' is NaN"],
])("an invalid %s throws at once, and nothing is ever sent", async (_, args, text) => {
  const { sender, advance } = await startPair();
  expect(() => Reflect.apply(sender.node.sendUntilAcknowledged, sender.node, args)).toThrow(text);
  await advance(5_000);
  expect(sender.sent).toEqual([]);
});
