import { message } from "@gossip-glomers/protocol";
import { cluster } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { linKv, seqKv } from "../src/index.ts";
import { CONFLICT, setUp } from "./scripted-service.ts";

test("a test that forgets attachServices is told so", async () => {
  const take = message<object, { left: number }>("take");
  const { node } = await cluster((node) => {
    const store = linKv<number>(node);
    node.on(take, async () => ({ left: await store.update("stock", (left = 9) => left - 1) }));
  });
  await expect(node("n0").request("c1", take, {})).rejects.toThrow(
    /^crash \(13\): .*abort \(14\): nothing was changed: .*\n.*lin-kv.*attachServices/,
  );
});

test.each([
  { step: "first read", silentType: "read" },
  { step: "sync after a conflict", silentType: "write" },
  { step: "repeated conflicts", silentType: undefined },
])("an update that times out in its $step does not call its outcome unknown", async ({ silentType }) => {
  const { node, resultAfter } = await setUp(({ type }) => {
    if (type === silentType) return undefined;
    if (type === "read") return { type: "read_ok", value: 4 };
    return type === "write" ? { type: "write_ok" } : CONFLICT;
  });
  const update = seqKv(node).update("k", () => 5);
  const error = await resultAfter(10_000, update);
  expect(error).toMatchObject({ definite: true, text: expect.stringMatching(/^nothing was changed/) });
  expect(String(error)).not.toContain("unknown");
});
