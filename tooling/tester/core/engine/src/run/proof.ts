/** Tells the findings that prove a bug from those that a delay can explain. */
import { type Finding, getTraits, isReasonForVerdict } from "@gossip-glomers/diagnostics";

/** Whether the finding fails the run, and CPU load cannot have caused it. */
export function provesBug(finding: Finding): boolean {
  return isReasonForVerdict(finding) && !getTraits(finding).mayBeDueToLoad;
}

/**
 * Whether the finding proves a bug even if the node never got something that it waited for. A correct node may
 * then hang, refuse requests or exit, but it gives no wrong answer.
 */
export function isWrongAnswer(finding: Finding): boolean {
  const { absence, question } = getTraits(finding);
  return provesBug(finding) && absence === null && question !== "crash" && question !== "deadlock";
}
