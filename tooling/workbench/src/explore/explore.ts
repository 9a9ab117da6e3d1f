/**
 * All orders of a small run. It begins with the schedule in which every message arrives in its turn. Each state that a run is the first
 * to reach has other choices, and each of these is one more run from the beginning. Those that differ least from the first come
 * first, so that a failure needs as little as possible.
 *
 * A run ends as soon as it reaches a state that another has been in: whatever can follow is tried there.
 */
import { runOfEvents } from "@gossip-glomers/checkers";
import type { Ending, TestOptions } from "@gossip-glomers/engine";
import type { Nanoseconds } from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator";
import { type Case, type ResolvedSubject, type RunResult, type RunSetup, runCase } from "../run/run-case.ts";
import { scripted, scriptIn } from "../shrink/changes.ts";
import { accidentsIn, scriptOf } from "../shrink/script-of-run.ts";
import { causeOf } from "../sweep/cause.ts";
import { type Bounds, Schedule, States } from "./schedule.ts";

/** What is run again and again; its script says what clients do. */
export interface Scene extends Case {
  readonly subject: ResolvedSubject;
  /** The command that explores it. */
  readonly again: string;
}

export interface Amount {
  readonly states: number;
  readonly runs: number;
}

export interface Explored extends Amount {
  /** Every order within the bounds has been tried that differs from the first in at most so many places. */
  readonly detours: number;
  /** Null if none failed. */
  readonly failure: RunResult | null;
}

/** Stops at the first failure. */
export async function explore(
  scene: Scene,
  { steps, losses }: Omit<Bounds, "horizon">,
  isOver: (amount: Amount) => boolean,
): Promise<Explored> {
  const times = scriptIn(scene.options).operations.map(({ at }) => at);
  const bounds = { steps, losses, horizon: Math.max(0, ...times) + seconds(2) };
  const states = new States();
  const waiting: (readonly number[])[] = [[]];
  let runs = 0;
  // It grows while it is gone through.
  for (const choices of waiting) {
    const detours = choices.filter((choice) => choice > 0).length - 1;
    if (runs > 0 && isOver({ states: states.count, runs }))
      return { states: states.count, runs, detours, failure: null };
    const schedule = new Schedule(choices, bounds, states);
    const ran = await runBy(schedule, scene);
    runs += 1;
    const failure = schedule.isRepetition ? null : await failureOf(ran, choices, scene, bounds);
    if (failure !== null) return { states: states.count, runs, detours, failure };
    for (const { step, choices: count } of schedule.branches) {
      const usual = Array.from({ length: step - choices.length }, () => 0);
      for (let other = 1; other < count; other += 1) waiting.push([...choices, ...usual, other]);
    }
  }
  return { states: states.count, runs, detours: Number.POSITIVE_INFINITY, failure: null };
}

async function runBy(schedule: Schedule, scene: Scene): Promise<RunResult> {
  const ready = async (): Promise<void> => schedule.begin();
  // Without a signal: a run that ends halfway never stops listening to it, and one for all would keep them all in memory.
  const { subject, again } = scene;
  return runCase(scene, { subject, again, trace: schedule, scheduler: schedule, ready });
}

/**
 * By Maelstrom's rules, a node that lacks a value in the end fails a run only if it is read last. The last to be read is the last that was
 * asked anything before, so each node is asked in turn.
 */
async function failureOf(
  ran: RunResult,
  choices: readonly number[],
  scene: Scene,
  bounds: Bounds,
): Promise<RunResult | null> {
  // Whoever holds up messages must not wonder that no operation succeeds.
  const hasFailed = ({ ending }: RunResult): boolean => causeOf(ending, choices.length > 0) !== null;
  if (hasFailed(ran)) return ran;
  if (!lacksValues(ran.ending)) return null;
  for (const thread of scene.options.nodes.keys()) {
    const schedule = new Schedule(choices, bounds, new States());
    const other = await runBy(schedule, {
      ...scene,
      options: withLastRead(scene.options, thread, bounds.horizon),
    });
    if (hasFailed(other)) return other;
  }
  return null;
}

function lacksValues(ending: Ending): boolean {
  return ending.kind === "judged" && ending.judged.findings.some(({ kind }) => kind === "stale-element");
}

function withLastRead(options: TestOptions, thread: number, at: Nanoseconds): TestOptions {
  const { faults, operations } = scriptIn(options);
  const read = { at, thread, f: "read", value: null };
  return {
    ...options,
    script: { faults, operations: [...operations, read] },
  };
}

/**
 * An order that fails, told as a script: `glomers test` repeats it, and it can be made smaller line by line. Null if it does not fail that way: a script cannot tell two messages apart that a node sends another one at the same moment.
 */
export async function asTest(found: RunResult, setup: RunSetup): Promise<RunResult | null> {
  const { options, seed, ending } = found;
  const run = runOfEvents(ending.events);
  const { operations } = scriptOf(run, options);
  const faults = accidentsIn(run, options.latencyMs);
  const ran = await runCase({ options: scripted(options, { faults, operations }), seed }, setup);
  return causeOf(ran.ending) === null ? null : ran;
}
