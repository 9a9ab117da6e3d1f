/**
 * Checks the in-memory services against their consistency models by brute force. A history is sequentially
 * consistent if some interleaving of the clients' requests explains every reply (Lamport 1979).
 *
 * The reference model is deliberately independent of the services, so that a bug there cannot hide itself.
 */
import type { Json } from "@gossip-glomers/protocol";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type Draw,
  linKvInMemory,
  lwwKvInMemory,
  type Service,
  type ServiceBody,
  seqKvInMemory,
} from "../src/testing/index.ts";

type Request = ServiceBody & { readonly key: "x" | "y" };
type ClientRequest = readonly [client: number, request: Request];
interface Step {
  readonly request: Request;
  readonly reply: string;
}
type State = { readonly [key: string]: Json };

/** The reference model: returns the reply of a single-copy store, and its next state. */
function applyToModel(
  state: State,
  { type, key, value, from, to, create_if_not_exists }: Request,
): [string, State] {
  const current = state[key];
  if (type === "write") return ["write_ok", { ...state, [key]: value ?? null }];
  if (current === undefined && create_if_not_exists !== true) return ["20", state];
  if (type === "read") return [`read_ok ${current}`, state];
  if (current !== undefined && current !== from) return ["22", state];
  return ["cas_ok", { ...state, [key]: to ?? null }];
}

/** Sends the requests to a service in order, and summarises each reply. */
function collectReplies(service: Service, requests: readonly ClientRequest[]): readonly string[] {
  return requests.map(([client, request]) => {
    const reply = service(`n${client}`, request);
    if (reply?.type === "error") return String(reply.code);
    return reply?.type === "read_ok" ? `read_ok ${reply.value}` : String(reply?.type);
  });
}

/** Searches depth-first, with memoisation, for an interleaving that explains all replies. */
function isSequentiallyConsistent(service: Service, requests: readonly ClientRequest[]): boolean {
  const clients: Step[][] = [[], [], []];
  for (const [index, reply] of collectReplies(service, requests).entries()) {
    const [client, request] = requests[index] ?? [0, { type: "read", key: "x" }];
    clients[client]?.push({ request, reply });
  }
  const visited = new Set<string>();
  const explains = (positions: readonly number[], state: State): boolean => {
    const configuration = JSON.stringify([positions, state.x, state.y]);
    if (visited.has(configuration)) return false;
    visited.add(configuration);
    if (clients.every((steps, client) => steps.length === positions[client])) return true;
    return clients.some((steps, client) => {
      const step = steps[positions[client] ?? 0];
      if (step === undefined) return false;
      const [reply, next] = applyToModel(state, step.request);
      return reply === step.reply && explains(positions.with(client, (positions[client] ?? 0) + 1), next);
    });
  };
  return explains([0, 0, 0], {});
}

const key = fc.constantFrom<"x" | "y">("x", "y");
const value = fc.integer({ min: 0, max: 2 });
const request: fc.Arbitrary<Request> = fc.oneof(
  fc.record({ type: fc.constant("read"), key }),
  fc.record({ type: fc.constant("write"), key, value }),
  fc.record({
    type: fc.constant("cas"),
    key,
    from: value,
    to: value,
    create_if_not_exists: fc.boolean(),
  }),
);
const anyRequests = (length: number): fc.Arbitrary<readonly ClientRequest[]> =>
  fc.array(fc.tuple(fc.nat(2), request), { maxLength: length, size: "max" });
/** A service's random choices, taken from fast-check so that a failure can be replayed. */
const anyDraw: fc.Arbitrary<Draw> = fc
  .iterator(fc.nat(1_000_000), { minLength: Number.POSITIVE_INFINITY })
  .map((numbers) => (bound) => {
    const { value: number } = numbers.next();
    if (number === undefined) throw new Error("fast-check's infinite iterator ended");
    return number % bound;
  });

test("seq-kv is sequentially consistent for any random choices", async () => {
  await fc.assert(
    fc.property(anyRequests(24), anyDraw, (requests, draw) =>
      isSequentiallyConsistent(seqKvInMemory(draw, "wrapping"), requests),
    ),
    { numRuns: 400 },
  );
});

test("beyond 32 changes, seq-kv is sequentially consistent if clamped but not if wrapping", () => {
  // One client writes 0 to 99. Another then reads repeatedly, and advances by one version each time.
  const requests: ClientRequest[] = Array.from({ length: 100 }, (_, index) => [
    0,
    { type: "write", key: "x", value: index },
  ]);
  for (let reads = 0; reads < 20; reads += 1) requests.push([1, { type: "read", key: "x" }]);
  const oneByOne: Draw = (bound) => Math.min(1, bound - 1);
  expect(isSequentiallyConsistent(seqKvInMemory(oneByOne, "clamped"), requests)).toBe(true);
  expect(isSequentiallyConsistent(seqKvInMemory(oneByOne, "wrapping"), requests)).toBe(false);
});

test("lin-kv replies exactly like a single-copy store", async () => {
  await fc.assert(
    fc.property(anyRequests(60), (requests) => {
      let state: State = {};
      const expected = requests.map(([, nextRequest]) => {
        const [reply, nextState] = applyToModel(state, nextRequest);
        state = nextState;
        return reply;
      });
      expect(collectReplies(linKvInMemory(), requests)).toEqual(expected);
    }),
  );
});

test("lww-kv is not sequentially consistent: a client can miss its own write", () => {
  const writeThenRead: ClientRequest[] = [
    [0, { type: "write", key: "x", value: 1 }],
    [0, { type: "read", key: "x" }],
  ];
  // Each request takes three draws, and the third picks the replica that replies.
  let draws = 0;
  const readFromOtherReplica: Draw = () => {
    draws += 1;
    return draws === 6 ? 1 : 0;
  };
  expect(
    isSequentiallyConsistent(
      lwwKvInMemory(() => 0),
      writeThenRead,
    ),
  ).toBe(true);
  expect(isSequentiallyConsistent(lwwKvInMemory(readFromOtherReplica), writeThenRead)).toBe(false);
});

test("lww-kv's replicas converge after enough requests", async () => {
  await fc.assert(
    fc.property(anyRequests(30), anyDraw, (requests, draw) => {
      const service = lwwKvInMemory(draw);
      collectReplies(service, requests);
      const reads: ClientRequest[] = Array.from({ length: 200 }, (_, index) => [
        0,
        { type: "read", key: index % 2 === 0 ? "x" : "y" },
      ]);
      const replies = collectReplies(service, reads).slice(-40);
      expect(new Set(replies).size).toBeLessThanOrEqual(2);
    }),
  );
});
