/** Explains the faults of nodes. */

import { getOrAdd, type NodeFaultsAnalysis, type Run } from "@gossip-glomers/checkers";
import type { NodeFaultEvent } from "@gossip-glomers/history";
import { CONCURRENCY_FAULTS } from "../concurrency/findings.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import { quoteLastStderrLines } from "../finding/stderr.ts";
import type { Finding } from "../finding.ts";
import { explainBusyMachine } from "../triage/busy-machine.ts";
import { phrase } from "../wording/phrase.ts";
import { tellFault } from "./tell-fault.ts";

/** Tells the faults of nodes, grouped by node and kind in the order in which they began. */
export function explainNodeFaults(
  run: Run,
  { faults, errors, excused, lateness }: NodeFaultsAnalysis,
): readonly Finding[] {
  const groups = new Map<string, NodeFaultEvent[]>();
  /** Of each kind only the first few were recorded one by one. */
  const repetitions = new Map<string, number>();
  for (const event of faults) {
    const { node, fault } = event;
    if (CONCURRENCY_FAULTS.has(fault.fault)) continue;
    if (fault.fault === "repeated") repetitions.set(`${node} ${fault.of}`, fault.count);
    else getOrAdd(groups, `${node} ${fault.fault}`, (): NodeFaultEvent[] => []).push(event);
  }
  return [
    ...explainBusyMachine(run, excused, lateness),
    ...[...groups].flatMap(([name, events]) => {
      const severity = events.some((event) => errors.has(event)) ? "error" : "warning";
      const anomalies = events.map((event) => () => describe(run, event));
      const [kind = ""] = events.map(({ fault }) => fault.fault);
      return buildFindings(run, kind, severity, anomalies, [], repetitions.get(name) ?? 0);
    }),
  ];
}

function describe(run: Run, event: NodeFaultEvent): FindingCase {
  const { node, at, fault } = event;
  const told = tellFault(run, event);
  const { details = [] } = told;
  return buildCase({
    ...{ at, node, operations: [], messages: [], quotes: details },
    label: phrase("label-fault", { at, detail: details[0] ?? null }),
    ...told,
    // An exit brings the last lines itself, and more of them, as a stack trace is long.
    details: fault.fault === "exited" ? details : [...details, ...quoteLastStderrLines(run, node, at)],
  });
}
