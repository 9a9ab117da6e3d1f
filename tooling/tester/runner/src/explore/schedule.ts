/**
 * Controls message delivery in one run, using a list of choices. A step occurs when all due events have
 * happened and messages are still held back. Each step consumes one choice. The choices are numbered in this
 * order:
 *
 *     deliver the oldest held message, or the second, …
 *     advance time to the next timer or operation, which overtakes all held messages
 *     drop the oldest held message, or the second, …
 *
 * Past the end of the list, the choice is always 0. Each list therefore defines a whole run, and `branches`
 * records the steps at which other runs can deviate from it.
 */

import type { Delays, Envelope, MessageScheduler } from "@gossip-glomers/simulator";
import {
  isClient,
  type Nanoseconds,
  printExactJson,
  type SendEvent,
  type TraceEvent,
  type TraceSink,
} from "@gossip-glomers/trace";
import type { StateSet } from "./state-set.ts";

export interface Bounds {
  /** The search depth, in steps. Beyond this depth, messages are delivered in order. */
  readonly steps: number;
  /** The maximum number of dropped messages. */
  readonly losses: number;
  /** After this time, timers no longer overtake messages, so that the nodes can converge before the check. */
  readonly horizon: Nanoseconds;
}

/** Thrown to end a run that has reached a visited state. */
class StateVisitedError extends Error {}

interface HeldMessage {
  readonly id: number;
  /** Source, destination and body. */
  readonly text: string;
  readonly release: (delays: Delays) => void;
}

type Move = "wait" | { readonly message: HeldMessage; readonly delays: Delays };

/** Delivery takes 1 ms, so that a script can distinguish the messages of different steps by their time. */
const DELIVER: Delays = [1];
const NO_DELAY: Delays = [0];
const DROP: Delays = [];

/** All clients share one history, because the real-time order of their operations affects the verdict. */
const CLIENTS = "clients";

export class Schedule implements MessageScheduler, TraceSink {
  /** The steps at which this run reached a new state, each with its number of choices. */
  readonly branches: { readonly step: number; readonly choices: number }[] = [];
  /** Whether the run was ended because it reached a visited state. */
  isPruned = false;
  readonly #choices: readonly number[];
  readonly #bounds: Bounds;
  readonly #states: StateSet;
  #isActive = false;
  #now = 0;
  #startedAt = 0;
  #step = 0;
  #losses = 0;
  #held: HeldMessage[] = [];
  /** The id of the message that was released and has not arrived yet. */
  #inFlightId: number | null = null;
  readonly #sent = new Map<number, SendEvent>();
  /** For each node, the id that `StateSet` gave to its history of inputs. */
  readonly #histories = new Map<string, number>();

  constructor(choices: readonly number[], bounds: Bounds, states: StateSet) {
    this.#choices = choices;
    this.#bounds = bounds;
    this.#states = states;
  }

  /** Starts holding messages back. Setup messages are sent before this call, and are delivered normally. */
  begin(): void {
    this.#isActive = true;
    this.#startedAt = this.#now;
  }

  /** Observes the trace to keep the time and the nodes' histories up to date. */
  write(event: TraceEvent): void {
    this.#now = event.at;
    if (event.kind === "send") {
      this.#sent.set(event.id, event);
      if (isClient(event.src)) this.#record(CLIENTS, serializeMessage(event));
    }
    // A released message is dropped if its destination is down or partitioned.
    if ((event.kind === "recv" || event.kind === "drop") && event.id === this.#inFlightId)
      this.#inFlightId = null;
    if (event.kind !== "recv") return;
    const message = this.#sent.get(event.id);
    if (message !== undefined)
      this.#record(isClient(message.dest) ? CLIENTS : message.dest, serializeMessage(message));
  }

  hold(message: Envelope, release: (delays: Delays) => void): void {
    if (this.#isActive) this.#held.push({ id: message.id, text: serializeMessage(message), release });
    else release(NO_DELAY);
  }

  beforeTimePasses(next: number): void {
    if (!this.#isActive) return;
    // Only one message is in flight at a time, so the next step waits until it has arrived.
    const hasDelivered = this.#inFlightId === null && this.#deliverNext(next);
    if (hasDelivered) return;
    // We do not know which node's timer fires next, so record the passing of time as an input to every node.
    for (const node of this.#histories.keys()) this.#record(node, "time");
  }

  /** Takes steps until a message is delivered, and returns true. Returns false if time must advance first. */
  #deliverNext(next: number): boolean {
    while (this.#held.length > 0) {
      const isAtBound = this.#step === this.#bounds.steps;
      const moves = isAtBound ? [] : this.#listMoves(next);
      this.#visitState(moves.length);
      if (isAtBound) return this.#releaseAll();
      const choice = this.#choices[this.#step++] ?? 0;
      const move = moves[choice];
      if (move === undefined) throw new RangeError(`Schedule: step ${this.#step} has no choice ${choice}`);
      if (move === "wait") return false;
      const { message, delays } = move;
      this.#held = this.#held.filter((other) => other !== message);
      message.release(delays);
      if (delays === DELIVER) {
        this.#inFlightId = message.id;
        return true;
      }
      this.#losses += 1;
    }
    return false;
  }

  #listMoves(next: number): readonly Move[] {
    const canLose = this.#losses < this.#bounds.losses;
    const canWait = next < this.#startedAt + this.#bounds.horizon;
    const moves: Move[] = this.#held.map((message) => ({ message, delays: DELIVER }));
    if (canWait) moves.push("wait");
    if (canLose) moves.push(...this.#held.map((message) => ({ message, delays: DROP })));
    return moves;
  }

  /** @throws {StateVisitedError} if another run has reached this state */
  #visitState(choices: number): void {
    // Do not prune while replaying the prefix that this run shares with its parent run.
    if (this.#step < this.#choices.length) return;
    const pending = this.#held.map(({ text }) => text);
    this.isPruned = !this.#states.add(this.#histories, pending);
    if (this.isPruned) throw new StateVisitedError();
    this.branches.push({ step: this.#step, choices });
  }

  #releaseAll(): true {
    this.#isActive = false;
    for (const { release } of this.#held.splice(0)) release(NO_DELAY);
    return true;
  }

  #record(node: string, event: string): void {
    this.#histories.set(node, this.#states.extendHistory(this.#histories.get(node) ?? 0, event));
  }
}

function serializeMessage({ src, dest, body }: Pick<Envelope, "src" | "dest" | "body">): string {
  return `${src} ${dest} ${printExactJson(body)}`;
}
