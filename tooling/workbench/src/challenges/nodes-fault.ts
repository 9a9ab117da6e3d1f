/** Tells the failures that a busy machine can cause from those that it cannot. */
import { type Finding, rulesOutBusyMachine } from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";

/**
 * Load only delays messages. So it can make a reply or an update late or missing, and make nodes resend. It
 * cannot cause a crash, malformed output or a wrong answer.
 */
const DELAY_KINDS: ReadonlySet<string> = new Set([
  "busy-machine",
  "empty-transaction-graph",
  "flood",
  "late-reply",
  "lost-element",
  "lost-write",
  "never-ok",
  "no-final-read",
  "nothing-polled",
  "nothing-to-check",
  "outage",
  "silent-node",
  "stale-element",
  "unanswered",
  "unavailable",
  "unexpected-exception",
  "unresponsive",
  "unseen",
  "wrong-total",
]);

/** Whether the run proves a bug in the node, however busy the machine was. */
export function isNodesFault(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed") return outcome.isNodesFault === true;
  const { nodeExited, valid, findings } = outcome.judged;
  return nodeExited || (valid === false && findings.some(provesBug));
}

export function provesBug(finding: Finding): boolean {
  if (finding.severity !== "error") return false;
  return !DELAY_KINDS.has(finding.kind) || rulesOutBusyMachine(finding);
}
