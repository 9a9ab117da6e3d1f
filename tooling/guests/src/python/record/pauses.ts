/** Plans the pauses of one process, and reports them. The other half is the runner's `preemption.py`. */
import type { LockGap, Nanoseconds, Preemption, SourceLine } from "@gossip-glomers/history";
import { PreemptionSchedule } from "../../go/run/preemption-schedule.ts";
import type { GuestSystem } from "../../host/guest.ts";
import type { PlannedPause } from "../../process/instrumentation.ts";
import type { Frame } from "./source-files.ts";

export class Pauses {
  readonly #system: GuestSystem;
  readonly #schedule: PreemptionSchedule;
  #isPausing = false;
  /** When the latest pause began. */
  #start: Nanoseconds = 0;
  /** A pause that has ended, and may yet turn out to lie between two critical sections. */
  #unreported: Omit<Preemption, "age" | "gap"> | null = null;

  constructor(system: GuestSystem, maxPauseMs: number) {
    this.#system = system;
    this.#schedule = new PreemptionSchedule(maxPauseMs, system.sharedRandom.split("preemption"));
  }

  /** @param siteCount - about the most that a turn passes; the schedule prefers the early ones */
  plan(siteCount: number): PlannedPause | null {
    return this.#isPausing ? null : this.#schedule.plan(Math.floor(this.#system.now()), siteCount);
  }

  begin(pauseMs: number): void {
    this.report(null);
    this.#isPausing = true;
    this.#start = this.#system.now();
    this.#schedule.notePause(this.#start, pauseMs);
  }

  /** @param pause - null if it is not to be reported */
  end(pause: Pick<Preemption, "source" | "message" | "overtakenBy" | "mayBeInGap"> | null): void {
    this.#isPausing = false;
    this.#unreported = pause && { ...pause, duration: this.#measure() };
  }

  /** Reports the latest pause, unless that has been done. */
  report(gap: LockGap | null): void {
    if (this.#unreported === null) return;
    this.#system.reportPreemption({ ...this.#unreported, age: this.#measure(), gap, unit: "thread" });
    this.#unreported = null;
  }

  #measure(): Nanoseconds {
    return Math.floor(this.#system.now()) - Math.floor(this.#start);
  }
}

/**
 * In `if not has(v): add(v)`, one function unlocks and another locks. Neither is at fault, so the gap also gets their
 * calls in the innermost function that runs both.
 */
export function describeGap(
  mutex: string,
  unlockStack: readonly Frame[],
  lockStack: readonly Frame[],
): LockGap | null {
  const [unlock] = unlockStack;
  const [lock] = lockStack;
  if (unlock === undefined || lock === undefined) return null;
  const gap = { mutex, unlock: toSourceLine(unlock), lock: toSourceLine(lock) };
  for (let depth = 1; ; depth++) {
    const before = unlockStack.at(-depth);
    const after = lockStack.at(-depth);
    if (before === undefined || after === undefined || !isSameFunction(before, after)) return gap;
    const haveSameCallee = isSameFunction(unlockStack.at(-depth - 1), lockStack.at(-depth - 1));
    if (before.line === after.line && haveSameCallee) continue;
    return {
      ...gap,
      ...(before !== unlock && { unlockCaller: toSourceLine(before) }),
      ...(after !== lock && { lockCaller: toSourceLine(after) }),
    };
  }
}

function isSameFunction(a: Frame | undefined, b: Frame | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.functionLine === b.functionLine;
}

function toSourceLine({ file, line, text }: Frame): SourceLine {
  return { file, line, text };
}
