/** Draws the scenarios of `model.test.ts`: options, a faulty network, and a sequence of events. */

import type { Json } from "@gossip-glomers/protocol";
import {
  anyJson,
  drawCut,
  drawLastCopyScenario,
  drawScenario,
  type Fault,
  listNodeIds,
  type Scenario,
} from "@gossip-glomers/scenarios";
import fc from "fast-check";
import type { KafkaOptions } from "../src/options.ts";

export type Request =
  | { readonly kind: "send"; readonly nodeId: string; readonly key: string; readonly msg: Json }
  | {
      readonly kind: "poll";
      readonly nodeId: string;
      readonly keys: readonly string[];
      /** With "next", the poll continues after the last page from this node, as a consumer does. */
      readonly from: number | "next";
    }
  /** Commits the step's index minus `lag`, so that most commits raise an offset, and some do not. */
  | {
      readonly kind: "commit";
      readonly nodeId: string;
      readonly keys: readonly string[];
      readonly lag: number;
    }
  | { readonly kind: "list"; readonly nodeId: string; readonly keys: readonly string[] };

export interface KafkaScenario extends Scenario<Request> {
  readonly options: KafkaOptions;
  readonly keys: readonly string[];
}

/** Selects the kinds of event in a scenario. With fewer kinds, each is tested more often. */
interface Mix {
  readonly requests: "logs" | "offsets" | "both";
  readonly hasRestarts: boolean;
  /**
   * Whether every partition drops all messages to one fixed node. The deaf node still sends promises, so the
   * watermark eventually passes messages that it never received. `acks` includes the deaf node, so polls must
   * hide those messages.
   */
  readonly hasDeafNode: boolean;
}

const anyKey = fc.oneof(fc.constantFrom("", "__proto__", "constructor", "0"), fc.string());

export function drawKafkaScenario(strategy: KafkaOptions["strategy"]): fc.Arbitrary<KafkaScenario> {
  const shapes = fc.record({
    nodeIds: fc.constantFrom(1, 2, 3, 3, 3, 3, 4, 4).map(listNodeIds),
    keys: fc.uniqueArray(anyKey, { minLength: 1, maxLength: 2 }),
    mix: fc.record({
      requests: fc.constantFrom("logs", "offsets", "both"),
      hasRestarts: fc.boolean(),
      hasDeafNode: fc.constantFrom(false, false, true),
    }),
  });
  return shapes.chain(({ nodeIds, keys, mix }) => {
    const peerCount = nodeIds.length - 1;
    const anyOptions = fc.record({
      strategy: fc.constant(strategy),
      batchInterval: fc.constantFrom(25, 60, 150, 400),
      acks: mix.hasDeafNode
        ? fc.constant(peerCount)
        : fc.oneof(fc.nat(peerCount), fc.constantFrom(0, 0, peerCount)),
      eager: fc.boolean(),
      pollLimit: fc.constantFrom(1, 3, 1_000, 1_000),
    });
    const scenario = drawScenario<Request>({
      nodeIds,
      event: drawEvent(nodeIds, keys, mix),
      maxSteps: 100,
      pauseMs: fc.constantFrom(1, 1, 5, 10, 20, 20, 50, 100, 500),
      maxSlowLatencyMs: fc.constant(600),
    });
    return fc.tuple(scenario, anyOptions).map(([drawn, options]) => ({ ...drawn, options, keys }));
  });
}

/** Draws scenarios in which as many nodes restart as `acks` allows, so that one copy of a send survives. */
export function drawKafkaLastCopyScenario(eager: boolean): fc.Arbitrary<KafkaScenario> {
  const key = "k";
  const drawWrite = (nodeId: string): fc.Arbitrary<Request> =>
    fc.oneof(
      { weight: 4, arbitrary: fc.constant({ kind: "send", nodeId, key, msg: null }) },
      fc.constant({ kind: "commit", nodeId, keys: [key], lag: 0 }),
    );
  const shapes = fc.constantFrom(
    { nodeCount: 2, acks: 1 },
    { nodeCount: 3, acks: 1 },
    { nodeCount: 4, acks: 1 },
    { nodeCount: 5, acks: 1 },
    { nodeCount: 4, acks: 2 },
    { nodeCount: 4, acks: 3 },
    { nodeCount: 6, acks: 4 },
  );
  return shapes.chain(({ nodeCount, acks }) => {
    const options = { strategy: "gossip", batchInterval: 150, acks, eager, pollLimit: 1_000 } as const;
    const scenario = drawLastCopyScenario({ nodeIds: listNodeIds(nodeCount), victimCount: acks, drawWrite });
    return scenario.map((drawn) => ({ ...drawn, options, keys: [key] }));
  });
}

function drawEvent(
  nodeIds: readonly string[],
  allKeys: readonly string[],
  mix: Mix,
): fc.Arbitrary<Request | Fault> {
  const nodeId = fc.constantFrom(...nodeIds);
  const key = fc.constantFrom(...allKeys);
  const keys = fc.subarray([...allKeys], { minLength: 1 });
  const from = fc.oneof({ weight: 3, arbitrary: fc.constant("next") }, fc.constant(0), fc.nat(30));
  const deafeningCut: Fault = { kind: "cut", links: nodeIds.map((src) => `${src}->${nodeIds.at(-1)}`) };
  const logWeight = mix.requests === "offsets" ? 0 : 20;
  const offsetWeight = mix.requests === "logs" ? 0 : 12;
  return fc.oneof(
    { weight: logWeight, arbitrary: fc.record({ kind: fc.constant("send"), nodeId, key, msg: anyJson }) },
    { weight: logWeight, arbitrary: fc.record({ kind: fc.constant("poll"), nodeId, keys, from }) },
    {
      weight: offsetWeight,
      arbitrary: fc.record({ kind: fc.constant("commit"), nodeId, keys, lag: fc.nat(10) }),
    },
    { weight: offsetWeight / 2, arbitrary: fc.record({ kind: fc.constant("list"), nodeId, keys }) },
    { weight: 5, arbitrary: mix.hasDeafNode ? fc.constant(deafeningCut) : drawCut(nodeIds) },
    { weight: mix.hasRestarts ? 3 : 0, arbitrary: fc.record({ kind: fc.constant("restart"), nodeId }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant("calm") }) },
  );
}
