/** Tracks the progress of a test from Maelstrom's console output. */
import { parseEntryStart } from "../run-store/log-entries.ts";
import type { Duration } from "./command-line.ts";

export type Stage =
  "booting" | "setting-up" | "running" | "recovering" | "tearing-down" | "analysing" | "done";

const LABELS: { readonly [stage in Stage]: string } = {
  booting: "starting the JVM",
  "setting-up": "starting nodes",
  running: "running",
  recovering: "waiting for recovery",
  "tearing-down": "stopping nodes",
  analysing: "analysing",
  done: "done",
};

/**
 * The log entry that starts each stage. The logger must match too, since a node could print the same text.
 */
const STAGE_MARKERS: readonly { logger: string; prefix: string; stage: Stage }[] = [
  { logger: "jepsen.core", prefix: "Command line:", stage: "booting" },
  { logger: "jepsen.db", prefix: "Setting up DB", stage: "setting-up" },
  { logger: "jepsen.core", prefix: "Relative time begins now", stage: "running" },
  { logger: "jepsen.generator.interpreter", prefix: "Waiting for recovery", stage: "recovering" },
  { logger: "jepsen.core", prefix: "Run complete", stage: "tearing-down" },
  { logger: "jepsen.core", prefix: "Analyzing", stage: "analysing" },
  { logger: "jepsen.core", prefix: "Analysis complete", stage: "done" },
];

/** Follows one invocation of Maelstrom, which may contain several runs (`--test-count`). */
export class StageWatch {
  readonly #duration: Duration;
  #stage: Stage = "booting";
  #stageStartedAt: number;

  /** @param now - the time in milliseconds, on any monotonic clock */
  constructor(duration: Duration, now: number) {
    this.#duration = duration;
    this.#stageStartedAt = now;
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** Consumes a line of output. Returns whether it started a new stage. */
  read(line: string, now: number): boolean {
    const entry = parseEntryStart(line);
    if (entry === null) return false;
    const marker = STAGE_MARKERS.find(
      ({ logger, prefix }) => entry.logger === logger && entry.message.startsWith(prefix),
    );
    if (marker === undefined || marker.stage === this.#stage) return false;
    this.#stage = marker.stage;
    this.#stageStartedAt = now;
    return true;
  }

  /**
   * Formats a status line, such as `running   12 s of 20 s   18 s left`. Only timed stages show time left.
   */
  text(now: number): string {
    const elapsedSeconds = (now - this.#stageStartedAt) / 1000;
    const { mainSeconds, recoverySeconds } = this.#duration;
    const label = LABELS[this.#stage];
    if (this.#stage === "running") {
      const shown = Math.min(Math.floor(elapsedSeconds), mainSeconds);
      const left = Math.max(mainSeconds - elapsedSeconds, 0) + recoverySeconds;
      return `${label}   ${shown} s of ${mainSeconds} s   ${Math.ceil(left)} s left`;
    }
    if (this.#stage === "recovering")
      return `${label}   ${Math.ceil(Math.max(recoverySeconds - elapsedSeconds, 0))} s left`;
    return elapsedSeconds < 1 ? label : `${label}   ${Math.floor(elapsedSeconds)} s`;
  }
}
