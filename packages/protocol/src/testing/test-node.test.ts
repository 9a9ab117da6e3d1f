import { describe, expect, expectTypeOf, test } from "vitest";
import { message } from "../definition.ts";
import { RpcError } from "../error/rpc-error.ts";
import { gCounter } from "../generated/contracts.ts";
import type { Node } from "../node/node.ts";
import { probe } from "./probe.ts";

function server(node: Node): void {
  let value = 0;
  node.serve(gCounter, {
    add({ delta }) {
      if (delta === 0) throw RpcError.abort("nothing to add");
      value += delta;
      return { type: "add_ok" };
    },
    read: () => ({ value }),
  });
}

test("a request with a definition resolves to the typed payload of the reply", async () => {
  const node = await probe(server);
  expect(await node.request("c1", gCounter.add, { delta: 2 })).toEqual({});
  const reply = await node.request("c1", gCounter.read, {});
  expectTypeOf(reply.value).toEqualTypeOf<number>();
  expect(reply).toEqual({ value: 2 });
});

test("a request with a definition rejects with the node's error, as rpc does", async () => {
  const node = await probe(server);
  await expect(node.request("c1", gCounter.add, { delta: 0 })).rejects.toMatchObject({ code: 14 });
});

test("parallel requests get their own replies without searching the messages sent", async () => {
  const node = await probe(server);
  const clients = Array.from({ length: 200 }, (_, index) => `c${index}`);
  const replies = clients.flatMap((client) => [
    node.request(client, { type: "add", delta: 1, msg_id: 1 }),
    node.request(client, { type: "read", msg_id: 2 }),
  ]);
  const refusals = clients.map((client) => node.request(client, gCounter.add, { delta: 0 }));
  let inspections = 0;
  for (const message of [...node.sent, ...node.world.sent]) {
    const { dest } = message;
    Object.defineProperty(message, "dest", {
      get() {
        inspections++;
        return dest;
      },
    });
  }
  await Promise.allSettled(refusals);
  const reads = (await Promise.all(replies)).filter(({ type }) => type === "read_ok");
  expect(reads.map(({ value }) => value)).toEqual(clients.map((_, index) => index + 1));
  // The network reads each destination once, to deliver the message.
  expect(inspections).toBeLessThanOrEqual(node.sent.length);
});

test("a request that repeats a msg_id gets a new reply", async () => {
  const node = await probe(server);
  expect(await node.request("c1", { type: "read", msg_id: 7 })).toMatchObject({ value: 0 });
  await node.request("c1", gCounter.add, { delta: 2 });
  expect(await node.request("c1", { type: "read", msg_id: 7 })).toMatchObject({ value: 2 });
});

test("a timeout quotes only the end of a long log", async () => {
  const node = await probe((node) => {
    node.on(gCounter.read, () => {
      for (let line = 1; line <= 1_000; line++) node.log.info(`line ${line}.`);
      return new Promise<never>(() => {});
    });
  });
  const problem = await node.request("c1", gCounter.read, {}).catch(String);
  expect(problem).toContain("line 1000.");
  expect(problem).not.toContain("line 1.");
});

describe("while a request is in flight", () => {
  const work = message<{ ms: number; fails?: boolean }>("work");

  function serveWork(node: Node): void {
    node.on(work, async ({ ms, fails }) => {
      await node.sleep(ms);
      if (fails) throw RpcError.abort("deposed");
    });
  }

  test("advance moves the clock by exactly its argument, so a crash strikes before the reply", async () => {
    const node = await probe(serveWork);
    const reply = node.request("c1", work, { ms: 3_000 });
    await node.world.advance(10);
    await node.world.advance(20);
    expect(node.world.now).toBe(30);
    node.crash();
    await expect(reply).rejects.toThrow("did not reply");
    expect(node.world.now).toBe(5_000);
  });

  test("another request returns as soon as it has its own reply", async () => {
    const node = await probe(serveWork);
    const slowReply = node.request("c1", work, { ms: 3_000 });
    await node.request("c2", work, { ms: 100 });
    expect(node.world.now).toBe(100);
    await slowReply;
    expect(node.world.now).toBe(3_000);
  });

  test("an error that arrives during advance waits until the test awaits the reply", async () => {
    const node = await probe(serveWork);
    const reply = node.request("c1", work, { ms: 100, fails: true });
    await node.world.advance(1_000);
    expect(node.world.now).toBe(1_000);
    await expect(reply).rejects.toMatchObject({ code: 14 });
  });

  test("a client without a timeout gives up when nothing is left to happen", async () => {
    const node = await probe(serveWork, { node: { clientTimeoutMs: Number.POSITIVE_INFINITY } });
    const reply = node.request("c1", work, { ms: 100 });
    node.crash();
    await expect(reply).rejects.toThrow("did not reply");
    expect(node.world.now).toBeLessThanOrEqual(100);
  });
});
