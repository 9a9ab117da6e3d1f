/** Draws the scenarios of `model.test.ts`: options, a faulty network, and a sequence of events. */

import {
  anyJson,
  drawCut,
  drawScenario,
  type Fault,
  listNodeIds,
  type Scenario,
} from "@gossip-glomers/fault-scenarios";
import type { Json, TxnRwRegisterRequest } from "@gossip-glomers/protocol";
import * as fc from "fast-check";

export type Txn = TxnRwRegisterRequest["txn"];

type Event =
  | { readonly kind: "txn"; readonly nodeId: string; readonly txn: Txn }
  | { readonly kind: "set clock"; readonly nodeId: string; readonly offsetMs: number };

export interface TxnScenario extends Scenario<Event> {
  readonly interval: number;
  readonly keys: readonly Json[];
}

const shapes = fc.record({
  nodeIds: fc.constantFrom(1, 2, 3, 3, 4, 5).map(listNodeIds),
  interval: fc.constantFrom(30, 100, 250, 500),
  keys: fc.array(anyJson, { minLength: 1, maxLength: 4 }),
  hasSkew: fc.boolean(),
});

export const scenarios: fc.Arbitrary<TxnScenario> = shapes.chain(({ nodeIds, interval, keys, hasSkew }) => {
  const scenario = drawScenario<Event>({
    nodeIds,
    event: drawEvent(nodeIds, keys, hasSkew),
    maxSteps: 50,
    pauseMs: fc.constantFrom(1, 1, 10, 30, 100, 300, 1_500),
    maxSlowLatencyMs: fc.constantFrom(20, 500),
  });
  return scenario.map((drawn) => ({ ...drawn, interval, keys }));
});

function drawEvent(
  nodeIds: readonly string[],
  keys: readonly Json[],
  hasSkew: boolean,
): fc.Arbitrary<Event | Fault> {
  const nodeId = fc.constantFrom(...nodeIds);
  const key = fc.constantFrom(...keys);
  const read = fc.tuple(fc.constant("r"), key, fc.constant(null));
  const write = fc.tuple(fc.constant("w"), key, anyJson);
  const txn = fc.array(fc.oneof(read, write), { maxLength: 5 });
  const offsetMs = fc.integer({ min: -60_000, max: 60_000 });
  return fc.oneof(
    { weight: 24, arbitrary: fc.record({ kind: fc.constant("txn"), nodeId, txn }) },
    { weight: 3, arbitrary: drawCut(nodeIds) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant("restart"), nodeId }) },
    { weight: hasSkew ? 3 : 0, arbitrary: fc.record({ kind: fc.constant("set clock"), nodeId, offsetMs }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant("calm") }) },
  );
}
