/**
 * Scenarios in which a replicated log sends compacted backlogs, for the packages' model tests. A real backlog
 * takes over 5,000 entries, which is too many for a model, so these scenarios run with tiny messages.
 */
import * as fc from "fast-check";
import { drawCut, drawScenario, type Fault, listNodeIds, type Scenario } from "./scenarios.ts";

export type BacklogEvent =
  | { readonly kind: "compact"; readonly nodeId: string }
  /** Restarts the next node that sends an incomplete part of a backlog. */
  | { readonly kind: "restart in a backlog" };

export interface BacklogScenario<Write> extends Scenario<Write | BacklogEvent> {
  readonly entriesPerMessage: number;
}

/** Few enough that writes supersede each other, but enough that a compacted log fills several messages. */
export const KEYS: readonly number[] = [0, 1, 2, 3, 4, 5];

const CHUNK_WAIT_MS = 3_000;

export function drawBacklogScenario<Write>(
  drawWrite: (nodeId: fc.Arbitrary<string>, key: fc.Arbitrary<number>) => fc.Arbitrary<Write>,
): fc.Arbitrary<BacklogScenario<Write>> {
  const shapes = fc.record({
    nodeIds: fc.constantFrom(2, 3, 3, 4).map(listNodeIds),
    entriesPerMessage: fc.constantFrom(1, 1, 2, 3),
  });
  return shapes.chain(({ nodeIds, entriesPerMessage }) => {
    const nodeId = fc.constantFrom(...nodeIds);
    const event: fc.Arbitrary<Write | BacklogEvent | Fault> = fc.oneof(
      { weight: 24, arbitrary: drawWrite(nodeId, fc.constantFrom(...KEYS)) },
      { weight: 3, arbitrary: fc.record({ kind: fc.constant("compact"), nodeId }) },
      { weight: 3, arbitrary: drawCut(nodeIds) },
      { weight: 2, arbitrary: fc.record({ kind: fc.constant("restart"), nodeId }) },
      { weight: 2, arbitrary: fc.record({ kind: fc.constant("restart in a backlog") }) },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant("calm") }) },
    );
    const scenario = drawScenario<Write | BacklogEvent>({
      nodeIds,
      event,
      maxSteps: 80,
      pauseMs: fc.constantFrom(1, 1, 10, 30, 100, 300, 1_500),
      maxSlowLatencyMs: fc.constant(600),
    });
    return scenario.map((drawn) => ({ ...drawn, entriesPerMessage }));
  });
}

/** The part of `BatchBudget` that we replace. It is in `protocol`, which depends on this package. */
interface Budget {
  tryAdd(value: never): boolean;
}

/** Limits every batch to `maxValues` while `run` runs, as if the values were megabytes long. */
export async function withBatchLimit(
  { prototype }: { readonly prototype: Budget },
  maxValues: number,
  run: () => Promise<void>,
): Promise<void> {
  const original = prototype.tryAdd;
  const counts = new WeakMap<Budget, number>();
  prototype.tryAdd = function (this: Budget): boolean {
    const count = (counts.get(this) ?? 0) + 1;
    counts.set(this, count);
    return count <= maxValues;
  };
  try {
    await run();
  } finally {
    prototype.tryAdd = original;
  }
}

/** The part of `World` from `protocol/testing` that we use. */
interface World {
  readonly sent: readonly { readonly src: string; readonly body: object }[];
  advanceUntil(isDone: () => boolean, limitMs: number): Promise<unknown>;
}

/** Lets time pass until a node sends a truncated delta, and returns its ID. Gives up after a few seconds. */
export async function findChunkSender(world: World): Promise<string | undefined> {
  const start = world.sent.length;
  const findSender = () => world.sent.slice(start).find(({ body }) => "upTo" in body)?.src;
  await world.advanceUntil(() => findSender() !== undefined, CHUNK_WAIT_MS);
  return findSender();
}
