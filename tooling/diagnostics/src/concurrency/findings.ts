/** Explains what the hooks in a Go program observed: data races, deadlocks and blocked handlers. */

import { groupBy, type NodeFaultsAnalysis, type Run } from "@gossip-glomers/checkers";
import type { ConcurrencyFault, NodeFault, NodeFaultEvent } from "@gossip-glomers/history";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { explainBlockedHandler } from "./blocked-handler.ts";
import { explainDataRace, findWrite } from "./data-race.ts";
import { explainDeadlock } from "./deadlock.ts";
import { formatLine } from "./source-lines.ts";

export const CONCURRENCY_FAULTS: ReadonlySet<NodeFault["fault"]> = new Set<ConcurrencyFault["fault"]>([
  "data-race",
  "deadlock",
  "blocked-handler",
]);

interface ExplainedFault {
  readonly event: NodeFaultEvent;
  /** Faults with the same key become one finding. */
  readonly findingKey: string;
  /** Identifies duplicate faults: only the first with each key becomes a case. */
  readonly caseKey: string;
  readonly findingCase: FindingCase;
}

export function explainConcurrencyFaults(
  run: Run,
  { faults, errors }: NodeFaultsAnalysis,
): readonly Finding[] {
  const explained = faults.flatMap((event) => explainFault(run, event) ?? []);
  const findings: Finding[] = [];
  for (const group of groupBy(explained, ({ findingKey }) => findingKey).values()) {
    const distinct = [...groupBy(group, ({ caseKey }) => caseKey).values()].flatMap(([first]) => first ?? []);
    const [first] = distinct;
    if (first === undefined) continue;
    const severity = errors.has(first.event) ? "error" : "warning";
    const cases = distinct.map(({ findingCase }) => findingCase);
    findings.push(...buildFindings(run, first.event.fault.fault, severity, cases));
  }
  return findings;
}

function explainFault(run: Run, event: NodeFaultEvent): ExplainedFault | null {
  const { node, at, fault } = event;
  switch (fault.fault) {
    case "data-race": {
      // All nodes run the same code, and one missing lock makes many pairs of lines race.
      const findingKey = `data-race ${findWrite(fault).expression}`;
      const caseKey = [fault.first, fault.second]
        .map(({ source }) => formatLine(source))
        .sort()
        .join();
      return { event, findingKey, caseKey, findingCase: explainDataRace(run, node, at, fault) };
    }
    // The other two stay apart by node, so that triage can tell which timeouts follow from them.
    case "deadlock": {
      const caseKey = fault.waits.map(({ blocker }) => formatLine(blocker.source)).join();
      return {
        event,
        findingKey: `deadlock ${node}`,
        caseKey,
        findingCase: explainDeadlock(run, node, at, fault),
      };
    }
    case "blocked-handler": {
      const findingCase = explainBlockedHandler(run, node, at, fault);
      const caseKey = formatLine(fault.wait.source);
      return findingCase === null ? null : { event, findingKey: `blocked ${node}`, caseKey, findingCase };
    }
    default:
      return null;
  }
}
