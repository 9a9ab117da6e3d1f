/** Verifies all that a report is made of: its findings, its counts of messages, and a small run in full. */
import {
  countConversation,
  describeUnansweredRequests,
  expandToWholeRun,
  type Finding,
} from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/history";
import { verifyConversation } from "../../../diagnostics/test/proofs/messages.ts";
import { verifyFact } from "../../../diagnostics/test/proofs/proofs.ts";
import { readRawTrace, type ValueDecoder } from "../../../diagnostics/test/proofs/raw-trace.ts";
import { verifySteps } from "../../../diagnostics/test/proofs/steps.ts";
import { type Verification, verifyFindings } from "../../../diagnostics/test/proofs/verify-findings.ts";
import { verifyWholeRun } from "../../../diagnostics/test/proofs/whole-run.ts";

export function verifyReport(
  run: Run,
  findings: readonly Finding[],
  decodeValues: ValueDecoder,
): Verification {
  const raw = readRawTrace(run.events, decodeValues);
  const verified = verifyFindings(findings, run.events, decodeValues);
  const problems = [...verified.problems, ...verifyConversation(countConversation(run), raw)];
  // The naive proof cannot tell for which request a misaddressed or late reply was meant.
  const hasStrayReplies = findings.some(({ kind }) => kind === "unheard-answer" || kind === "late-reply");
  if (!hasStrayReplies)
    problems.push(...describeUnansweredRequests(run).flatMap((fact) => verifyFact(fact, raw)));
  const whole = findings[0] && expandToWholeRun(run, findings[0], "full-report");
  if (whole)
    problems.push(...verifyWholeRun(whole.story.steps, run.events), ...verifySteps(whole.story.steps, raw));
  return { ...verified, problems };
}
