/**
 * Verifies a report's findings and message counts. For a small run, also verifies the story of the whole run.
 */
import {
  countConversation,
  describeUnansweredRequests,
  expandToWholeRun,
  type Finding,
} from "@gossip-glomers/diagnostics";
import {
  readRawTrace,
  type ValueDecoder,
  type Verification,
  verifyConversation,
  verifyFact,
  verifyFindings,
  verifySteps,
  verifyWholeRun,
} from "@gossip-glomers/diagnostics/testing/proofs";
import type { Run } from "@gossip-glomers/trace";

/** @param events - the full trace, if `run` records only a part of what happened */
export function verifyReport(
  run: Run,
  findings: readonly Finding[],
  decodeValues: ValueDecoder,
  events: Run["events"] = run.events,
): Verification {
  const raw = readRawTrace(events, decodeValues);
  const verified = verifyFindings(findings, events, decodeValues);
  const problems = [...verified.problems, ...verifyConversation(countConversation(run), raw)];
  // The naive proof cannot tell for which request a misaddressed or late reply was meant.
  const hasStrayReplies = findings.some(({ kind }) => kind === "unheard-answer" || kind === "late-reply");
  if (!hasStrayReplies)
    problems.push(...describeUnansweredRequests(run).flatMap((fact) => verifyFact(fact, raw)));
  const whole = findings[0] && expandToWholeRun(run, findings[0], "full-report");
  if (whole)
    problems.push(...verifyWholeRun(whole.story.steps, events), ...verifySteps(whole.story.steps, raw));
  return { ...verified, problems };
}
