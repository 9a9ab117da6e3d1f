/**
 * Explains the verdict on the registers of lin-kv.
 *
 * For each failing key, the checker reports the first operation that cannot be linearized. The generic code
 * in ../model/ builds the witness and diagram. This folder adds register-specific causes and warnings. Start
 * with `explain-conflict.ts`.
 */
import {
  type ClientRegisterOp,
  formatValue,
  identityOf,
  type LinearizabilityAnalysis,
  type RegisterResult,
} from "@gossip-glomers/checkers";
import { lazily, type Run } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase, type LazyCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import type { Linearization } from "../finding/model-evidence.ts";
import { buildLinearization } from "../model/linearization.ts";
import { phrase } from "../wording/phrase.ts";
import { type ExplainedConflict, explainConflict } from "./explain-conflict.ts";
import { isSequentiallyConsistent } from "./sequential-consistency.ts";
import {
  warnOfAppliedFailures,
  warnOfMissingCas,
  warnOfMissingKeys,
  warnOfNullReads,
  warnOfReadsWithError22,
} from "./warnings.ts";

/**
 * How many failing keys to search for a cause when choosing which key to report first. The search is slow.
 */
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
    ...explainUndecided(analysis),
    ...warnOfSuspiciousReads(run, analysis),
  ];
}

/** Warns about reads that returned null or error 22. Applies to both valid and invalid runs. */
function warnOfSuspiciousReads(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const findings: Finding[] = [];
  // Warn about null reads only if the checker skipped them. When the checker does check null reads, it
  // reports the wrong ones as violations.
  if (!analysis.areObservationsChecked) findings.push(...warnOfNullReads(analysis.keyedRun()));
  if (hasFailedRead(run)) findings.push(...warnOfReadsWithError22(analysis.keyedRun()));
  return findings;
}

/**
 * Warns of mistakes in a run that is still valid. Invalid runs omit these warnings, to keep the focus on the
 * violation.
 */
function warnOfHiddenMistakes(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const findings: Finding[] = [];
  // Warn about error 20 (missing key) only if the checker skipped error replies. If it checked them, they are
  // all correct, because this run is valid.
  if (!analysis.areObservationsChecked && hasFailedRead(run)) {
    findings.push(...warnOfMissingKeys(analysis.keyedRun()));
  }
  // This warning needs a trace, because only messages can show that a failed update was applied.
  const hasTrace = run.events.length > 0;
  if (hasTrace) findings.push(...warnOfAppliedFailures(analysis.keyedRun()));
  return [...findings, ...warnOfMissingCas(run)];
}

/** A cheap check that avoids calling `keyedRun`, which may copy every operation. */
function hasFailedRead(run: Run): boolean {
  return run.history.some(({ type, f }) => type === "fail" && f === "read");
}

/** Reports all failing keys in a single finding, because one bug usually breaks many keys. */
function explainViolations({ keyedRun, registers, maelstromRegisters }: LinearizabilityAnalysis) {
  const run = keyedRun();
  // Start with the keys that Maelstrom also rejects. Their evidence is clearer, because Maelstrom considers
  // only successful operations.
  const rejectedByBoth = maelstromRegisters.filter(({ valid }) => valid === false);
  const keys = new Set(rejectedByBoth.map(({ key }) => identityOf(key)));
  const others = registers.filter(({ key }) => !keys.has(identityOf(key)));
  const conflicts = [...listViolations(rejectedByBoth), ...listViolations(others)].map((violation) => ({
    ...violation,
    explain: lazily(() => explainConflict(run, violation.register, violation.firstUnlinearizable)),
  }));

  // Move a key with a known cause to the front. The other keys keep their order.
  const lead =
    conflicts.slice(0, MAX_LEAD_CANDIDATES).find(({ explain }) => explain().hasCause) ?? conflicts[0];
  if (lead === undefined) return [];
  const cases: LazyCase[] = [() => labelLeadConflict(run, lead.register, lead.explain().buildCase())];
  for (const conflict of conflicts) {
    if (conflict !== lead) cases.push(() => labelConflict(conflict.register, conflict.explain().buildCase()));
  }
  const findings = buildFindings(run, "not-linearizable", "error", cases);
  const linearization = buildLongestLinearization(run, lead, lead.explain());
  // Mutate the finding, because a spread would evaluate its lazy fields.
  return linearization === null
    ? findings
    : findings.map((finding) => Object.assign(finding, { linearization }));
}

function buildLongestLinearization(
  run: Run,
  { register }: Violation,
  { witness, findDeadEnd }: ExplainedConflict,
): Linearization | null {
  const deadEnd = findDeadEnd();
  if (deadEnd === null) return null;
  const key = run.hasImplicitKey ? null : formatValue(register.key);
  return buildLinearization(run, { key, deadEnd, isExhausted: true, witness });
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

function labelConflict(register: RegisterResult, explained: FindingCase): FindingCase {
  const key = formatValue(register.key);
  const label = phrase("label-key-and-headline", { key, headline: explained.headline });
  return { ...explained, label };
}

/**
 * Labels the first case, and adds a detail if its key is sequentially consistent. Later cases skip this
 * check, because their details are never shown.
 */
function labelLeadConflict(run: Run, register: RegisterResult, explained: FindingCase): FindingCase {
  const described = labelConflict(register, explained);
  // Skip keys with failed operations. An error reply reveals something about the register's value, but
  // `isSequentiallyConsistent` ignores that information.
  const hasErrors = register.ops.some(({ end }) => end.type === "fail");
  if (hasErrors || !isSequentiallyConsistent(register.ops)) return described;
  return {
    ...described,
    details: [
      ...(described.details ?? []),
      phrase("detail-sequentially-consistent", describeRegister(run, register)),
    ],
  };
}

/** Warns about keys whose search ran out of budget. That proves no bug in the nodes. */
function explainUndecided({ keyedRun, registers }: LinearizabilityAnalysis): readonly Finding[] {
  const run = keyedRun();
  const cases = registers
    .filter(({ valid }) => valid === "unknown")
    .map((register) => describeUndecided(run, register));
  return buildFindings(run, "undecided", "warning", cases);
}

function describeRegister(run: Run, { key }: RegisterResult): { key: string; isKeyless?: true } {
  return { key: formatValue(key), ...(run.hasImplicitKey && { isKeyless: true }) };
}

function describeUndecided(run: Run, register: RegisterResult): FindingCase {
  const { firstUnlinearizable } = register;
  const headline = phrase("key-undecided", describeRegister(run, register));
  const because = [phrase("contradictions-not-ruled-out"), phrase("advice-less-concurrency")];
  if (firstUnlinearizable === null) return { headline, because };
  const { time: at, index } = firstUnlinearizable.end;
  const until = run.isUntimed
    ? phrase("linearizable-until-operation", { index })
    : phrase("linearizable-until", { at });
  return { headline, because: [until, ...because], at, operations: [index] };
}
