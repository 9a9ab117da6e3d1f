import type { Json } from "@gossip-glomers/protocol";
import type { TraceEvent } from "@gossip-glomers/trace";
import { beforeEach, describe, expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import type { Envelope } from "../network/message.ts";
import { SimulatedNetwork, UnknownAddressError } from "../network/simulated-network.ts";
import { Random } from "../random/random.ts";
import { milliseconds, seconds } from "../vocabulary.ts";
import { ClientClosed, NetworkClient, RpcTimeout } from "./network-client.ts";

let clock: VirtualClock;
let network: SimulatedNetwork;
let received: Envelope[];

beforeEach(() => {
  clock = new VirtualClock();
  const trace = { write: (_: TraceEvent) => {} };
  const latency = { distribution: "constant", mean: 0 } as const;
  network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace });
  received = [];
  network.attach("n0", (message) => received.push(message));
});

/** Makes n0 send `body` at `ms` milliseconds. */
function sendAt(ms: number, body: Json, dest = "c0"): void {
  clock.schedule(milliseconds(ms), () => network.send({ src: "n0", dest, body }));
}

const openClient = () => new NetworkClient("c0", network, clock);

test("numbers requests from 1, and matches replies by in_reply_to", async () => {
  const client = openClient();
  sendAt(10, { type: "a_ok", in_reply_to: 1 });
  const first = await clock.run(client.request("n0", { type: "a" }, seconds(5)));
  sendAt(20, { type: "b_ok", in_reply_to: 2 });
  const second = await clock.run(client.request("n0", { type: "b" }, seconds(5)));

  expect(received.map((message) => message.body)).toEqual([
    { type: "a", msg_id: 1 },
    { type: "b", msg_id: 2 },
  ]);
  expect([first, second]).toEqual([
    { type: "a_ok", in_reply_to: 1 },
    { type: "b_ok", in_reply_to: 2 },
  ]);
});

test.each<[string, Json]>([
  ["a reply to another request", { type: "a_ok", in_reply_to: 2 }],
  ["a reply whose in_reply_to is a string", { type: "a_ok", in_reply_to: "1" }],
  ["a request from a node", { type: "gossip", msg_id: 1 }],
  ["a string body", "a_ok"],
  ["a null body", null],
  ["an array body", [{ in_reply_to: 1 }]],
])("ignores %s", async (_, body) => {
  const client = openClient();
  sendAt(10, body);
  sendAt(20, { type: "a_ok", in_reply_to: 1 });
  await expect(clock.run(client.request("n0", { type: "a" }, seconds(5)))).resolves.toMatchObject({
    type: "a_ok",
  });
  expect(clock.now()).toBe(milliseconds(20));
});

test("accepts a reply just before the deadline, and times out on one just after it", async () => {
  const client = openClient();
  sendAt(4999, { type: "a_ok", in_reply_to: 1 });
  await clock.run(client.request("n0", { type: "a" }, seconds(5)));

  const start = clock.now();
  sendAt((start + seconds(5)) / 1e6 + 1, { type: "b_ok", in_reply_to: 2 });
  const late = clock.run(client.request("n0", { type: "b" }, seconds(5)));
  await expect(late).rejects.toThrow(RpcTimeout);
  await expect(late).rejects.toThrow('n0 did not reply to {"type":"b","msg_id":2} within 5000 ms');
  expect(clock.now()).toBe(start + seconds(5));
});

test("drops a late reply, and matches the next request with its own reply", async () => {
  const client = openClient();
  sendAt(15, { type: "a_ok", in_reply_to: 1 });
  await expect(clock.run(client.request("n0", { type: "a" }, milliseconds(10)))).rejects.toThrow(RpcTimeout);
  sendAt(30, { type: "b_ok", in_reply_to: 2 });
  await expect(clock.run(client.request("n0", { type: "b" }, seconds(5)))).resolves.toMatchObject({
    type: "b_ok",
  });
});

describe("close", () => {
  test("removes the client's address from the network", () => {
    openClient().close();
    expect(() => network.send({ src: "n0", dest: "c0", body: {} })).toThrow(UnknownAddressError);
  });

  test("rejects the request in flight", async () => {
    const client = openClient();
    const reply = client.request("n0", { type: "a" }, seconds(5));
    client.close();
    await expect(reply).rejects.toThrow(ClientClosed);
  });
});

describe("takeRpcIds", () => {
  test("returns the message ids of the first RPC, once", async () => {
    const client = openClient();
    sendAt(10, { type: "poll_ok", in_reply_to: 1 });
    await clock.run(client.request("n0", { type: "poll" }, seconds(5)));
    sendAt(20, { type: "commit_ok", in_reply_to: 2 });
    await clock.run(client.request("n0", { type: "commit" }, seconds(5)));
    expect(client.takeRpcIds()).toEqual({ request: 0, reply: 1 });
    expect(client.takeRpcIds()).toEqual({});
  });

  test("omits the reply id after a timeout", async () => {
    const client = openClient();
    await expect(clock.run(client.request("n0", { type: "a" }, 1))).rejects.toThrow(RpcTimeout);
    expect(client.takeRpcIds()).toEqual({ request: 0 });
  });
});
