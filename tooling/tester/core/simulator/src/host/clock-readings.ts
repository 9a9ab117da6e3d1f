/**
 * Advances the clock slightly on each reading. Virtual time stands still while a node runs, so a loop that
 * waits for the clock would otherwise never end. Repeated readings therefore run ahead of the run's clock.
 *
 * All nodes of a run share one instance, so that a message never arrives before the time that its sender read.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { Clock } from "../clock/clock.ts";

/** A real `clock_gettime` call takes about this long. */
const CLOCK_READING_NS = 41;

export class ClockReadings {
  readonly #clock: Pick<Clock, "now">;
  #latest: Nanoseconds = 0;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  /** Returns a whole number that is later than every earlier reading. */
  read(): Nanoseconds {
    this.#latest = Math.max(Math.ceil(this.#clock.now()), this.#latest + CLOCK_READING_NS);
    return this.#latest;
  }

  /** Returns the nodes' time without advancing it. A timer's delay starts here. */
  peek(): Nanoseconds {
    return Math.max(this.#clock.now(), this.#latest);
  }

  /** Records a reading that a program in virtual time computed itself. */
  note(reading: Nanoseconds): void {
    this.#latest = Math.max(this.#latest, reading);
  }
}
