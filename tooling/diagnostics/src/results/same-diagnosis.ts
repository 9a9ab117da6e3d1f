/**
 * Decides whether two runs show the same bug, so that a shrinker does not wander off to another one.
 *
 * Nodes, values and counts differ between two runs of one bug. The kind of the finding and its cause do not.
 */
import type { Finding } from "../finding.ts";
import { CLAIM_WORDING } from "../wording/claim.ts";
import type { Phrase } from "../wording/phrase.ts";

type Diagnosis = Pick<Finding, "kind" | "story">;

/** If the original names no cause, any finding of its kind matches: a smaller run may well reveal one. */
export function hasSameDiagnosis(original: Diagnosis, candidate: Diagnosis): boolean {
  if (original.kind !== candidate.kind) return false;
  const cause = identifyCause(original);
  return cause === null || cause === identifyCause(candidate);
}

/**
 * Returns a string that is equal for equal causes, or null if the story states no cause. Only a claim counts
 * as a cause, because advice states nothing about the run.
 */
function identifyCause({ kind, story }: Diagnosis): string | null {
  const { headline, because } = story.phrases;
  const firstClaim = because.find(({ id }) => Object.hasOwn(CLAIM_WORDING, id));
  // A crash is identified by its line.
  if (firstClaim?.id === "raised-at") return `${firstClaim.params.file}:${firstClaim.params.line}`;
  // For these kinds the headline has the error or the wrong field, and the claims are only circumstances.
  if (kind === "exited" || kind === "malformed-reply") return identifyHeadline(headline);
  // A small run has too few messages to prove which of them carry a write.
  if (firstClaim?.id === "write-possibly-lost") return "write-lost";
  return firstClaim?.id ?? null;
}

/** The name of a param of any phrase. */
type ParamName<P = Phrase> = P extends { readonly params: infer Params } ? keyof Params : never;

/** The node, and the wrong value in a malformed reply. */
const VARYING_PARAMS: ReadonlySet<string> = new Set(["node", "found"] satisfies ParamName[]);

/** Leaves out what varies between runs: the params above, and all numbers. */
function identifyHeadline(headline: Phrase): string {
  const text = JSON.stringify(headline, (name, param: unknown) =>
    VARYING_PARAMS.has(name) ? undefined : param,
  );
  return text.replace(/\d+/g, "");
}
