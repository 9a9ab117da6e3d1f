/** Recognises a request type that never gets a reply, because its handler is missing or does not reply. */

import { findWorkingType, hasAnsweredOnlyInit, isUnansweredType } from "@gossip-glomers/checkers";
import { type ClientRequest, type Run, typeOf } from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";

/** Returns a headline if no request of this type was ever answered, and otherwise null. */
export function describeUnansweredType(run: Run, { node, request }: ClientRequest): HeadlinePhrase | null {
  const type = typeOf(request);
  if (!isUnansweredType(run, type)) return null;
  const answered = findWorkingType(run, type);
  if (answered !== undefined) return phrase("type-never-answered", { request: type, answered });
  return hasAnsweredOnlyInit(run, node) ? phrase("replied-only-to-init", { node, type }) : null;
}
