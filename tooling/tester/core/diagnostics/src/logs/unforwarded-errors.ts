/**
 * Searches the nodes' logs for our library's warning that a handler let a call's definite error escape. The
 * client then gets error 13, which is never wrong, so the run may pass with many unknown outcomes.
 */
import type { Run } from "@gossip-glomers/trace";
import { type PhraseOf, phrase } from "../wording/phrase.ts";
import { listEntriesByNode } from "./entries.ts";

const WARNING = /The handler for (\w+) did not catch error (\d+) /;

/** Describes the first such warning, or returns null if there is none. */
export function describeUnforwardedError(run: Run): PhraseOf<"error-not-forwarded"> | null {
  for (const [node, entries] of listEntriesByNode(run)) {
    for (const { line } of entries) {
      const [, type, code] = WARNING.exec(line) ?? [];
      if (type !== undefined) return phrase("error-not-forwarded", { node, type, code: Number(code) });
    }
  }
  return null;
}
