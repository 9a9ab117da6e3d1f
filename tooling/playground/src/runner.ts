/**
 * The page's side of the worker. Only the latest order matters: while somebody drags a cut, those between are never run. A worker that
 * was given up, or does not come back, is ended, and the next one is ready by then.
 */
import { loadTools, whenRead } from "./texts.ts";
import type { Work } from "./work.ts";
import type { Reply } from "./worker/main.ts";
import type { Note, Order, Outcome } from "./worker/outcome.ts";
import type { StoredOrder } from "./worker/stored.ts";

/** A machine may have other things to do. An official run takes some seconds on an idle one. */
const PATIENCE_MS = { trial: 25_000, exam: 180_000 };

/** Whatever runs nodes for the page. */
export interface Runs {
  /** @returns why the code is none, if it is not */
  prepare(work: Work): Promise<Order | Note>;
  /** @returns null if another order took its place before its turn came */
  run(order: Order): Promise<Outcome | null>;
  /** Gives up what runs and what waits. */
  cancel(): void;
}

interface Waiting {
  readonly order: Order | StoredOrder;
  readonly settle: (outcome: Outcome | null) => void;
}

export class Runner implements Runs {
  readonly #start: () => Worker;
  #worker: Worker | null = null;
  /** The next one, already starting. */
  #spare: Worker | null = null;
  #running: (Waiting & { readonly id: number; readonly timer: number }) | null = null;
  #next: Waiting | null = null;
  #last = 0;

  constructor(start: () => Worker) {
    this.#start = start;
  }

  /** Starts a worker before there is anything to do for it. */
  warm(): void {
    this.#spare ??= this.#start();
  }

  async prepare(work: Work): Promise<Order | Note> {
    return (await loadTools()).orderOf(work);
  }

  async run(order: Order | StoredOrder): Promise<Outcome | null> {
    await whenRead;
    return new Promise((settle) => {
      this.#next?.settle(null);
      this.#next = { order, settle };
      this.#advance();
    });
  }

  cancel(): void {
    this.#next?.settle(null);
    this.#next = null;
    if (this.#running !== null) this.#replace(null);
  }

  #advance(): void {
    if (this.#running !== null || this.#next === null) return;
    const { order, settle } = this.#next;
    this.#next = null;
    const id = ++this.#last;
    const patience = "files" in order || order.isExam ? PATIENCE_MS.exam : PATIENCE_MS.trial;
    const timer = window.setTimeout(() => this.#replace(tooLong(patience)), patience);
    this.#running = { id, order, settle, timer };
    this.#worker ??= this.#takeSpare();
    this.#worker.postMessage({ id, ...order });
  }

  #takeSpare(): Worker {
    const worker = this.#spare ?? this.#start();
    this.#spare = null;
    worker.onmessage = ({ data: { id, outcome } }: MessageEvent<Reply>) => {
      if (id !== this.#running?.id) return;
      // Whatever was stopped may go on in there.
      if ("headline" in outcome) this.#replace(outcome);
      else this.#finish(outcome);
    };
    return worker;
  }

  #replace(outcome: Outcome | null): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#finish(outcome);
  }

  #finish(outcome: Outcome | null): void {
    const running = this.#running;
    this.#running = null;
    if (running === null) return;
    clearTimeout(running.timer);
    running.settle(outcome);
    this.warm();
    this.#advance();
  }
}

const tooLong = (patience: number): Outcome => ({
  headline: "The run took too long.",
  because: `There was no answer within ${patience / 1000} seconds, so the run was ended.`,
  line: null,
});
