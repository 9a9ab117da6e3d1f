/**
 * Finds nodes that never answer one type of request. The checkers miss this, because a timeout is consistent
 * with any history.
 */
import { isAskedAgain } from "@gossip-glomers/checkers";
import {
  type ClientRequest,
  clientRequests,
  findOutcome,
  mayHaveReply,
  type Run,
  typeOf,
} from "@gossip-glomers/trace";
import type { LabelledViolation } from "./requirement-violation.ts";

/**
 * A single ignored request is tolerated, because a node may drop a request during startup. The client sends
 * its next request after a 5 s timeout.
 */
const MIN_IGNORED_REQUESTS = 2;

export function findIgnoredRequests(run: Run): LabelledViolation | null {
  // Ignore the final phase: a reply from an idle cluster does not make up for a whole run of timeouts.
  const end = run.history.find(isAskedAgain)?.time ?? Number.POSITIVE_INFINITY;
  const asked = clientRequests(run).filter(({ request }) => request.at < end);
  for (const [type, ofType] of Map.groupBy(asked, ({ request }) => typeOf(request))) {
    const silent = [...Map.groupBy(ofType, ({ node }) => node)].filter(([, requests]) =>
      areIgnored(run, requests),
    );
    if (silent.length === 0) continue;
    const nodes = new Intl.ListFormat("en-GB").format(silent.map(([node]) => node).sort());
    const count = silent.reduce((sum, [, requests]) => sum + requests.length, 0);
    return {
      check: "ignored-requests",
      label: `unanswered ${type} requests`,
      headline: `${nodes} never replied to any ${type} request.`,
      because: `All ${count} ${type} requests to ${nodes} timed out, in a run without faults. The history is valid only because each may or may not have taken effect.`,
      request: Math.min(...silent.flatMap(([, [first]]) => first?.request.id ?? [])),
      messages: [],
    };
  }
  return null;
}

function areIgnored(run: Run, requests: readonly ClientRequest[]): boolean {
  if (requests.length < MIN_IGNORED_REQUESTS || requests.some(({ reply }) => reply !== undefined))
    return false;
  // A reply may be missing from the history, so check the message index too. Do this last, because the
  // index is costly to build.
  return requests.every(({ request }) => !mayHaveReply(findOutcome(run, request)));
}
