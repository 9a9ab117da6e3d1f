/** Explains a type of request that is never answered. Its handler is missing, or does not send its reply. */

import { findWorkingType, isUnansweredType } from "@gossip-glomers/checkers";
import { type ClientRequest, isClient, Journal, type Run, typeOf } from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";

/** Returns a headline if no request of this type was ever answered, and otherwise null. */
export function findTypePattern(run: Run, { node, request }: ClientRequest): HeadlinePhrase | null {
  const type = typeOf(request);
  if (!isUnansweredType(run, type)) return null;
  const answered = findWorkingType(run, type);
  if (answered === undefined) return findOnlyInitAnswered(run, node, type);
  return phrase("type-never-answered", { request: type, answered });
}

/**
 * Recognises a node that replied to `init` and to nothing else. This covers echo and unique-ids, which have
 * no second request type to compare with, and nodes written for a different workload.
 */
function findOnlyInitAnswered(run: Run, node: string, type: string): HeadlinePhrase | null {
  const replies = Journal.of(run)
    .sentBy(node)
    .filter(({ dest }) => isClient(dest));
  if (replies.length === 0 || replies.some((reply) => typeOf(reply) !== "init_ok")) return null;
  return phrase("replied-only-to-init", { node, type });
}
