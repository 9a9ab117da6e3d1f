/**
 * Selects the *official part* of a run: the part that Maelstrom's test also has. Message counts and latencies
 * are computed from it, so that they are comparable with Maelstrom's. The brackets show what it excludes:
 *
 *     transactions   main phase, [recovery, final requests]
 *     kafka          main phase, recovery, [final requests], final polls, [final requests]
 *
 * The final phase marks its requests as `final`. The official part omits the periods in which clients send
 * them, and ends with the last unmarked client operation.
 */
import type { Nanoseconds, Operation, Run, TraceEvent } from "@gossip-glomers/trace";

export interface OfficialPart extends Pick<Run, "events" | "history"> {
  readonly end: Nanoseconds;
}

export function selectOfficialPart(run: Run): OfficialPart {
  const history = run.history.filter(({ final }) => final !== true);
  const last = history.findLast(isClientOperation);
  const events: TraceEvent[] = [];
  let isInFinalRequests = false;
  for (const event of run.events) {
    if (event.kind === "op" && isClientOperation(event.op)) isInFinalRequests = event.op.final === true;
    if (!isInFinalRequests) events.push(event);
    if (event.kind === "op" && event.op.index === last?.index) break;
  }
  return { events, history, end: last?.time ?? 0 };
}

function isClientOperation({ process }: Operation): boolean {
  return process !== "nemesis";
}
