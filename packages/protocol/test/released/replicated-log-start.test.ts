// Holds since release d1eee5477.

import { expect, test } from "vitest";
import { createReplicatedLogs } from "./replicated-logs.ts";

test.each([
  { fullMesh: false, limitMs: 1_000 },
  { fullMesh: true, limitMs: 3_000 },
])(
  "with useOffsets, start() on a node that is cut off resolves after $limitMs ms",
  async ({ fullMesh, limitMs }) => {
    const { node, advance } = await createReplicatedLogs({ useOffsets: true, fullMesh }, "n0");
    const { log } = node("n0");
    const appended = log.start().then(() => log.append(7));
    await advance(limitMs - 1);
    expect(node("n0").values).toEqual([]);
    await advance(1);
    expect(await appended).toBe(3);
  },
);

test("with useOffsets, append works without start()", async () => {
  const { node, advance } = await createReplicatedLogs({ useOffsets: true });
  node("n1").log.append(7);
  await advance(1_000);
  expect(node("n2").values).toEqual([7]);
});
