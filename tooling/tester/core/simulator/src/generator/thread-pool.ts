import type { Nanoseconds, Process } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import type { Context, Thread } from "./generator.ts";
import { Cursor, type TurnOptions } from "./turns.ts";

/** Tracks which threads are free and which process each one runs, to build a generator's `Context`. */
export class ThreadPool {
  #threads: readonly Thread[];
  readonly #finalConcurrency: number;
  readonly #processes: Map<Thread, Process>;
  #cursor: Cursor | null;
  /**
   * The free threads, least recently used first. Never mutate this array, because `threads.ts` memoizes by
   * array identity.
   */
  #free: readonly Thread[];

  /**
   * Creates the nemesis thread and client threads 0 … `concurrency` − 1. Thread i starts as process i.
   *
   * @param finalConcurrency - the number of client threads after `addFinalThreads`. A process id modulo this
   * number is always its thread.
   */
  constructor(
    concurrency: number,
    { isEven = false, nemesisTurns }: TurnOptions = {},
    finalConcurrency: number = concurrency,
  ) {
    const clients = Array.from({ length: concurrency }, (_, thread) => thread);
    this.#finalConcurrency = finalConcurrency;
    this.#threads = [...clients, "nemesis"];
    this.#processes = new Map(this.#threads.map((thread) => [thread, thread]));
    this.#free = this.#threads;
    this.#cursor = isEven ? null : new Cursor(this.#threads.length, nemesisTurns);
  }

  /** Call this only while all threads are free. */
  addFinalThreads(): void {
    if (this.#threads.length > this.#finalConcurrency) return;
    const clients = Array.from({ length: this.#finalConcurrency }, (_, thread) => thread);
    for (const thread of clients) this.#processes.set(thread, this.#processes.get(thread) ?? thread);
    this.#threads = [...clients, "nemesis"];
    this.#free = this.#threads;
    this.#cursor &&= new Cursor(this.#threads.length, undefined);
  }

  context(time: Nanoseconds, random: Random): Context {
    const cursor = this.#cursor?.slot ?? null;
    return { time, random, threads: this.#threads, free: this.#free, cursor, processes: this.#processes };
  }

  markBusy(thread: Thread): void {
    this.#free = this.#free.filter((other) => other !== thread);
    this.#cursor?.advance(thread);
  }

  markFree(thread: Thread): void {
    this.#free = [...this.#free, thread];
  }

  /**
   * Gives the thread a new process. After an indeterminate operation, which may take effect at any later
   * time, the old process must not invoke another (MAELSTROM.md 7.4).
   */
  retireProcess(thread: Thread): void {
    const process = this.#processes.get(thread);
    if (typeof process === "number") this.#processes.set(thread, process + this.#finalConcurrency);
  }
}
