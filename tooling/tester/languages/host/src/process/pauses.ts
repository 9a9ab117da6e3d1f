/**
 * Plans and reports one process's thread pauses. Python's `preemption.py` and Rust's `pauses.rs` carry them
 * out.
 */
import type { Nanoseconds, Preemption } from "@gossip-glomers/trace";
import { PreemptionSchedule } from "../simulation/preemption-schedule.ts";
import type { SimulatedSystem } from "../simulation/simulated-process.ts";
import type { PlannedPause } from "./instrumentation.ts";

export class Pauses {
  readonly #system: SimulatedSystem;
  readonly #schedule: PreemptionSchedule;
  #isPausing = false;
  /** When the latest pause began. */
  #start: Nanoseconds = 0;

  constructor(system: SimulatedSystem, maxPauseMs: number) {
    this.#system = system;
    this.#schedule = new PreemptionSchedule(maxPauseMs, system.sharedRandom.split("preemption"));
  }

  /**
   * @param siteCount - a rough upper bound on the number of places where a thread can pause in one turn. The
   * schedule favors earlier places.
   */
  plan(siteCount: number): PlannedPause | null {
    return this.#isPausing ? null : this.#schedule.plan(Math.floor(this.#system.now()), siteCount);
  }

  begin(pauseMs: number): void {
    this.#isPausing = true;
    this.#start = this.#system.now();
    this.#schedule.notePause(this.#start, pauseMs);
    this.#system.beginPreemption(pauseMs);
  }

  /** @param pause - the details to report, or null to skip reporting */
  end(pause: Pick<Preemption, "source" | "message" | "overtakenBy"> | null): void {
    this.#isPausing = false;
    if (pause === null) return;
    const duration = Math.floor(this.#system.now()) - Math.floor(this.#start);
    this.#system.reportPreemption({ ...pause, age: duration, duration, unit: "thread" });
  }
}
