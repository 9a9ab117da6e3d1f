/**
 * Numbers that JavaScript would round must survive a run unchanged, as in Maelstrom: between nodes, through a
 * service, and into the history.
 */
import { fileURLToPath } from "node:url";
import { uniqueIds } from "@gossip-glomers/protocol";
import {
  parseTrace,
  printEdn,
  printExactJson,
  readExactJson,
  traceHeaderLine,
  traceLine,
} from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { call } from "../src/client/call.ts";
import { NetworkClient } from "../src/client/network-client.ts";
import { parseOutputLine } from "../src/host/node-output.ts";
import { attachServices, Random, seconds, VirtualClock } from "../src/index.ts";
import { ProcessHost, WallClock } from "../src/node.ts";
import { HistoryRecorder } from "../src/run/history-recorder.ts";
import { HostHarness } from "./host-harness.ts";

/** Numbers that Maelstrom distinguishes and `JSON.parse` does not. */
const digits: fc.Arbitrary<string> = fc.oneof(
  fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(String),
  fc.integer({ min: 0, max: 5 }).map((above) => String(2n ** 53n + BigInt(above))),
  fc.bigInt({ max: 10n ** 40n }).map(String),
  fc.integer().map((whole) => `${whole}.0`),
);

/** JSON text in canonical form, with distinct keys. */
const jsonText: fc.Arbitrary<string> = fc.letrec<{ json: string }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 3 },
    digits,
    fc.constantFrom("null", "true", '"9007199254740993"', "0.5"),
    fc.array(tie("json"), { maxLength: 3 }).map((items) => `[${items.join(",")}]`),
    fc
      .array(tie("json"), { maxLength: 3 })
      .map((items) => `{${items.map((item, i) => `"k${i}":${item}`).join(",")}}`),
  ),
})).json;

test("numbers survive a round trip through a process", async () => {
  const clock = new WallClock();
  const args = [fileURLToPath(new URL("fixtures/mirror.mjs", import.meta.url))];
  const harness = new HostHarness(clock, new ProcessHost({ clock, bin: process.execPath, args }));
  const node = await harness.start("n0");
  const texts = await fc.sample(jsonText, { numRuns: 200, seed: 1 });
  for (const text of texts)
    harness.network.send({ src: "c0", dest: "n0", body: { value: readExactJson(text) } });
  await harness.waitFor(() => harness.events.length === texts.length);
  await node.kill();
  const replies = harness.events.map((reply) => ("from" in reply ? printExactJson(reply.body) : reply));
  expect(replies).toEqual(texts.map((text) => `{"value":${text}}`));
});

test("numbers in a reply reach the history and a stored trace unchanged", async () => {
  await fc.assert(
    fc.property(jsonText, async (id) => {
      const clock = new VirtualClock();
      const harness = new HostHarness(clock, {
        start: () => Promise.reject(new Error("there is no process here")),
      });
      const recorder = new HistoryRecorder(clock, { write: (event) => harness.trace.push(event) });
      harness.network.attach("n0", () => {
        const line = `{"src":"n0","dest":"c1","body":{"type":"generate_ok","in_reply_to":1,"id":${id}}}`;
        const output = parseOutputLine(line);
        if ("message" in output) harness.network.send(output.message);
      });
      const client = new NetworkClient("c1", harness.network, clock);
      const response = await clock.run(call(client, "n0", uniqueIds.generate, {}, seconds(5)));
      const value = response.reply.id;
      const invocation = { thread: 0, time: 0, process: 0, f: "generate", value: null };
      recorder.recordCompletion(invocation, { outcome: { type: "ok", value }, rpc: null });

      expect(printExactJson(value)).toBe(id);
      const header = traceHeaderLine({
        kind: "run",
        version: 1,
        workload: "unique-ids",
        nodes: ["n0"],
        clock: "virtual",
        seed: 1,
        options: {},
      });
      const stored = parseTrace([header, ...harness.trace.map(traceLine)].join("\n")).events;
      expect(stored).toEqual(harness.trace);
      const [operation] = stored.flatMap((event) => (event.kind === "op" ? event.op : []));
      expect(printEdn(operation?.value ?? null)).toBe(printEdn(value));
    }),
  );
});

test("lin-kv distinguishes keys and values that JavaScript would round to the same number", async () => {
  const clock = new VirtualClock();
  const harness = new HostHarness(clock, {
    start: () => Promise.reject(new Error("there is no process here")),
  });
  attachServices({ network: harness.network, random: Random.fromSeed(1), warn: () => {} });
  const callLinKv = async (request: string): Promise<unknown> => {
    harness.events.length = 0;
    harness.network.send({ src: "c0", dest: "lin-kv", body: readExactJson(request) });
    const reply = await harness.waitFor((event) => "from" in event);
    return "from" in reply ? printExactJson(reply.body) : reply;
  };
  await callLinKv('{"type":"write","key":9007199254740992,"value":9007199254740993,"msg_id":1}');
  expect(await callLinKv('{"type":"read","key":9007199254740992,"msg_id":2}')).toBe(
    '{"type":"read_ok","value":9007199254740993,"in_reply_to":2}',
  );
  expect(await callLinKv('{"type":"read","key":9007199254740993,"msg_id":3}')).toContain('"code":20');
  expect(
    await callLinKv('{"type":"cas","key":9007199254740992,"from":9007199254740992,"to":1,"msg_id":4}'),
  ).toBe(
    '{"type":"error","code":22,"text":"current value 9007199254740993 is not 9007199254740992","in_reply_to":4}',
  );
});
