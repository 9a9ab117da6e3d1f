/**
 * Node faults: what a node did that makes the real Maelstrom stop reading it, or stop judging (MAELSTROM.md sections
 * 4.2, 2.6 and 16 #1, #2).
 *
 * There, one stray line on stdout turns every later request to that node into a timeout, and the run may still end in
 * "Everything looks good!". So here these faults make a run invalid, unless Maelstrom's own verdict is asked for.
 */
import type { NodeFault, NodeFaultEvent } from "@gossip-glomers/history";
import { tell } from "../causes/tell.ts";
import { type Anomaly, condense } from "../finding/condense.ts";
import { lastStderrLines, quoted, seconds } from "../finding/phrase.ts";
import { getOrAdd } from "../get-or-add.ts";
import type { CheckOptions } from "../run/checker.ts";
import type { Run } from "../run/run.ts";
import { toldLater, type Verdict } from "../verdict.ts";
import { lateForTheMachine, tellBusyMachine } from "./busy-machine.ts";
import { printedBefore, tellFault } from "./tell-fault.ts";

/** The faults that make a run invalid; the others are warnings, because Maelstrom tolerates them. */
const ERRORS: ReadonlySet<NodeFault["fault"]> = new Set<NodeFault["fault"]>([
  "not-json",
  "malformed-message",
  "unknown-address",
  "late-reply",
  "exited",
]);

/** Tells the faults of nodes, grouped by node and kind in the order in which they began. */
export function checkNodeFaults(run: Run, { lateness, maelstromCompat }: CheckOptions): Verdict {
  const excused = lateForTheMachine(run, lateness);
  // Two messages on one line are told with the empty line that comes of it.
  const together = new Set(run.faults.map((event) => printedBefore(run, event)));
  const faults = run.faults.filter((event) => !excused.has(event) && !together.has(event));
  const isError = ({ fault }: NodeFaultEvent): boolean => ERRORS.has(fault.fault) && !maelstromCompat;
  return toldLater({ valid: !faults.some(isError), result: {} }, () => {
    const groups = new Map<string, NodeFaultEvent[]>();
    /** Of each kind only the first few were recorded one by one. */
    const repetitions = new Map<string, number>();
    for (const event of faults) {
      const { node, fault } = event;
      if (fault.fault === "repeated") repetitions.set(`${node} ${fault.of}`, fault.count);
      else getOrAdd(groups, `${node} ${fault.fault}`, (): NodeFaultEvent[] => []).push(event);
    }
    return [
      ...tellBusyMachine(run, excused, lateness),
      ...[...groups].flatMap(([name, events]) => {
        const severity = events.some(isError) ? "error" : "warning";
        const anomalies = events.map((event) => () => describe(run, event));
        const [kind = ""] = events.map(({ fault }) => fault.fault);
        return condense(run, kind, severity, anomalies, "", repetitions.get(name) ?? 0);
      }),
    ];
  });
}

function describe(run: Run, event: NodeFaultEvent): Anomaly {
  const { node, at, fault } = event;
  const told = tellFault(run, event);
  const { details = [] } = told;
  return tell({
    ...{ at, node, operations: [], messages: [], quotes: details },
    brief: `at ${seconds(at)}, ${quoted(details[0] ?? "")}`,
    ...told,
    // An exit brings the last lines itself, and more of them, as a stack trace is long.
    details: fault.fault === "exited" ? details : [...details, ...lastStderrLines(run, node, at)],
  });
}
