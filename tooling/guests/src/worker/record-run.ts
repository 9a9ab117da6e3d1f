/** Repeats a failed run with a recorder, and makes sure that it is the same run. */
import { createHash } from "node:crypto";
import { type Nanoseconds, type TraceEvent, traceLine, type Visit } from "@gossip-glomers/history";

export interface RecordingRequest {
  /** The ids of the messages whose handlers and senders are wanted. */
  readonly messages: ReadonlySet<number>;
  /** The executions of these lines are wanted, too. */
  readonly visits: readonly Visit[];
  /** The second run ends after this time. */
  readonly until: Nanoseconds;
  /** The result of `digestRun` for the first run. */
  readonly digest: string;
}

/** Runs have the same digest only if they have the same messages and the same faults of nodes, at the same times. */
export function digestRun(events: readonly TraceEvent[], until: Nanoseconds): string {
  const hash = createHash("sha256");
  for (const event of events) {
    if (event.at > until) break;
    if (event.kind === "send") hash.update(traceLine(event));
    if (event.kind === "fault") hash.update(`${event.at} ${event.node} ${event.fault.fault}`);
  }
  return hash.digest("hex");
}
