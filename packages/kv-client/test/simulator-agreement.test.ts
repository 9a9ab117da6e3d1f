/**
 * A differential test. The in-memory services and the simulator's both implement docs/MAELSTROM.md 11, so
 * with the same random draws they must give the same replies, apart from the text of errors.
 */
import { cluster, type World } from "@gossip-glomers/protocol/testing";
import { Random } from "@gossip-glomers/simulator";
import fc from "fast-check";
import { expect, test } from "vitest";
import {
  attachService,
  type Draw,
  type LostStates,
  linKvInMemory,
  linTsoInMemory,
  lwwKvInMemory,
  seqKvInMemory,
} from "../src/testing/index.ts";
import { attachSimulated } from "./backends.ts";

const key = fc.constantFrom<unknown>("k", "__proto__", { a: 1, b: [2] }, { b: [2], a: 1 }, null);
const value = fc.constantFrom<unknown>(0, 1, "1", null, { v: [1] });
const request = fc.oneof(
  { weight: 2, arbitrary: fc.record({ type: fc.constant("read"), key }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant("write"), key, value }) },
  {
    weight: 3,
    arbitrary: fc.record(
      { type: fc.constant("cas"), key, from: value, to: value, create_if_not_exists: fc.boolean() },
      { requiredKeys: ["type", "key", "from", "to"] },
    ),
  },
  { weight: 1, arbitrary: fc.constant({ type: "ts" }) },
  { weight: 1, arbitrary: fc.constant({ type: "delete", key: "k" }) },
);
const source = fc.constantFrom("n0", "n1", "n2");
/** Enough writes by one client for seq-kv to drop the states that the other clients last observed. */
const burst = fc
  .record({ src: source, key, length: fc.integer({ min: 20, max: 70 }) })
  .map((spec) =>
    Array.from(
      { length: spec.length },
      (_, number) => [spec.src, { type: "write", key: spec.key, value: number }] as const,
    ),
  );
const requestSequence = fc
  .array(
    fc.oneof(
      { weight: 12, arbitrary: fc.tuple(source, request).map((single) => [single]) },
      { weight: 1, arbitrary: burst },
    ),
    // By default, fast-check would generate mostly short arrays.
    { maxLength: 100, size: "max" },
  )
  .map((parts): RequestSequence => parts.flat());

type RequestSequence = readonly (readonly [src: string, body: { readonly type: string }])[];

/** Returns the service's replies, without the text of errors. */
async function collectReplies(attach: (world: World) => void, service: string, requests: RequestSequence) {
  const { world } = await cluster(() => {}, { nodes: 1 });
  attach(world);
  const replies: unknown[] = [];
  for (const src of ["n0", "n1", "n2"]) {
    world.attach(src, ({ body: { text: _text, ...reply } }) => void replies.push([src, reply]));
  }
  for (const [index, [src, body]] of requests.entries()) {
    world.send({ src, dest: service, body: { ...body, msg_id: index } });
  }
  await world.settle();
  return replies;
}

function createInMemoryBackend(service: string, seed: number, lostStates: LostStates) {
  const random = Random.fromSeed(seed).split(service);
  const draw: Draw = (bound) => random.integer(bound);
  const services = {
    "lin-kv": linKvInMemory(),
    "seq-kv": seqKvInMemory(draw, lostStates),
    "lww-kv": lwwKvInMemory(draw),
    "lin-tso": linTsoInMemory(),
  };
  return (world: World): void => {
    for (const [name, handler] of Object.entries(services)) attachService(world, name, handler);
  };
}

// `lostStates` only affects seq-kv.
test.each<readonly [service: string, lostStates: LostStates]>([
  ["lin-kv", "wrapping"],
  ["seq-kv", "wrapping"],
  ["seq-kv", "clamped"],
  ["lww-kv", "wrapping"],
  ["lin-tso", "wrapping"],
])("%s replies like the simulator's (lostStates: %s)", async (service, lostStates) => {
  await fc.assert(
    fc.asyncProperty(requestSequence, fc.nat(), async (requests, seed) => {
      const inMemory = await collectReplies(
        createInMemoryBackend(service, seed, lostStates),
        service,
        requests,
      );
      const simulated = await collectReplies(
        (world) => attachSimulated(world, { seed, lostStates }),
        service,
        requests,
      );
      expect(inMemory).toEqual(simulated);
    }),
    { numRuns: 20 },
  );
});
