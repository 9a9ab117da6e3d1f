/**
 * Decides which idle thread gets an operation, like `jepsen.generator.context` (MAELSTROM.md section 8).
 *
 * A cursor cycles through the client threads and the nemesis. Each invocation, by any thread, advances it one
 * slot. On the nemesis's slot, the search for a client wraps to thread 0, which therefore gets two turns in a
 * row. With three clients, the order is 0 1 2 0 0 1 2 0 0 …
 */
import type { TraceEvent } from "@gossip-glomers/trace";
import type { Context, Thread } from "./generator.ts";

export interface TurnOptions {
  /** If true, ignore the cursor and pick the least recently used thread. */
  readonly isEven?: boolean;
  /**
   * The original run's `listNemesisTurns`, if this is a rerun with different faults. The cursor then follows
   * the original nemesis operations and ignores the new ones. Otherwise client operations would go to
   * different nodes, and the rerun could pass by luck.
   */
  readonly nemesisTurns?: readonly number[] | undefined;
}

/** Returns the first idle thread at or after the cursor. The search wraps around. */
export function findNextThread({ free, cursor, processes }: Context): Thread | undefined {
  if (cursor === null) return free[0];
  const slotCount = processes.size;
  let nearest: Thread | undefined;
  let nearestDistance = slotCount;
  for (const thread of free) {
    const slot = thread === "nemesis" ? slotCount - 1 : thread;
    const distance = (slot - cursor + slotCount) % slotCount;
    if (distance >= nearestDistance) continue;
    nearest = thread;
    nearestDistance = distance;
  }
  return nearest;
}

/** Returns, for each operation of the nemesis, how many operations the clients had invoked before it. */
export function listNemesisTurns(events: Iterable<TraceEvent>): readonly number[] {
  const turns: number[] = [];
  let clientTurns = 0;
  let isNemesisBusy = false;
  for (const event of events) {
    if (event.kind !== "op") continue;
    if (event.op.process === "nemesis") {
      // The invocations and the completions of the nemesis both have the type `info`, but they alternate.
      if (!isNemesisBusy) turns.push(clientTurns);
      isNemesisBusy = !isNemesisBusy;
    } else if (event.op.type === "invoke") clientTurns += 1;
  }
  return turns;
}

export class Cursor {
  readonly #slotCount: number;
  readonly #baseline: TurnOptions["nemesisTurns"];
  #clientTurns = 0;
  #nemesisTurns = 0;

  constructor(slotCount: number, baseline: TurnOptions["nemesisTurns"]) {
    this.#slotCount = slotCount;
    this.#baseline = baseline;
    this.#followBaseline();
  }

  get slot(): number {
    return (this.#clientTurns + this.#nemesisTurns) % this.#slotCount;
  }

  /** Counts an invocation by `thread`. */
  advance(thread: Thread): void {
    if (thread !== "nemesis") this.#clientTurns += 1;
    else if (this.#baseline === undefined) this.#nemesisTurns += 1;
    this.#followBaseline();
  }

  #followBaseline(): void {
    while (this.#baseline?.[this.#nemesisTurns] === this.#clientTurns) this.#nemesisTurns += 1;
  }
}
