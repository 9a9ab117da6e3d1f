/**
 * A simulated process's stderr. Heavy logging is not a bug, and would only slow a real process down. A
 * simulated one cannot be slowed, so lines over the rate limit are dropped from the trace, with a warning.
 */

import { classifyOverlongLine } from "@gossip-glomers/simulator/host";
import type { Nanoseconds, NodeFault } from "@gossip-glomers/trace";
import { MAX_LINE_LENGTH, type OutputQuota, ProcessOutput } from "./process-output.ts";

/** A step that logs more lines than this is assumed to be an infinite loop. */
const MAX_LINES_PER_STEP = 500_000;

export class StderrLog {
  readonly output: ProcessOutput;
  readonly #quota: OutputQuota;
  readonly #reportFault: (fault: NodeFault) => void;
  #isDropping = false;
  #hasWarned = false;
  #linesInStep = 0;

  /**
   * @param quota - the log limit that all nodes share. Exceeding it causes only a warning, because the
   * simulator trims long logs.
   */
  constructor(quota: OutputQuota, onLine: (line: string) => void, reportFault: (fault: NodeFault) => void) {
    this.#quota = quota;
    this.#reportFault = reportFault;
    this.output = new ProcessOutput(
      (line) => {
        if (!this.#isDropping) onLine(line);
      },
      (prefix) => reportFault(classifyOverlongLine("stderr", prefix, MAX_LINE_LENGTH)),
    );
  }

  beginStep(): void {
    this.#linesInStep = 0;
  }

  /**
   * Logs the text. Normally returns null, but returns an error description if the node seems to be logging in
   * an infinite loop.
   */
  write(text: string, now: Nanoseconds): string | null {
    const { output } = this;
    const reason = output.isThrottled(now) ? output.flood : this.#quota.violation;
    this.#isDropping = output.isThrottled(now);
    if (reason !== null && !this.#hasWarned) {
      this.#hasWarned = true;
      this.#reportFault({ fault: "flood", stream: "stderr", line: output.tail.at(-1) ?? "", reason });
    }
    const lines = output.write(text, now);
    if (!this.#isDropping) this.#quota.use(lines, text.length);
    this.#linesInStep += lines;
    if (this.#linesInStep <= MAX_LINES_PER_STEP) return null;
    return `more than ${MAX_LINES_PER_STEP} lines without waiting`;
  }
}
