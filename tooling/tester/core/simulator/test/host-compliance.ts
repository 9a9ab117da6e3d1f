/**
 * The contract of `Host`, as a suite that `hosts.real.test.ts` runs against each implementation.
 *
 * The node under test is a puppet. It replies to `init`, replies to `echo` with the same `value`, sends
 * `body` to `dest` on `send`, and logs `line` on `log`.
 */
import { afterEach, describe, expect, test } from "vitest";
import type { HostedNode } from "../src/index.ts";
import { type HostHarness, isFault } from "./host-harness.ts";

export function describeHost(name: string, setUp: (options: { muteOnFault: boolean }) => HostHarness): void {
  describe(name, () => {
    const started: HostedNode[] = [];
    afterEach(async () => {
      await Promise.all(started.splice(0).map((node) => node.kill()));
    });

    async function startNode(options = { muteOnFault: false }): Promise<HostHarness> {
      const harness = setUp(options);
      started.push(await harness.startAndInit("n0"));
      return harness;
    }

    test("delivers requests and replies in order", async () => {
      const harness = await startNode();
      for (let value = 0; value < 20; value++) harness.send("n0", { type: "echo", msg_id: 2 + value, value });
      await harness.roundTrip("n0");
      const replies = harness.events.slice(0, 20);
      const expected = Array.from({ length: 20 }, (_, value) => ({
        from: "n0",
        body: { type: "echo_ok", value, in_reply_to: 2 + value },
      }));
      expect(replies).toEqual(expected);
    });

    test("preserves a body with special keys, any characters and a large size", async () => {
      const harness = await startNode();
      const value = JSON.parse(
        '{"__proto__":{"a":[null,true,1.5,-7]},"constructor":"é \\ud83d\\ude00 \\u2028\\n"}',
      );
      harness.send("n0", { type: "echo", msg_id: 2, value });
      harness.send("n0", { type: "echo", msg_id: 3, value: "x".repeat(1_000_000) });
      await harness.roundTrip("n0");
      expect(harness.events.slice(0, 2)).toEqual([
        { from: "n0", body: { type: "echo_ok", value, in_reply_to: 2 } },
        { from: "n0", body: { type: "echo_ok", value: "x".repeat(1_000_000), in_reply_to: 3 } },
      ]);
    });

    test("delivers the keys of a large object in Maelstrom's order", async () => {
      const harness = await startNode();
      const toRecord = (keys: string) => Object.fromEntries([...keys].map((key) => [key, 0]));
      harness.send("n0", { type: "echo", msg_id: 2, value: toRecord("abcdefghi") });
      await harness.roundTrip("n0");
      expect(JSON.stringify(harness.events[0])).toContain(JSON.stringify(toRecord("dfeaibghc")));
    });

    test("lets a node send to itself", async () => {
      const harness = await startNode();
      const inner = { type: "send", dest: "c0", body: { type: "hello" } };
      harness.send("n0", { type: "send", dest: "n0", body: inner });
      await harness.waitFor((event) => "from" in event);
      expect(harness.events).toEqual([{ from: "n0", body: { type: "hello" } }]);
    });

    test("forwards the node's log line by line", async () => {
      const harness = await startNode();
      harness.send("n0", { type: "log", line: "first" });
      harness.send("n0", { type: "log", line: "second" });
      await harness.waitFor((event) => "log" in event && event.log.endsWith("second"));
      expect(harness.events).toEqual([
        { log: expect.stringMatching(/^n0: .*first$/) },
        { log: expect.stringMatching(/^n0: .*second$/) },
      ]);
    });

    test("reports a message to an unknown address, and keeps reading", async () => {
      const harness = await startNode();
      harness.send("n0", { type: "send", dest: "n7", body: { type: "hello" } });
      await harness.roundTrip("n0");
      const line = expect.stringMatching(
        /^\{"src": ?"n0", ?"dest": ?"n7", ?"body": ?\{"type": ?"hello"\}\}$/,
      );
      expect(harness.faults).toEqual([{ fault: "unknown-address", line, address: "n7" }]);
    });

    test("reports a message to a closed client as a late reply", async () => {
      const harness = await startNode();
      harness.attach("c1");
      harness.network.detach("c1");
      harness.send("n0", { type: "send", dest: "c1", body: { type: "echo_ok", in_reply_to: 4 } });
      await harness.roundTrip("n0");
      expect(harness.faults).toEqual([
        { fault: "late-reply", line: expect.any(String), client: "c1", request: 4 },
      ]);
    });

    test("reports five faults of a kind, and the number of further ones when the node ends", async () => {
      const harness = setUp({ muteOnFault: false });
      const node = await harness.startAndInit("n0");
      for (let i = 0; i < 8; i++) harness.send("n0", { type: "send", dest: "n7", body: { type: `m${i}` } });
      await harness.roundTrip("n0");
      expect(harness.faults).toHaveLength(5);
      await node.kill();
      expect(harness.faults[5]).toEqual({ fault: "repeated", of: "unknown-address", count: 3 });
    });

    test("ignores a node's messages after its first fault, with muteOnFault", async () => {
      const harness = await startNode({ muteOnFault: true });
      harness.send("n0", { type: "echo", msg_id: 2, value: "before" });
      harness.send("n0", { type: "send", dest: "n7", body: { type: "hello" } });
      harness.send("n0", { type: "echo", msg_id: 3, value: "after" });
      // The log is still read, so it shows when the node has handled all requests.
      harness.send("n0", { type: "log", line: "done" });
      await harness.waitFor(isFault("unknown-address"));
      await harness.waitFor((event) => "from" in event);
      await harness.waitFor((event) => "log" in event && event.log.endsWith("done"));
      const replies = harness.events.filter((event) => "from" in event);
      expect(replies).toEqual([{ from: "n0", body: expect.objectContaining({ value: "before" }) }]);
    });

    test("detaches and silences a killed node, and reports no fault for its exit", async () => {
      const harness = setUp({ muteOnFault: false });
      const node = await harness.startAndInit("n0");
      harness.send("n0", { type: "echo", msg_id: 2, value: 1 });
      await node.kill();
      await node.kill();
      expect(harness.network.isAttached("n0")).toBe(false);
      await harness.clock.run(
        new Promise<void>((resolve) => harness.clock.schedule(harness.clock.now() + 1, resolve)),
      );
      expect(harness.events).toEqual([]);
    });

    test("can restart a node under the same name", async () => {
      const harness = setUp({ muteOnFault: false });
      await (await harness.startAndInit("n0")).kill();
      started.push(await harness.startAndInit("n0"));
      await harness.roundTrip("n0");
      expect(harness.faults).toEqual([]);
    });

    test("queues messages for a paused node, and delivers them in order when it resumes", async () => {
      const harness = setUp({ muteOnFault: false });
      const node = await harness.startAndInit("n0");
      started.push(node, await harness.startAndInit("n1"));
      node.pause();
      node.pause();
      for (let value = 0; value < 10; value++) harness.send("n0", { type: "echo", msg_id: 2 + value, value });
      await harness.roundTrip("n1");
      expect(harness.events.filter((event) => "from" in event && event.from === "n0")).toEqual([]);
      harness.events.length = 0;
      node.resume();
      node.resume();
      await harness.roundTrip("n0");
      const replies = harness.events.slice(0, 10);
      expect(replies).toEqual(
        Array.from({ length: 10 }, (_, value) => ({
          from: "n0",
          body: { type: "echo_ok", value, in_reply_to: 2 + value },
        })),
      );
    });

    test("tolerates a reply that is late because the node was paused", async () => {
      const harness = setUp({ muteOnFault: false });
      const node = await harness.startAndInit("n0");
      started.push(node);
      harness.attach("c1");
      node.pause();
      harness.send("n0", { type: "send", dest: "c1", body: { type: "echo_ok", in_reply_to: 4 } });
      harness.network.detach("c1");
      node.resume();
      await harness.roundTrip("n0");
      expect(harness.faults).toEqual([]);
    });

    test("kills a node that is paused", async () => {
      const harness = setUp({ muteOnFault: false });
      const node = await harness.startAndInit("n0");
      node.pause();
      await node.kill();
      started.push(await harness.startAndInit("n0"));
      await harness.roundTrip("n0");
      expect(harness.faults).toEqual([]);
    });
  });
}
