/** The types with which proofs are declared. See proofs.ts for how they are used. */
import type { Params, PhraseId } from "../../src/wording/phrase.ts";
import type { RawMessage, RawTrace } from "./raw-trace.ts";

/** Maps the path of a param to the reason why a fact can stay true if that param changes. */
type Exemptions = { readonly [path: string]: string };

/**
 * @param shown the messages in the fact's story. Words such as "the read" or "that request" refer to these
 * messages.
 */
type Predicate<Fact> = (fact: Fact, raw: RawTrace, shown: readonly RawMessage[]) => boolean;

/** Decides whether a fact is true of a trace. */
export type Proof<Id extends PhraseId> = Predicate<Params[Id]> & { readonly exemptions?: Exemptions };

export type Proofs = { readonly [Id in PhraseId]?: Proof<Id> };

/** Exempts params from falsification. Use it only for a param that states nothing by itself. */
export function exempting<Fact>(exemptions: Exemptions, proof: Predicate<Fact>): Predicate<Fact> {
  const copy: Predicate<Fact> = (fact, raw, shown) => proof(fact, raw, shown);
  return Object.assign(copy, { exemptions });
}
