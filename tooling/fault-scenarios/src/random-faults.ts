/**
 * Tests a property of a cluster after a random history of partitions, restarts and writes.
 *
 * A freshly started cluster easily meets a time bound. The hard cases are the states left by earlier faults.
 * For example, a node may still follow a former hub, or be wrong about which values a peer has.
 *
 * Set `FAULT_RUNS=10000` to test more histories, or `FC_SEED` to test different ones.
 */
import * as fc from "fast-check";
import { anySeed } from "./scenarios.ts";

const DEFAULT_RUNS = 100;
const MAX_STEPS = 10;
const MAX_PAUSE_MS = 4_000;

/** A subset of `Cluster` from `protocol/testing`, redeclared because `protocol` depends on this package. */
interface Cluster {
  node(id: string): { restart(): Promise<unknown> };
  advance(ms: number): Promise<void>;
}

interface ClusterOptions {
  readonly nodes: readonly string[];
  readonly seed: number;
  readonly loses: (message: { readonly src: string; readonly dest: string }) => boolean;
}

/**
 * Settings for testing how a restarted node catches up. The backlog needs several messages, and the time
 * limit assumes 10 ms of latency.
 */
export const BACKLOG = {
  entryCount: 15_000,
  /** Allows one second, plus one round trip per 5,000 entries. */
  catchUpMs: 1_000 + 3 * 20,
  runs: 4,
} as const;

export interface Subject<C extends Cluster> {
  readonly nodeCounts: readonly number[];
  start(options: ClusterOptions): Promise<C>;
  /** Makes a client's write. `value` is unique, and counts from 1. */
  write(cluster: C, nodeId: string, value: number): Promise<unknown>;
}

/** A cluster at the end of its history. The last partition, if any, is still there. */
export interface Aftermath<C extends Cluster> {
  readonly cluster: C;
  /** A random node. */
  readonly nodeId: string;
  /** The nodes that `nodeId` can reach, including itself. */
  readonly side: readonly string[];
  /** The values of the history's writes. A crash may have lost some. */
  readonly values: readonly number[];
  heal(): void;
}

type Event =
  | { readonly kind: "cut"; readonly nodeIds: readonly string[] }
  | { readonly kind: "restart" | "write"; readonly nodeId: string };

interface History {
  readonly nodeIds: readonly string[];
  readonly seed: number;
  /** Each `cut` event replaces the previous partition. A cut with no nodes heals the network. */
  readonly steps: readonly { readonly event: Event; readonly pauseMs: number }[];
  readonly nodeId: string;
}

/** @param defaultRuns - the number of histories. Lower it for a slow check. */
export async function checkAfterRandomFaults<C extends Cluster>(
  subject: Subject<C>,
  check: (aftermath: Aftermath<C>) => Promise<void>,
  defaultRuns = DEFAULT_RUNS,
): Promise<void> {
  const histories = fc.constantFrom(...subject.nodeCounts).chain(drawHistory);
  const property = fc.property(histories, async (history) => check(await play(subject, history)));
  await fc.assert(property, { numRuns: Number(process.env.FAULT_RUNS ?? defaultRuns) });
}

function drawHistory(nodeCount: number): fc.Arbitrary<History> {
  const nodeIds = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  const nodeId = fc.constantFrom(...nodeIds);
  const event = fc.oneof(
    fc.record({ kind: fc.constant("cut"), nodeIds: fc.subarray(nodeIds) }),
    fc.record({ kind: fc.constantFrom("restart", "write", "write"), nodeId }),
  );
  // Mix short and long pauses. A short pause makes the next event race with messages in flight. A long pause
  // makes it race with timeouts.
  const pauseMs = fc.oneof(fc.nat(MAX_PAUSE_MS / 10), fc.nat(MAX_PAUSE_MS));
  const steps = fc.array(fc.record({ event, pauseMs }), { maxLength: MAX_STEPS });
  return fc.record({ nodeIds: fc.constant(nodeIds), seed: anySeed, steps, nodeId });
}

async function play<C extends Cluster>(subject: Subject<C>, history: History): Promise<Aftermath<C>> {
  const { nodeIds, seed, steps, nodeId } = history;
  let cutOff: readonly string[] = [];

  function isCut(a: string, b: string): boolean {
    const isBetweenNodes = nodeIds.includes(a) && nodeIds.includes(b);
    return isBetweenNodes && cutOff.includes(a) !== cutOff.includes(b);
  }

  const cluster = await subject.start({ nodes: nodeIds, seed, loses: ({ src, dest }) => isCut(src, dest) });
  const values: number[] = [];
  for (const { event, pauseMs } of steps) {
    if (event.kind === "cut") {
      cutOff = event.nodeIds;
    } else if (event.kind === "restart") {
      await cluster.node(event.nodeId).restart();
    } else {
      values.push(values.length + 1);
      await subject.write(cluster, event.nodeId, values.length);
    }
    await cluster.advance(pauseMs);
  }
  return {
    cluster,
    nodeId,
    side: nodeIds.filter((id) => !isCut(id, nodeId)),
    values,
    heal() {
      cutOff = [];
    },
  };
}
