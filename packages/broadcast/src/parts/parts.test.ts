import { checkAfterRandomFaults } from "@gossip-glomers/config/random-faults";
import { cluster } from "@gossip-glomers/protocol/testing";
import { describe, expect, test } from "vitest";
import { createLine, type Line, read, write } from "../../test/line.ts";
import { createServer, type options } from "../index.ts";

type Part = (typeof options.part.choices)[number];

/** A part, with the change that it makes to the part before it. */
interface Step {
  readonly part: Part;
  readonly previous: Part;
  readonly ability: string;
  isAble(line: Line): Promise<boolean>;
}

const STEPS: readonly Step[] = [
  {
    part: "3b",
    previous: "3a",
    ability: "gets a value to every node",
    async isAble(line) {
      await write(line, "n4", 7);
      await line.advance(1_000);
      return line.isEverywhere(7);
    },
  },
  {
    part: "3c",
    previous: "3b",
    ability: "makes up for a partition",
    async isAble(line) {
      line.cutOff("n2");
      await write(line, "n4", 7);
      await line.advance(3_000);
      line.cutOff();
      await line.advance(2_000);
      return line.isEverywhere(7);
    },
  },
  {
    part: "3d",
    previous: "3c",
    ability: "needs only two hops",
    async isAble(line) {
      await write(line, "n4", 7);
      await line.advance(200);
      return line.isEverywhere(7);
    },
  },
  {
    part: "3e",
    previous: "3d",
    ability: "spreads 50 values within a second, in fewer than 50 messages",
    async isAble(line) {
      for (let value = 1; value <= 50; value += 1) await write(line, "n4", value);
      await line.advance(1_000);
      return (await line.isEverywhere(50)) && line.listServerMessages().length < 50;
    },
  },
  ...["n0", "n4"].map(
    (id): Step => ({
      part: "anti-entropy",
      previous: "3e",
      ability: `gives a restarted ${id} the old values, and spreads its new ones`,
      async isAble(line) {
        await write(line, id, 7);
        await line.advance(2_000);
        await line.node(id).restart();
        await write(line, id, 8);
        await line.advance(2_000);
        return (await line.isEverywhere(7)) && (await line.isEverywhere(8));
      },
    }),
  ),
  {
    part: "final",
    previous: "anti-entropy",
    ability: "spreads a value while the hub is cut off",
    async isAble(line) {
      line.cutOff("n0");
      await write(line, "n4", 7);
      await line.advance(4_000);
      const values = await read(line, "n1");
      return values.includes(7);
    },
  },
];

describe.each(STEPS)("$part $ability", ({ part, previous, isAble }) => {
  test(`${part} does`, async () => {
    expect(await isAble(await createLine(createServer({ part })))).toBe(true);
  });

  test(`${previous} does not`, async () => {
    expect(await isAble(await createLine(createServer({ part: previous })))).toBe(false);
  });
});

test.each(["3a", "3b", "3c", "3d", "3e"] as const)(
  "%s: a node reads each of its values once",
  async (part) => {
    const line = await createLine(createServer({ part }));
    for (const value of [7, 8, 7]) await write(line, "n1", value);
    expect(await read(line, "n1")).toEqual([7, 8]);
  },
);

test.each(["3c", "3d", "3e", "anti-entropy"] as const)("%s: a partition loses no value", async (part) => {
  const line = await createLine(createServer({ part }));
  line.cutOff("n0");
  await write(line, "n0", 7);
  await write(line, "n4", 8);
  await line.advance(3_000);
  line.cutOff();
  await line.advance(3_000);
  expect([await line.isEverywhere(7), await line.isEverywhere(8)]).toEqual([true, true]);
});

test.each(["3b", "3c", "3d", "3e"] as const)(
  "%s: nodes fall silent once a value has spread",
  async (part) => {
    const line = await createLine(createServer({ part }));
    await write(line, "n4", 7);
    await line.advance(2_000);
    const sentCount = line.listServerMessages().length;
    await line.advance(10_000);
    expect(line.listServerMessages()).toHaveLength(sentCount);
  },
);

test("anti-entropy: after any partitions and restarts, all nodes read the same values, each once", async () => {
  const server = createServer({ part: "anti-entropy" });
  await checkAfterRandomFaults(
    // A round trip outlasts a round, so deltas overlap.
    { nodeCounts: [2, 3, 5], start: (options) => cluster(server, { ...options, latencyMs: 300 }), write },
    async ({ cluster, nodeId, heal }) => {
      await write(cluster, nodeId, 0);
      heal();
      await cluster.advance(5_000);
      const expected = [...new Set([0, ...(await read(cluster, nodeId))])].toSorted();
      for (const { id } of cluster.nodes) expect((await read(cluster, id)).toSorted(), id).toEqual(expected);
    },
  );
});
