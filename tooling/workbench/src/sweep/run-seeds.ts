/** Runs the seeds of a sweep, with as many at a time as suits the kind of subject. */
import { availableParallelism } from "node:os";
import { buildTestCommand } from "@gossip-glomers/engine";
import { getCliName } from "../cli/cli-name.ts";
import { forEachConcurrently, mapConcurrentlyInOrder } from "../run/concurrency-limit.ts";
import { type CompletedRun, runCase, type SharedRunConfig, type TestCase } from "../run/run-case.ts";
import { screenGuests } from "../run/run-guests.ts";
import type { PassedRun } from "./results.ts";

/** Processes in real time are mostly idle. */
const PROCESS_RUNS_PER_PROCESSOR = 6;

export interface SeedsConfig extends SharedRunConfig {
  readonly signal: AbortSignal;
  /** The number of concurrent runs, or null for the default. */
  readonly jobs: number | null;
  drawCase(seed: number): TestCase;
  shouldStop(): boolean;
}

export type SeedResult = CompletedRun | (PassedRun & { readonly again: string });

/** In virtual time, the results arrive in the order of the seeds, however many runs there are at a time. */
export async function runSeeds(
  seeds: readonly number[],
  { jobs, drawCase, shouldStop, ...setup }: SeedsConfig,
  onResult: (result: SeedResult) => void,
): Promise<void> {
  const { subject } = setup;
  if (subject.kind !== "guest") {
    // A server runs in this thread and never waits, so running several gains nothing.
    const concurrency =
      subject.kind === "module" ? 1 : (jobs ?? PROCESS_RUNS_PER_PROCESSOR * availableParallelism());
    await forEachConcurrently(seeds, concurrency, shouldStop, async (seed) =>
      onResult(await runCase(drawCase(seed), setup)),
    );
    return;
  }

  const screen = async (seed: number, cancellation: AbortSignal): Promise<SeedResult> => {
    const { options } = drawCase(seed);
    const again = buildTestCommand(options, seed, getCliName());
    const signal = AbortSignal.any([setup.signal, cancellation]);
    return { ...(await screenGuests(subject.pool, { ...setup, options, seed, again, signal })), again };
  };
  await mapConcurrentlyInOrder(seeds, jobs ?? availableParallelism(), shouldStop, screen, onResult);
}
