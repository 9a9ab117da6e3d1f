/** What nodes told each other of a value in a key, be that a message in a log: too often, in vain, or never. */

import type { Run } from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { isBetweenNodes } from "../evidence/journal.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export const TELL_ALL: Phrase = phrase("advice-tell-all-or-ask");

/** Why a node never heard of a value that another one had; undefined if it may have. */
export function whyUntold(run: Run, fact: WrittenValue, from: string, to: string): Cause | undefined {
  const knowledge = ValueFlow.of(run);
  if (![...run.messages.values()].some(isBetweenNodes)) return explainIsolatedNodes(run, from, TELL_ALL);
  const told = knowledge
    .transmissionsFrom(from)
    .flatMap(({ message, values: facts }) => (facts.includes(fact) ? message : []));
  const tries = told.filter(({ dest }) => dest === to);
  const way = { from, to, key: fact.key ?? "", value: fact.value };
  if (tries.length > 0 && tries.every(({ id }) => run.drops.has(id))) {
    const lost = { times: tries.length, messages: tries.slice(-1).map(({ id }) => id) };
    return cause({ kind: "told-and-lost", ...way, ...lost }, phrase("advice-resend", { hasSync: false }));
  }
  if (tries.length > 0 || !knowledge.isProtocolUnderstood) return undefined;
  return cause({ kind: told.length > 0 ? "told-others" : "told-no-node", ...way }, TELL_ALL);
}
