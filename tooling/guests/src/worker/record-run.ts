/** Replays a failed run with a recorder, and verifies that the replay matches the original. */
import { createHash } from "node:crypto";
import {
  type Execution,
  isExactRecord,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
  traceLine,
  type Visit,
} from "@gossip-glomers/history";
import type { FailureSubject, Recorder } from "../record/recorder.ts";
import type { Wait } from "../record/stalls.ts";

/** Stop recording at these limits, so that the code listing does not delay the report too long. */
const MAX_RECORDED_LINES = 5_000_000;
const MAX_RECORDING_MS = 60_000;

/**
 * The digest ignores a printed pointer, as in Python's `<function uuid4 at 0x7ff68c1e5f80>`, because the instrumented
 * program has a different memory layout.
 */
const MEMORY_ADDRESS = /\b0x[0-9a-f]{5,16}\b/g;

/** Save the real clock now, because we must not call the global clocks while a server runs. */
const readClockMs = performance.now.bind(performance);

export interface RecordingRequest {
  /** Record the handlers and senders of these message ids. */
  readonly messages: ReadonlySet<number>;
  /** Trace the values in these messages back to the lines that stored them. */
  readonly followed: ReadonlySet<number>;
  /** The wrong reply and its request. If set, look for an interference that explains them. */
  readonly wrong?: ReadonlySet<number> | undefined;
  readonly subject: FailureSubject;
  /** Also record the executions of these lines. */
  readonly visits: readonly Visit[];
  /** Also record the line at which the node was blocked during this wait. */
  readonly wait?: Wait | undefined;
  /** The replay stops after this time. */
  readonly until: Nanoseconds;
  /** The result of `digestRun` for the first run. */
  readonly digest: string;
}

type Repeat = (controls: {
  readonly signal: AbortSignal;
  readonly trace: { write(event: TraceEvent): void };
}) => Promise<{ readonly events: readonly TraceEvent[] }>;

/** Returns the requested executions, or none if the replay diverged from the original run. */
export async function recordExecutions(
  recorder: Recorder,
  request: RecordingRequest,
  repeat: Repeat,
): Promise<readonly Execution[]> {
  const { until, digest } = request;
  recorder.focusOn(request.messages, request.subject);
  const end = new AbortController();
  const deadline = readClockMs() + MAX_RECORDING_MS;
  const write = (event: TraceEvent): void => {
    recorder.write(event);
    const isTooLong = recorder.lineCount > MAX_RECORDED_LINES || readClockMs() > deadline;
    if (event.at > until || isTooLong) end.abort();
  };
  const { events } = await repeat({ signal: end.signal, trace: { write } });
  return digestRun(events, until) === digest ? recorder.select(request) : [];
}

/** Hashes a run's messages and node faults, with their times, up to `until`. */
export function digestRun(events: readonly TraceEvent[], until: Nanoseconds): string {
  const hash = createHash("sha256");
  for (const event of events) {
    if (event.at > until) break;
    if (event.kind === "send") hash.update(traceLine(withoutErrorText(event)).replace(MEMORY_ADDRESS, "0x"));
    if (event.kind === "fault") hash.update(`${event.at} ${event.node} ${event.fault.fault}`);
  }
  return hash.digest("hex");
}

/**
 * Strips the text from errors. It may quote code ("x.y is not a function"), and instrumentation changes that
 * code.
 */
function withoutErrorText(event: SendEvent): SendEvent {
  const { body } = event;
  return isExactRecord(body) && body.type === "error" ? { ...event, body: { ...body, text: null } } : event;
}
