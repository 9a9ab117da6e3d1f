import { type Definition, echo, kafka, message, RpcError, uniqueIds } from "@gossip-glomers/protocol";
import { type ExactRecord, Float } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { SimulatedNetwork } from "../network/simulated-network.ts";
import { Random } from "../random/random.ts";
import type { Exact } from "../run/workload.ts";
import { seconds } from "../vocabulary.ts";
import { call, MalformedReply } from "./call.ts";
import { NetworkClient } from "./network-client.ts";

/** Calls a node that replies with `body`. */
async function callWithReply<Request extends object, Reply extends object>(
  definition: Definition<Request, Reply>,
  payload: Exact<Request> & ExactRecord,
  body: ExactRecord,
) {
  const clock = new VirtualClock();
  const latency = { distribution: "constant", mean: 0 } as const;
  const network = new SimulatedNetwork({
    clock,
    latency,
    random: Random.fromSeed(1),
    trace: { write: () => {} },
  });
  network.attach("n0", ({ src }) =>
    network.send({ src: "n0", dest: src, body: { in_reply_to: 1, ...body } }),
  );
  const client = new NetworkClient("c0", network, clock);
  return clock.run(call<Request, Reply>(client, "n0", definition, payload, seconds(5)));
}

test("returns a valid reply both typed and as the raw body", async () => {
  const result = await callWithReply(echo.echo, { echo: "hi" }, { type: "echo_ok", echo: "hi", msg_id: 8 });
  expect(result.reply.echo).toBe("hi");
  expect(result.body).toEqual({ in_reply_to: 1, type: "echo_ok", echo: "hi", msg_id: 8 });
});

test.each([
  ["an extra key", { type: "echo_ok", echo: "hi", at: "n0" }, "/at"],
  ["a missing key", { type: "echo_ok" }, "echo"],
  ["another type", { type: "generate_ok", echo: "hi" }, '/type in the body must be "echo_ok"'],
  ["no type", { echo: "hi" }, '/type in the body must be "echo_ok"'],
  ["a type that is a number", { type: 7, echo: "hi" }, '/type in the body must be "echo_ok"'],
  ["a msg_id that is a string", { type: "echo_ok", echo: "hi", msg_id: "x3" }, "/msg_id"],
])("rejects a reply with %s as malformed, and names the violation", async (_, body, location) => {
  const failure = callWithReply(echo.echo, { echo: "hi" }, body);
  await expect(failure).rejects.toThrow(MalformedReply);
  await expect(failure).rejects.toThrow(/^Malformed RPC response\. n0 was sent the request/);
  await expect(failure).rejects.toThrow('{"echo":"hi","type":"echo","msg_id":1}');
  await expect(failure).rejects.toThrow(JSON.stringify({ in_reply_to: 1, ...body }));
  await expect(failure).rejects.toThrow(location);
});

test("preserves big integers and floats, and accepts a bigint where the schema wants an integer", async () => {
  const id = [9007199254740993n, new Float(1)];
  const { reply } = await callWithReply(uniqueIds.generate, {}, { type: "generate_ok", id });
  expect(reply.id).toEqual(id);
  const offset = 1_700_000_000_000_000_001n;
  const sent = await callWithReply(kafka.send, { key: "k", msg: 1 }, { type: "send_ok", offset });
  expect(sent.reply.offset).toBe(offset);
});

test("rejects 1.0 where the schema wants an integer, as Maelstrom does", async () => {
  const failure = callWithReply(kafka.send, { key: "k", msg: 1 }, { type: "send_ok", offset: new Float(1) });
  await expect(failure).rejects.toThrow(MalformedReply);
  await expect(failure).rejects.toThrow(/"offset":1\.0.*\/offset in the body must be integer/s);
});

test("throws an error reply as RpcError, even without a code or with extra keys", async () => {
  const bare = callWithReply(uniqueIds.generate, {}, { type: "error" });
  await expect(bare).rejects.toThrow(RpcError);
  await expect(bare).rejects.toMatchObject({ codeName: "unknown", definite: false });
  const rich = callWithReply(uniqueIds.generate, {}, { type: "error", code: 20, text: "gone", key: 3 });
  await expect(rich).rejects.toMatchObject({ code: 20, text: "gone", definite: true });
});

test("accepts any reply fields for a message type without a schema", async () => {
  const gossip = message<{ readonly seen: number }, { readonly more: number }>("gossip");
  const { reply } = await callWithReply(gossip, { seen: 3 }, { type: "gossip_ok", more: 4, anything: [] });
  expect(reply.more).toBe(4);
});
