/**
 * Some workloads end with a read on each node. Warns if such a read failed, because that node's final state
 * is then unchecked.
 */

import type { Call, Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { nameNode } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";

export function warnOfFailedFinalReads(run: Run, finalReads: readonly Call[]): readonly Finding[] {
  if (finalReads.every(isSuccessful)) return [];
  if (!finalReads.some(isSuccessful)) {
    return buildFindings(run, "no-final-read", "warning", [{ headline: phrase("no-final-read") }]);
  }
  const cases: FindingCase[] = [];
  for (const [node, reads] of Map.groupBy(finalReads, ({ invocation }) => nameNode(run, invocation))) {
    const [first] = reads;
    if (first === undefined || reads.some(isSuccessful)) continue;
    const { invocation, completion } = first;
    const steps = [requestStep(run, invocation)];
    if (completion !== null) steps.push(replyStep(run, completion));
    cases.push(buildCase({ headline: phrase("last-read-failed", { node }), steps, at: invocation.time }));
  }
  return buildFindings(run, "no-final-read", "warning", cases);
}

function isSuccessful({ completion }: Call): boolean {
  return completion?.type === "ok";
}
