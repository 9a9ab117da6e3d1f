/**
 * Answers that were late only because the machine was too busy to run the test. The workbench knows by its own timers: as late as
 * they were, it may have read an answer that was printed in time.
 */
import { Keyword, type Nanoseconds, type NodeFaultEvent, type Operation } from "@gossip-glomers/history";
import { condense } from "../finding/condense.ts";
import { count, seconds } from "../finding/phrase.ts";
import type { Run } from "../run/run.ts";
import type { Finding } from "../verdict.ts";
import { lateRequest } from "./late-reply.ts";

/** So long a client waits at most. */
const PATIENCE: Nanoseconds = 5e9;

/** @param lateness how late the workbench's own timers were at worst */
export function lateForTheMachine(run: Run, lateness: Nanoseconds = 0): ReadonlySet<NodeFaultEvent> {
  const excused = run.faults.filter((event) => {
    const asked = lateRequest(run, event);
    return asked && event.at - Math.min(asked.until, asked.request.at + PATIENCE) <= lateness;
  });
  return new Set(excused);
}

export function tellBusyMachine(
  run: Run,
  excused: ReadonlySet<NodeFaultEvent>,
  lateness: Nanoseconds = 0,
): readonly Finding[] {
  const timeouts = lateness < PATIENCE - TOLERANCE ? [] : timeoutsIn(run);
  const [first = timeouts[0]] = excused;
  if (first === undefined) return [];
  return condense(run, "busy-machine", "warning", [
    {
      sentence: `This machine was too busy for the test: its own timers were ${seconds(lateness)} late.`,
      because:
        `So ${count(Math.max(excused.size, timeouts.length), "answer")} came too late for a client, and no node is to blame for that. ` +
        "Close other programs and run it again.",
      at: "at" in first ? first.at : first.time,
      node: null,
      operations: timeouts.slice(0, MOST_NAMED).map(({ index }) => index),
      messages: [...excused].flatMap((event) => lateRequest(run, event)?.request.id ?? []),
    },
  ]);
}

/** A machine that stood still for nearly as long as a client waits may have made it wait in vain. */
const TOLERANCE: Nanoseconds = 5e8;

const MOST_NAMED = 8;

function timeoutsIn({ history }: Run): readonly Operation[] {
  return history.filter(({ error }) => error instanceof Keyword && error.name === "net-timeout");
}
