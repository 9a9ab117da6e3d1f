/**
 * Explains the verdict on the registers of lin-kv.
 *
 * For each key that is not linearizable, the checker names the first operation that no order explains. If
 * successful operations contradict each other, `explain-conflict.ts` shows the fewest that do and looks for a
 * cause. If it takes an error reply or a read of null, which Maelstrom ignores, `observations.ts` explains it.
 */
import {
  formatValue,
  type LinearizabilityAnalysis,
  lazily,
  type RegisterResult,
  type Run,
} from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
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

export function explainLinearizability(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const { keyedRun, registers, areObservationsChecked } = analysis;
  const isValid = registers.every(({ valid }) => valid === true);
  const hasFailedRead = run.history.some(({ type, f }) => type === "fail" && f === "read");

  // The conditions also spare a long, valid history the cost of `keyedRun`.
  const findings = isValid ? [] : [...explainViolations(analysis), ...explainUndecided(run, registers)];
  if (!areObservationsChecked) findings.push(...warnOfNullReads(keyedRun()));
  if (hasFailedRead) findings.push(...warnOfReadsWithError22(keyedRun()));
  if (!isValid) return findings;
  if (!areObservationsChecked && hasFailedRead) findings.push(...warnOfMissingKeys(keyedRun()));
  if (run.events.length > 0) findings.push(...warnOfAppliedFailures(keyedRun()));
  return [...findings, ...warnOfMissingCas(run)];
}

/** All keys form one finding, because one bug usually breaks many. */
function explainViolations({ keyedRun, registers, maelstromRegisters }: LinearizabilityAnalysis) {
  const run = keyedRun();
  const onlyByObservations = registers.filter((_, index) => maelstromRegisters[index]?.valid !== false);
  const observations = listViolations(onlyByObservations).map(
    ({ register, blocked }) =>
      () =>
        explainObservation(run, register, blocked),
  );
  const cases = [...listConflictCases(run, maelstromRegisters), ...observations];
  return buildFindings(run, "not-linearizable", "error", cases);
}

/** The registers that are not linearizable, in the order in which they broke. */
function listViolations(registers: readonly RegisterResult[]) {
  const violations = registers.flatMap((register) => {
    const blocked = register.firstUnlinearizable;
    return register.valid === false && blocked !== null ? [{ register, blocked }] : [];
  });
  return violations.sort((a, b) => a.blocked.end.index - b.blocked.end.index);
}

/** A key with a known cause comes first. */
function listConflictCases(run: Run, registers: readonly RegisterResult[]): readonly (() => FindingCase)[] {
  const candidates = listViolations(registers).map(({ register, blocked }) => ({
    register,
    explain: lazily(() => explainConflict(run, register.key, blocked.end.index)),
  }));
  const lead =
    candidates.slice(0, MAX_LEAD_CANDIDATES).find(({ explain }) => explain().hasCause) ?? candidates[0];
  if (lead === undefined) return [];

  return [...new Set([lead, ...candidates])].map(({ register, explain }) => () => {
    const key = formatValue(register.key);
    const explained = explain();
    const isSequential = register === lead.register && isSequentiallyConsistent(register.ops);
    return {
      ...explained,
      label: phrase("label-key-and-headline", { key, headline: explained.headline }),
      details: isSequential ? [phrase("detail-sequentially-consistent", { key })] : [],
    };
  });
}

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
