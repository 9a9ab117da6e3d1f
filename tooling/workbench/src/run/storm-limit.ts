/**
 * Ends a run in real time whose nodes send messages out of all proportion.
 *
 * The trace is kept in memory, and a storm grows it for as long as the run lasts. By the time of these limits
 * the storm is plain to see, so the run is judged as far as it got, like one that the user interrupted.
 */
import { involvesClient, type TraceEvent, type TraceSink } from "@gossip-glomers/history";

/** With their deliveries and logs, this many messages take several hundred megabytes. */
const MAX_MESSAGES = 500_000;

/** Flooding every value to all of 25 nodes costs about 600 messages per operation. */
const MAX_MESSAGES_PER_OPERATION = 1_000;

/** Heartbeats reach the limits above only in a long run with few operations, and are much slower than this. */
const MAX_MESSAGES_PER_SECOND = 2_000;

/** Counts the events of a run, and aborts its signal once all three limits are exceeded. */
export class StormLimit implements TraceSink {
  readonly #controller = new AbortController();
  #messages = 0;
  #operations = 0;

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  write(event: TraceEvent): void {
    if (event.kind === "op" && event.op.type === "invoke") this.#operations += 1;
    if (event.kind !== "send" || involvesClient(event)) return;
    this.#messages += 1;
    const limit = Math.max(
      MAX_MESSAGES,
      this.#operations * MAX_MESSAGES_PER_OPERATION,
      (event.at / 1e9) * MAX_MESSAGES_PER_SECOND,
    );
    if (this.#messages > limit && !this.signal.aborted) {
      this.#controller.abort(new Error(`stopped by a storm of ${this.#messages} messages`));
    }
  }
}
