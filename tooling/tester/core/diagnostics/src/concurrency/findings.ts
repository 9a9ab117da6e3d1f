/**
 * Explains data races, deadlocks and blocked handlers. Our hooks detect these inside Go, Python and Rust
 * programs.
 */

import type { NodeFaultsAnalysis } from "@gossip-glomers/checkers";
import type { NodeFaultEvent, Run } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { explainBlockedHandler } from "./blocked-handler.ts";
import { explainDataRace, findWrite } from "./data-race.ts";
import { explainDeadlock } from "./deadlock.ts";
import { formatLine } from "./source-lines.ts";

interface ExplainedFault {
  readonly event: NodeFaultEvent;
  /** Faults with the same key become cases of one finding. */
  readonly findingKey: string;
  /**
   * Identifies the source lines involved. If several faults in a finding share this key, only the first
   * becomes a case.
   */
  readonly caseKey: string;
  readonly findingCase: FindingCase;
}

export function explainConcurrencyFaults(
  run: Run,
  { faults, errors }: NodeFaultsAnalysis,
): readonly Finding[] {
  const explained = faults.flatMap((event) => explainFault(run, event) ?? []);
  const findings: Finding[] = [];
  for (const group of Map.groupBy(explained, ({ findingKey }) => findingKey).values()) {
    const [first] = group;
    if (first === undefined || first.event.fault.fault === "repeated") continue;
    const severity = errors.has(first.event) ? "error" : "warning";
    findings.push(...buildFindings(run, first.event.fault.fault, severity, listDistinctCases(group)));
  }
  return findings;
}

function listDistinctCases(faults: readonly ExplainedFault[]): readonly FindingCase[] {
  const casesByKey = new Map<string, FindingCase>();
  for (const { caseKey, findingCase } of faults) {
    if (!casesByKey.has(caseKey)) casesByKey.set(caseKey, findingCase);
  }
  return [...casesByKey.values()];
}

/**
 * Returns null for a fault of another kind, or one that is not worth a finding.
 *
 * Races are grouped by variable: all nodes run the same code, and one missing lock makes many pairs of lines race.
 * Deadlocks and blocked handlers are grouped by node, so that triage can tell which timeouts follow from them.
 */
function explainFault(run: Run, event: NodeFaultEvent): ExplainedFault | null {
  const { node, at, fault } = event;
  switch (fault.fault) {
    case "data-race": {
      const racingLines = [formatLine(fault.first.source), formatLine(fault.second.source)];
      return {
        event,
        findingKey: `data-race ${findWrite(fault).expression}`,
        caseKey: racingLines.sort().join(),
        findingCase: explainDataRace(run, node, at, fault),
      };
    }
    case "deadlock":
      return {
        event,
        findingKey: `deadlock ${node}`,
        caseKey: fault.waits.map(({ blocker }) => formatLine(blocker.source)).join(),
        findingCase: explainDeadlock(run, node, at, fault),
      };
    case "blocked-handler": {
      const findingCase = explainBlockedHandler(run, node, at, fault);
      if (findingCase === null) return null;
      return { event, findingKey: `blocked ${node}`, caseKey: formatLine(fault.wait.source), findingCase };
    }
    default:
      return null;
  }
}
