/** Replays a failed run with a recorder, and verifies that the replay matches the original. */
import { createHash } from "node:crypto";
import type { Execution, Nanoseconds, TraceEvent } from "@gossip-glomers/trace";
import { printComparedEvents } from "../record/compared-events.ts";
import type { FailureTopic, Recorder, Selection } from "../record/recorder.ts";

/** Stop recording at these limits, so that the code listing does not delay the report too long. */
const MAX_RECORDED_LINES = 5_000_000;
const MAX_RECORDING_MS = 60_000;

/** Save the real clock now, because we must not call the global clocks while a server runs. */
const readClockMs = performance.now.bind(performance);

export interface RecordingRequest extends Selection {
  readonly followed: ReadonlySet<number>;
  readonly topic: FailureTopic;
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
