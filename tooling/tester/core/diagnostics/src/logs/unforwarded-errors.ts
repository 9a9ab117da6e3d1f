/**
 * Searches the nodes' logs for our library's warning that a handler let a call's definite error escape. The
 * client then gets error 13, which is never wrong, so the run may pass with many unknown outcomes.
 */
import { type Run, STATE_ERROR_CODES } from "@gossip-glomers/trace";
import { clientsExpectStateErrors } from "../evidence/operations.ts";
import { type PhraseOf, phrase } from "../wording/phrase.ts";
import { listEntriesByNode } from "./entries.ts";

const WARNING = /The handler for (\w+) did not catch error (\d+) /;

/** Describes the first such warning about an error that the clients could use, or returns null. */
export function describeUnforwardedError(run: Run): PhraseOf<"error-not-forwarded"> | null {
  for (const [node, entries] of listEntriesByNode(run)) {
    for (const { line } of entries) {
      const [, type, code] = WARNING.exec(line) ?? [];
      if (type === undefined) continue;
      if (STATE_ERROR_CODES.has(Number(code)) && !clientsExpectStateErrors(run)) continue;
      return phrase("error-not-forwarded", { node, type, code: Number(code) });
    }
  }
  return null;
}
