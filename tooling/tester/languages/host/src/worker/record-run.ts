/** Replays a failed run with a recorder, and verifies that the replay matches the original. */
import { createHash } from "node:crypto";
import type { Execution, Nanoseconds, TraceEvent, Visit } from "@gossip-glomers/trace";
import { printComparedEvents } from "../record/compared-events.ts";
import type { Delay, FailureTopic, Recorder } from "../record/recorder.ts";
import type { Wait } from "../record/stalls.ts";
import type { MissingHandler } from "../record/start-up.ts";

/** Stop recording at these limits, so that the code listing does not delay the report too long. */
const MAX_RECORDED_LINES = 5_000_000;
const MAX_RECORDING_MS = 60_000;

/** Save the real clock now, because we must not call the global clocks while a server runs. */
const readClockMs = performance.now.bind(performance);

export interface RecordingRequest {
  /** Record the handlers and senders of these message ids. */
  readonly messages: ReadonlySet<number>;
  /** Trace the values in these messages back to the lines that stored them. */
  readonly followed: ReadonlySet<number>;
  /** The wrong reply and its request. If set, look for an interference that explains them. */
  readonly wrong?: ReadonlySet<number> | undefined;
  /** If set, only an interference on this node can explain them. */
  readonly blamedNode?: string | undefined;
  readonly topic: FailureTopic;
  /** Also record the executions of these lines. */
  readonly visits: readonly Visit[];
  /** Also record the line at which the node was blocked during this wait. */
  readonly wait?: Wait | undefined;
  /** Also record the line at which the sender of a late message waited, while it held the value. */
  readonly delay?: Delay | undefined;
  /** Also record the first line with which this node printed text to stdout. */
  readonly printer?: string | undefined;
  /** The last message in which a node sent a lost value. If set, look for what stopped the resending. */
  readonly lastAttempt?: number | undefined;
  /** If set, also record the first time from then on that the timer behind `lastAttempt` fired. */
  readonly healedAt?: Nanoseconds | undefined;
  /** If set, also record where the node's start-up code stood. */
  readonly missingHandler?: MissingHandler | undefined;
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
  recorder.focusOn(request.messages, request.topic);
  if (request.delay !== undefined) recorder.recordWaits();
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
  for (const text of printComparedEvents(events, until)) hash.update(text);
  return hash.digest("hex");
}
