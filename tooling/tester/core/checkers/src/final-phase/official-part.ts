/**
 * Separates Maelstrom's part of a run from what the final phase has added, because figures exclude that phase.
 *
 *     transactions   main phase | recovery, questions
 *     kafka          main phase, recovery | questions | final polls | questions
 *
 * "Questions" are the requests that the final phase adds. Maelstrom's part excludes the periods in which they
 * are sent, and ends with the last client operation that is not a question.
 */
import type { Nanoseconds, Operation, Run, TraceEvent } from "@gossip-glomers/trace";

export interface OfficialPart extends Pick<Run, "events" | "history"> {
  readonly end: Nanoseconds;
}

export function selectOfficialPart(run: Run): OfficialPart {
  const history = run.history.filter(({ final }) => final !== true);
  const last = history.findLast(isOfClient);
  const events: TraceEvent[] = [];
  let isAsking = false;
  for (const event of run.events) {
    if (event.kind === "op" && isOfClient(event.op)) isAsking = event.op.final === true;
    if (!isAsking) events.push(event);
    if (event.kind === "op" && event.op.index === last?.index) break;
  }
  return { events, history, end: last?.time ?? 0 };
}

function isOfClient({ process }: Operation): boolean {
  return process !== "nemesis";
}
