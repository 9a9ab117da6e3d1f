/**
 * Tests the behaviour that is specific to `InProcessHost`. The shared contract is in `host-compliance.ts`.
 */
import { message, type Node } from "@gossip-glomers/protocol";
import { describe, expect, test, vi } from "vitest";
import { InProcessHost, Random, VirtualClock } from "../src/index.ts";
import { nodeGuard } from "../src/node.ts";
import { HostHarness } from "./host-harness.ts";

const ask = message<Record<never, never>, { reply: unknown }>("ask");

function createHarness(setup: (node: Node) => void, seed = 1): HostHarness {
  const clock = new VirtualClock();
  return new HostHarness(
    clock,
    new InProcessHost({ setup, clock, random: Random.fromSeed(seed), guard: nodeGuard }),
  );
}

/** Starts a node `starts` times, and collects its reply to `ask` before killing it each time. */
async function collectReplies(setup: (node: Node) => void, seed = 1, starts = 1): Promise<unknown[]> {
  const harness = createHarness(setup, seed);
  const replies: unknown[] = [];
  for (let start = 0; start < starts; start++) {
    const node = await harness.startAndInit("n0");
    harness.send("n0", { type: "ask", msg_id: 2 });
    const reply = await harness.waitFor((event) => "from" in event);
    replies.push("from" in reply ? reply.body : null);
    await node.kill();
    harness.events.length = 0;
  }
  return replies;
}

const replyWith = (compute: (node: Node) => unknown) => (node: Node) => {
  node.on(ask, async () => ({ reply: await compute(node) }));
};

describe("time", () => {
  test("advances by exactly a timer's delay, without real waiting", async () => {
    const repliesAfterTimer = replyWith(
      ({ runtime }) =>
        new Promise((resolve) => {
          const before = runtime.now();
          runtime.setTimer(3000, () => resolve(runtime.now() - before));
        }),
    );
    expect(await collectReplies(repliesAfterTimer)).toEqual([
      { type: "ask_ok", reply: 3000, in_reply_to: 2 },
    ]);
  });

  // If every run began at midnight, a node that aligns its timers to the wall clock would be tested in one
  // phase only.
  test("of day depends on the seed, and falls on 26 June 2031", async () => {
    const repliesWithDate = replyWith(({ runtime }) => new Date(runtime.wallTime()).toISOString());
    expect(await collectReplies(repliesWithDate, 1)).toMatchObject([
      { reply: expect.stringMatching(/^2031-06-26T/) },
    ]);
    expect(await collectReplies(repliesWithDate, 1)).toEqual(await collectReplies(repliesWithDate, 1));
    expect(await collectReplies(repliesWithDate, 2)).not.toEqual(await collectReplies(repliesWithDate, 1));
  });
});

describe("randomness", () => {
  const repliesWithRandom = replyWith(({ runtime }) => runtime.random());

  test("is determined by the seed", async () => {
    expect(await collectReplies(repliesWithRandom, 1)).toEqual(await collectReplies(repliesWithRandom, 1));
    expect(await collectReplies(repliesWithRandom, 2)).not.toEqual(
      await collectReplies(repliesWithRandom, 1),
    );
  });

  // Otherwise a node with random ids would issue the same ids again after a crash.
  test("differs after a restart", async () => {
    const [first, second] = await collectReplies(repliesWithRandom, 1, 2);
    expect(second).not.toEqual(first);
  });
});

describe("memory isolation", () => {
  test("a sender that mutates a message after sending it does not change the message", async () => {
    const list = [1];
    const [body] = await collectReplies((node) => {
      node.on(ask, () => {
        node.after(0, () => void list.push(2));
        return { reply: list };
      });
    });
    expect(body).toMatchObject({ reply: [1] });
    expect(list).toEqual([1, 2]);
  });

  test("a receiver that mutates a message changes neither the sender's copy nor the trace", async () => {
    const sort = message<{ list: number[] }, { list: number[] }>("sort");
    const harness = createHarness((node) => {
      node.on(sort, ({ list }) => ({ list: list.sort() }));
    });
    const node = await harness.startAndInit("n0");
    const list = [3, 1, 2];
    harness.send("n0", { type: "sort", msg_id: 2, list });
    const reply = await harness.waitFor((event) => "from" in event);
    expect(reply).toMatchObject({ body: { list: [1, 2, 3] } });
    expect(list).toEqual([3, 1, 2]);
    expect(harness.trace).toContainEqual(
      expect.objectContaining({ body: { type: "sort", msg_id: 2, list } }),
    );
    await node.kill();
  });
});

describe("a node that uses the globals", () => {
  test("gets the random numbers of its runtime", async () => {
    const [viaGlobal] = await collectReplies(replyWith(() => Math.random()));
    const [viaRuntime] = await collectReplies((node) => replyWith(() => node.runtime.random())(node));
    expect(viaGlobal).toMatchObject({ reply: expect.any(Number) });
    expect(viaGlobal).toEqual(viaRuntime);
  });

  test("does not affect other code, and the globals are restored when it is killed", async () => {
    // No generator returns this number, so it shows which function was called.
    const originalRandom = vi.spyOn(Math, "random").mockReturnValue(7);
    const harness = createHarness(() => {});
    const node = await harness.startAndInit("n0");
    expect(Math.random).not.toBe(originalRandom);
    expect(Math.random()).toBe(7);
    await node.kill();
    expect(Math.random).toBe(originalRandom);
    expect(Object.hasOwn(performance, "now")).toBe(false);
  });
});

test("a killed node's timers never fire", async () => {
  const fired: string[] = [];
  const harness = createHarness((node) => {
    node.onInit(() => {
      node.every(10, () => {
        fired.push(`${node.runtime.now()}`);
      });
    });
  });
  const node = await harness.startAndInit("n0");
  const until = (ms: number) =>
    harness.clock.run(new Promise<void>((resolve) => harness.clock.schedule(ms * 1e6, resolve)));
  await until(25);
  const before = [...fired];
  expect(before).toEqual(["10", "20"]);
  await node.kill();
  await until(100);
  expect(fired).toEqual(before);
});

test("if the setup of a node throws, the start fails and leaves nothing attached or guarded", async () => {
  const harness = createHarness(() => {
    throw new Error("setup failed");
  });
  await expect(harness.start("n0")).rejects.toThrow("setup failed");
  expect(harness.network.isAttached("n0")).toBe(false);
  expect(Object.hasOwn(performance, "now")).toBe(false);
});
