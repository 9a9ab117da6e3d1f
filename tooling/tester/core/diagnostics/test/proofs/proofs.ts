/**
 * Verifies facts against the raw trace.
 *
 * A fact that is copied from a message, call or fault of the model is true by construction. A fact about all of
 * them, with a word such as "never", "only" or "all", needs a proof, and so does one with "received", "accepted" or
 * "left out". A proof is a naive predicate that shares no code with the explanation. The proofs are tested in turn:
 * each must reject its fact once any one param is falsified.
 */

import {
  isAdvice,
  type Params,
  type Phrase,
  type PhraseId,
  type PhraseOf,
} from "../../src/wording/phrase.ts";
import { render } from "../../src/wording/render.ts";
import { COUNTER_PROOFS } from "./counter.ts";
import { EXIT_PROOFS } from "./exits.ts";
import { falsify } from "./falsify.ts";
import { KAFKA_PROOFS } from "./kafka.ts";
import { LOST_WRITE_PROOFS } from "./lost-writes.ts";
import { MESSAGE_PROOFS } from "./messages.ts";
import type { Proof, Proofs } from "./proof.ts";
import type { RawMessage, RawTrace } from "./raw-trace.ts";
import { REGISTER_PROOFS } from "./registers.ts";
import { RESTATEMENTS } from "./restatements.ts";
import { SERVICE_PROOFS } from "./service.ts";
import { SET_PROOFS } from "./set-full.ts";
import { SILENCE_PROOFS } from "./silences.ts";
import { TRANSACTION_PROOFS } from "./transactions.ts";
import { TRIAGE_PROOFS } from "./triage.ts";

const PROOFS: Proofs = {
  ...LOST_WRITE_PROOFS,
  ...MESSAGE_PROOFS,
  ...SERVICE_PROOFS,
  ...TRIAGE_PROOFS,
  ...EXIT_PROOFS,
  ...SILENCE_PROOFS,
  ...SET_PROOFS,
  ...COUNTER_PROOFS,
  ...KAFKA_PROOFS,
  ...REGISTER_PROOFS,
  ...TRANSACTION_PROOFS,
};

const REFUTABLE_WORDS = /\b(never|only|all|always|every|no|none|nobody|received|accepted|left out)\b/gi;

/** Holds "id path" for each param that a proof is known to check. Proofs are slow, so once is enough. */
const checkedParams = new Set<string>();

/**
 * Returns an error message if the fact is false, a required proof is missing, or the proof ignores a param.
 */
export function verifyFact(
  fact: Phrase,
  raw: RawTrace,
  shown: readonly RawMessage[] = [],
): readonly string[] {
  const problem = hasProof(fact) ? runProof(fact, raw, shown) : demandProof(fact);
  return problem === undefined ? [] : [`${problem}: ${render(fact)} ${JSON.stringify(fact)}`];
}

export function hasProof({ id }: Phrase): boolean {
  return id in PROOFS;
}

function runProof<Id extends PhraseId>(
  { id, params }: PhraseOf<Id>,
  raw: RawTrace,
  shown: readonly RawMessage[],
): string | undefined {
  const proof: Proof<Id> | undefined = PROOFS[id];
  if (proof === undefined || !proof(params, raw, shown)) return "False";

  // A falsified param may name a field or a case that does not exist, on which a naive proof throws.
  const isRejected = (variant: Params[Id]): boolean => {
    try {
      return !proof(variant, raw, shown);
    } catch {
      return true;
    }
  };
  const unchecked: string[] = [];
  for (const { path, variants } of falsify(params)) {
    if (path in (proof.exemptions ?? {}) || checkedParams.has(`${id} ${path}`)) continue;
    if (variants.some(isRejected)) checkedParams.add(`${id} ${path}`);
    else unchecked.push(path);
  }
  return unchecked.length === 0 ? undefined : `The proof ignores ${unchecked.join(", ")}`;
}

/**
 * Requires a proof if the fact uses `REFUTABLE_WORDS`. Ignores words inside params, because those may quote a
 * node or a client.
 */
function demandProof(fact: Phrase): string | undefined {
  if (isAdvice(fact) || RESTATEMENTS.has(fact.id)) return undefined;
  const params = JSON.stringify(fact.params, (name, param: unknown) => (name === "id" ? undefined : param));
  const quotedCount = params.match(REFUTABLE_WORDS)?.length ?? 0;
  const count = render(fact).match(REFUTABLE_WORDS)?.length ?? 0;
  return count > quotedCount ? "No proof" : undefined;
}
