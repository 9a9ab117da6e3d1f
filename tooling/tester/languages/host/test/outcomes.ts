/** Summarises the outcome of a run for assertions. */
import type { RunOutcome } from "@gossip-glomers/engine";

/** Collects what a node has passed to `report`, with the last value of each name. */
export function readReports({ events }: RunOutcome, node = "n0"): Record<string, string> {
  const lines = events.flatMap((event) => (event.kind === "log" && event.node === node ? [event.line] : []));
  return Object.fromEntries(lines.map((line) => line.split(/: (.*)/s, 2)));
}

/** Returns `valid`, or else what shows why not. */
export function describeEnd(outcome: RunOutcome): string {
  if (outcome.kind === "crashed") return outcome.reason;
  const { valid, findings } = outcome.judged;
  return valid === true ? "valid" : findings.map(({ kind }) => kind).join(", ");
}
