import { expect, test } from "vitest";
import { message } from "../definition.ts";
import { RpcError } from "../error/rpc-error.ts";
import { kv } from "../generated/contracts.ts";
import type { NodeSetup } from "../node/setup.ts";
import { cluster } from "./cluster.ts";
import { probe } from "./probe.ts";

const ask = message("ask");

const HINT = /has not attached lin-kv, .* attachServices\(world\)/;

function readFrom(dest: string, timeoutMs = 1_000): NodeSetup {
  return (node) => {
    node.on(ask, async () => {
      await node.rpc(dest, kv.read, { key: 1 }, { timeoutMs });
    });
  };
}

test("an error reply names attachServices, and keeps the node's code and text", async () => {
  const node = await probe(readFrom("lin-kv"));
  const error = await node.request("c1", ask, {}).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(RpcError);
  expect(error).toMatchObject({
    code: 0,
    text: "rpc read to lin-kv: no reply within 1000 ms",
    message: expect.stringMatching(HINT),
    stack: expect.stringMatching(HINT),
  });
});

test("a missing reply names attachServices", async () => {
  const node = await probe(readFrom("lin-kv", 60_000));
  await expect(node.request("c1", ask, {})).rejects.toThrow(HINT);
});

test("the hint is given even if another node asked the service", async () => {
  const { node } = await cluster((node) => {
    node.on(ask, (): Promise<Record<string, never>> => node.rpc(node.id === "n0" ? "n1" : "lin-kv", ask, {}));
  });
  await expect(node("n0").request("c1", ask, {})).rejects.toThrow(HINT);
});

test.each(["lin-kv", "n7"])("the silence of %s gets no hint if lin-kv is attached", async (dest) => {
  const node = await probe(readFrom(dest));
  node.world.attach("lin-kv", () => {});
  const timeout = RpcError.timeout(`rpc read to ${dest}: no reply within 1000 ms`);
  await expect(node.request("c1", ask, {})).rejects.toEqual(timeout);
});

test("a test that plays the service itself gets no hint", async () => {
  const node = await probe(readFrom("lin-kv"));
  const reply = node.request("c1", ask, {});
  const msgId = Number(node.sent[0]?.body.msg_id);
  node.deliver("lin-kv", { type: "error", code: 13, text: "not now", in_reply_to: msgId });
  await expect(reply).rejects.toEqual(RpcError.crash("not now"));
});

test("a test of an outage gets the node's own error, without a hint", async () => {
  const outage = RpcError.temporarilyUnavailable("the store is down");
  const node = await probe((node) => {
    node.on(ask, async () => {
      await node.rpc("lin-kv", kv.read, { key: 1 }).catch(() => Promise.reject(outage));
    });
  });
  await expect(node.request("c1", ask, {})).rejects.toEqual(outage);
});
