/**
 * Explains the verdict on the registers of lin-kv.
 *
 * For each key that is not linearizable, the checker names the first operation that no order explains. There
 * are two kinds of violation:
 *
 * - A *conflict*: successful operations contradict each other. `explain-conflict.ts` shows the fewest that
 *   do, and looks for a cause.
 * - A wrong *observation*. An observation is a reply that reports the register's state, but that Maelstrom
 *   ignores: error 20, error 22 or a read of null. `observations.ts` explains these.
 */
import {
  type ClientRegisterOp,
  formatValue,
  identityOf,
  type LinearizabilityAnalysis,
  lazily,
  type RegisterResult,
  type Run,
} from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase, type LazyCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";
import { explainConflict } from "./explain-conflict.ts";
import { explainObservation } from "./observations.ts";
import { isSequentiallyConsistent } from "./sequential-consistency.ts";
import {
  warnOfAppliedFailures,
  warnOfMissingCas,
  warnOfMissingKeys,
  warnOfNullReads,
  warnOfReadsWithError22,
} from "./warnings.ts";

/** The search for a cause is slow, so only the keys that broke first compete to lead the finding. */
const MAX_LEAD_CANDIDATES = 4;

/** A register that is not linearizable. */
interface Violation {
  readonly register: RegisterResult;
  readonly firstUnlinearizable: ClientRegisterOp;
}

export function explainLinearizability(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const isValid = analysis.registers.every(({ valid }) => valid === true);
  if (isValid) return [...warnOfSuspiciousReads(run, analysis), ...warnOfHiddenMistakes(run, analysis)];
  return [
    ...explainViolations(analysis),
    ...explainUndecided(run, analysis.registers),
    ...warnOfSuspiciousReads(run, analysis),
  ];
}

/** Warns of replies to reads that are suspicious by themselves, whatever the verdict is. */
function warnOfSuspiciousReads(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const findings: Finding[] = [];
  // If observations are checked, a wrong null is a violation, and any other null is correct.
  if (!analysis.areObservationsChecked) findings.push(...warnOfNullReads(analysis.keyedRun()));
  if (hasFailedRead(run)) findings.push(...warnOfReadsWithError22(analysis.keyedRun()));
  return findings;
}

/** Warns of mistakes that a valid verdict hides. Beside a violation, these would only distract from it. */
function warnOfHiddenMistakes(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const findings: Finding[] = [];
  // If observations are checked, a wrong error 20 is a violation, so a valid run has none.
  if (!analysis.areObservationsChecked && hasFailedRead(run)) {
    findings.push(...warnOfMissingKeys(analysis.keyedRun()));
  }
  // Only messages can show that a failed update was applied, and a bare history has none.
  const hasTrace = run.events.length > 0;
  if (hasTrace) findings.push(...warnOfAppliedFailures(analysis.keyedRun()));
  return [...findings, ...warnOfMissingCas(run)];
}

/** This test is cheap. It spares a long history the cost of `keyedRun`, which may copy every operation. */
function hasFailedRead(run: Run): boolean {
  return run.history.some(({ type, f }) => type === "fail" && f === "read");
}

/** All keys form one finding, because one bug usually breaks many. */
function explainViolations({ keyedRun, registers, maelstromRegisters }: LinearizabilityAnalysis) {
  const run = keyedRun();
  // Maelstrom's verdict ignores observations, so each register that it rejects has a conflict.
  const withConflict = maelstromRegisters.filter(({ valid }) => valid === false);
  const conflictKeys = new Set(withConflict.map(({ key }) => identityOf(key)));
  const withoutConflict = registers.filter(({ key }) => !conflictKeys.has(identityOf(key)));

  const cases = listConflictCases(run, listViolations(withConflict));
  for (const { register, firstUnlinearizable } of listViolations(withoutConflict)) {
    cases.push(() => explainObservation(run, register, firstUnlinearizable));
  }
  return buildFindings(run, "not-linearizable", "error", cases);
}

/** Returns the violations in the order in which they occurred. */
function listViolations(registers: readonly RegisterResult[]): readonly Violation[] {
  const violations: Violation[] = [];
  for (const register of registers) {
    const { valid, firstUnlinearizable } = register;
    if (valid === false && firstUnlinearizable !== null) violations.push({ register, firstUnlinearizable });
  }
  return violations.sort((a, b) => a.firstUnlinearizable.end.index - b.firstUnlinearizable.end.index);
}

/** A key with a known cause leads. The others keep their order. */
function listConflictCases(run: Run, violations: readonly Violation[]): LazyCase[] {
  const conflicts = violations.map(({ register, firstUnlinearizable }) => ({
    register,
    explain: lazily(() => explainConflict(run, register.key, firstUnlinearizable.end.index)),
  }));
  const withCause = conflicts.slice(0, MAX_LEAD_CANDIDATES).find(({ explain }) => explain().hasCause);
  const lead = withCause ?? conflicts[0];
  if (lead === undefined) return [];

  const cases: LazyCase[] = [() => labelLeadConflict(lead.register, lead.explain())];
  for (const conflict of conflicts) {
    if (conflict !== lead) cases.push(() => labelConflict(conflict.register, conflict.explain()));
  }
  return cases;
}

function labelConflict(register: RegisterResult, explained: FindingCase): FindingCase {
  const key = formatValue(register.key);
  const label = phrase("label-key-and-headline", { key, headline: explained.headline });
  return { ...explained, label, details: [] };
}

/**
 * A finding shows only the details of its first case, so only that key is tested for sequential consistency.
 */
function labelLeadConflict(register: RegisterResult, explained: FindingCase): FindingCase {
  const described = labelConflict(register, explained);
  if (!isSequentiallyConsistent(register.ops)) return described;
  const key = formatValue(register.key);
  return { ...described, details: [phrase("detail-sequentially-consistent", { key })] };
}

/** A search that ran out of its budget found no fault of the nodes, so this is only a warning. */
function explainUndecided(run: Run, registers: readonly RegisterResult[]): readonly Finding[] {
  const cases = registers.filter(({ valid }) => valid === "unknown").map(describeUndecided);
  return buildFindings(run, "undecided", "warning", cases);
}

function describeUndecided({ key, firstUnlinearizable }: RegisterResult): FindingCase {
  const headline = phrase("key-undecided", { key: formatValue(key) });
  const because = [phrase("contradictions-not-ruled-out"), phrase("advice-less-concurrency")];
  if (firstUnlinearizable === null) return { headline, because };
  const { time: at, index } = firstUnlinearizable.end;
  return { headline, because: [phrase("linearizable-until", { at }), ...because], at, operations: [index] };
}
