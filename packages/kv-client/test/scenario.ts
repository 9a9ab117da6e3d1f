/** Draws the scenarios of `model.test.ts`: a store, options, a faulty network, and a sequence of calls. */
import { isDeepStrictEqual } from "node:util";
import {
  anyJson,
  anySeed,
  drawScenario,
  type Fault,
  listNodeIds,
  type Scenario,
} from "@gossip-glomers/fault-scenarios";
import type { Json } from "@gossip-glomers/protocol";
import * as fc from "fast-check";
import type { ClientOptions } from "../src/index.ts";
import type { LostStates } from "../src/testing/index.ts";

export type StoreName = "lin-kv" | "seq-kv" | "lww-kv";

const COMMON_METHODS = ["read", "readOr", "write", "cas", "cas"] as const;
const ATOMIC_METHODS = [...COMMON_METHODS, "createIfAbsent", "update", "update"] as const;
const METHODS = {
  "lin-kv": [...ATOMIC_METHODS, "timestamp"],
  "seq-kv": [...ATOMIC_METHODS, "sync", "sync"],
  "lww-kv": COMMON_METHODS,
} as const;

export interface Request {
  readonly kind: "call";
  readonly nodeId: string;
  readonly method: (typeof METHODS)[StoreName][number];
  readonly key: Json;
  /** The value to store. */
  readonly value: Json;
  /** The value that a `cas` expects. Without it, a `cas` expects the key's latest value. */
  readonly from: Json | undefined;
  /** Whether the call sets `retry` or `distinct` when the scenario allows it. */
  readonly mayResend: boolean;
  readonly deadlineMs: number | undefined;
  readonly abortAfterMs: number | undefined;
}

export interface KvScenario extends Scenario<Request> {
  readonly store: StoreName;
  readonly options: ClientOptions;
  readonly hasSchema: boolean;
  /** Whether every object that a call passes has an optional field that is undefined, which JSON drops. */
  readonly hasUndefinedFields: boolean;
  /**
   * If true, values never repeat, as `distinct` requires. If false, a few values are reused (the ABA
   * problem).
   */
  readonly areValuesUnique: boolean;
  /** The share of requests that the service refuses, or answers with an indefinite error. */
  readonly errorRate: number;
  readonly lostStates: LostStates;
}

const anySettings = fc.record({
  options: fc.record(
    {
      deadlineMs: fc.constantFrom(300, 1_500, 10_000),
      attemptMs: fc.constantFrom(10, 50, 200),
      pauseMs: fc.constantFrom(0, 10, 200),
      longestPauseMs: fc.constantFrom(1, 5, 100, 3_000),
    },
    { requiredKeys: [] },
  ),
  hasSchema: fc.boolean(),
  hasUndefinedFields: fc.boolean(),
  areValuesUnique: fc.boolean(),
  errorRate: fc.constantFrom(0, 0.1, 0.5),
  lostStates: fc.constantFrom("wrapping", "clamped"),
});

export function drawKvScenario(store: StoreName): fc.Arbitrary<KvScenario> {
  const shapes = fc.record({
    nodeIds: fc.constantFrom(1, 3, 4, 6).map(listNodeIds),
    keys: fc.uniqueArray(anyJson, { minLength: 1, maxLength: 4, comparator: isDeepStrictEqual }),
    values: fc.array(fc.oneof({ weight: 5, arbitrary: anyJson }, fc.constant(null)), {
      minLength: 2,
      maxLength: 4,
    }),
  });
  return shapes.chain(({ nodeIds, keys, values }) => {
    const scenario = drawScenario<Request>({
      nodeIds,
      event: drawEvent(store, nodeIds, keys, values),
      maxSteps: 60,
      pauseMs: fc.constantFrom(0, 0, 1, 5, 20, 100),
      maxSlowLatencyMs: fc.constantFrom(100, 600, 2_000),
    });
    return fc.tuple(scenario, anySettings).map(([drawn, settings]) => ({ ...drawn, ...settings, store }));
  });
}

/**
 * Draws a scenario in which a resent compare-and-set races both the original request and another client's
 * write. The race needs contention, timeouts shorter than the delays, and no other faults. Random scenarios
 * rarely combine all three.
 */
