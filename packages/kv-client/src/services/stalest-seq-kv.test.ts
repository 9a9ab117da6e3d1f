import * as fc from "fast-check";
import { expect, test } from "vitest";
import { connect, type Reply } from "../../test/service-client.ts";
import { createSeqKv, type SeqKvPolicy } from "./seq-kv.ts";

const connectWith = (policy: SeqKvPolicy) => connect((values, draw) => createSeqKv(values, draw, policy));

type Request =
  | { readonly type: "read"; readonly key: string }
  | { readonly type: "write"; readonly key: string; readonly value: number }
  | { readonly type: "cas"; readonly key: string; readonly from: number; readonly to: number };

interface Call {
  readonly request: Request;
  readonly reply: Reply;
}

type State = { readonly [key: string]: number };

/** Returns the next state of a plain map, or null if a map in this state would have replied otherwise. */
function step(state: State, { request, reply }: Call): State | null {
  const current = state[request.key];
  if (request.type === "read") return reply.value === current ? state : null;
  if (request.type === "write") return { ...state, [request.key]: request.value };
  const succeeds = current === request.from;
  if (succeeds !== (reply.type === "cas_ok")) return null;
  return succeeds ? { ...state, [request.key]: request.to } : state;
}

/** Lamport's definition: some interleaving of the clients' calls is legal for a plain map. */
function isSequentiallyConsistent(callsByClient: readonly (readonly Call[])[], state: State = {}): boolean {
  if (callsByClient.every((calls) => calls.length === 0)) return true;
  return callsByClient.some(([call, ...rest], client) => {
    const next = call === undefined ? null : step(state, call);
    return next !== null && isSequentiallyConsistent(callsByClient.with(client, rest), next);
  });
}

test.each(["stalest", "oldest"] as const)("the %s seq-kv is sequentially consistent", async (policy) => {
  const key = fc.constantFrom("a", "b");
  const value = fc.nat(2);
  const request = fc.oneof(
    fc.record({ type: fc.constant("read" as const), key }),
    fc.record({ type: fc.constant("write" as const), key, value }),
    fc.record({ type: fc.constant("cas" as const), key, from: value, to: value }),
  );
  const schedules = fc.array(fc.tuple(fc.nat(2), request), { minLength: 6, maxLength: 12 });
  const isConsistent = fc.property(schedules, (schedule) => {
    const service = connectWith(policy);
    const callsByClient: Call[][] = [[], [], []];
    for (const [client, request] of schedule) {
      callsByClient[client]?.push({ request, reply: service.send(`n${client}`, request) });
    }
    return isSequentiallyConsistent(callsByClient);
  });
  await fc.assert(isConsistent, { numRuns: 500 });
});

test("a client of the stalest seq-kv stays at its last update, however many follow", () => {
  const { read, write, send } = connectWith("stalest");
  write("n1", 0);
  for (let value = 1; value <= 100; value++) write("n0", value);
  expect([read("n1"), read("n1"), read("n2")]).toEqual([0, 0, undefined]);
  send("n1", { type: "write", key: "other", value: 1 });
  expect(read("n1")).toBe(100);
});

test("a client of the oldest seq-kv falls at most 31 updates behind, as on Maelstrom", () => {
  const { read, write } = connectWith("oldest");
  write("n1", 0);
  for (let value = 1; value <= 31; value++) write("n0", value);
  expect(read("n1")).toBe(0);
  for (let value = 32; value <= 100; value++) write("n0", value);
  expect([read("n1"), read("n1"), read("n2")]).toEqual([69, 69, 69]);
});