export function drawResendingScenario(store: StoreName): fc.Arbitrary<KvScenario> {
  const nodeIds = listNodeIds(3);
  const event = fc.record({
    kind: fc.constant("call"),
    nodeId: fc.constantFrom(...nodeIds),
    method: fc.constantFrom("cas", "cas", "cas", "update"),
    key: fc.constant("key"),
    value: fc.record({ id: fc.nat() }, { noNullPrototype: true }),
    from: fc.constant(undefined),
    mayResend: fc.constant(true),
    deadlineMs: fc.constant(undefined),
    abortAfterMs: fc.constant(undefined),
  });
  const pauseMs = fc.constantFrom(1, 5, 20);
  return fc.record({
    nodeIds: fc.constant(nodeIds),
    seed: anySeed,
    lossRate: fc.constant(0),
    slowRate: fc.constant(0.1),
    maxFastLatencyMs: fc.constant(5),
    maxSlowLatencyMs: fc.constant(30),
    steps: fc.array(fc.record({ event, pauseMs }), { maxLength: 60, size: "max" }),
    store: fc.constant(store),
    options: fc.constant({ attemptMs: 2, pauseMs: 0 }),
    hasSchema: fc.constant(false),
    hasUndefinedFields: fc.boolean(),
    areValuesUnique: fc.constant(true),
    errorRate: fc.constant(0),
    lostStates: fc.constant("clamped"),
  });
}

/**
 * Draws a scenario in which one node writes and another syncs after each write. The reader often restarts in
 * between. seq-kv still holds the reader's earlier writes, so a barrier has no effect if it repeats one of
 * them.
 */
export function drawBarrierScenario(): fc.Arbitrary<KvScenario> {
  function createCall(nodeId: string, method: Request["method"], value: Json = null): Request {
    const limits = { deadlineMs: undefined, abortAfterMs: undefined };
    return { kind: "call", nodeId, method, key: "key", value, from: undefined, mayResend: false, ...limits };
  }

  function listSteps(restartsByEpisode: readonly boolean[]): KvScenario["steps"] {
    const events: (Request | Fault)[] = [];
    for (const [index, restarts] of restartsByEpisode.entries()) {
      events.push(createCall("n1", "write", index));
      if (restarts) events.push({ kind: "restart", nodeId: "n0" });
      events.push(createCall("n0", "sync"), createCall("n0", "read"));
    }
    // Each call ends within the pause.
    return events.map((event) => ({ event, pauseMs: 20 }));
  }

  return fc.record({
    nodeIds: fc.constant(listNodeIds(2)),
    seed: anySeed,
    lossRate: fc.constant(0),
    slowRate: fc.constant(0),
    maxFastLatencyMs: fc.constant(5),
    maxSlowLatencyMs: fc.constant(0),
    steps: fc.array(fc.constantFrom(true, true, false), { maxLength: 20, size: "max" }).map(listSteps),
    store: fc.constant("seq-kv"),
    options: fc.constant({}),
    hasSchema: fc.constant(false),
    hasUndefinedFields: fc.boolean(),
    areValuesUnique: fc.constant(true),
    errorRate: fc.constant(0),
    lostStates: fc.constantFrom("wrapping", "clamped"),
  });
}

function drawEvent(
  store: StoreName,
  nodeIds: readonly string[],
  keys: readonly Json[],
  values: readonly Json[],
): fc.Arbitrary<Request | Fault> {
  const nodeId = fc.constantFrom(...nodeIds);
  const request = fc.record({
    kind: fc.constant("call"),
    nodeId,
    method: fc.constantFrom(...METHODS[store]),
    // Most calls contend for the first key.
    key: fc.oneof(fc.constantFrom(...keys.slice(0, 1)), fc.constantFrom(...keys)),
    value: fc.constantFrom(...values),
    from: drawSeldom(fc.constantFrom(...values), 4),
    mayResend: fc.constantFrom(true, true, false),
    deadlineMs: drawSeldom(fc.constantFrom(0, 20, 700, 8_000), 6),
    abortAfterMs: drawSeldom(fc.constantFrom(0, 3, 100), 15),
  });
  const links = fc.subarray(
    nodeIds.flatMap((id) => [`${id}->${store}`, `${store}->${id}`]),
    { maxLength: 2 },
  );
  return fc.oneof(
    { weight: 40, arbitrary: request },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant("cut"), links }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant("restart"), nodeId }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant("calm") }) },
  );
}

/** Draws a value once in `oneIn` times, and otherwise undefined. */
function drawSeldom<Value>(arbitrary: fc.Arbitrary<Value>, oneIn: number): fc.Arbitrary<Value | undefined> {
  return fc.oneof({ weight: oneIn - 1, arbitrary: fc.constant(undefined) }, arbitrary);
}
