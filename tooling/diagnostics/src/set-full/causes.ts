/** Why nodes lack a value of a set: what only sets have comes before what may go wrong with any fact (../causes/why-missing.ts). */

import type { Explanation, Missing } from "../causes/missing.ts";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import { whyMissing } from "../causes/why-missing.ts";
import { callContains, listServiceCalls } from "../evidence/service-calls.ts";
import { replyStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { whyAskedForTooLittle } from "./asked.ts";
import { whyLostAtService } from "./at-service.ts";
import { type NodeReads, numbersIn } from "./node-reads.ts";

interface SetExplanation extends Explanation {
  /** What a client suffers, if that is more than that the value is missing. */
  readonly headline?: Claim;
}

export function whyLacking(missing: Missing, reads: NodeReads): SetExplanation {
  return (
    shownOtherwise(missing, reads) ??
    whyLostAtService(missing) ??
    whyCached(missing, reads) ??
    whyAskedForTooLittle(missing) ??
    whyMissing(missing)
  );
}

/** A service holds the value, and a node that reads from there did not ask again. */
function whyCached({ flow: { run }, fact, lacking: [node = ""] }: Missing, reads: NodeReads) {
  const last = listServiceCalls(run).findLast((call) => call.node === node && call.type === "read");
  const stored = listServiceCalls(run).findLast(
    ({ key, type, isOk: isDone }) => key === last?.key && type !== "read" && isDone,
  );
  const read = reads.of(node).at(-1)?.completion;
  const why =
    read && callContains(stored, fact.value) && !callContains(last, fact.value)
      ? explainReadWithoutServiceCall(run, read)
      : undefined;
  return why && { link: { kind: "inside", node } as const, ...why };
}

/** A node shows the text "5" for the number 5, or a list or an object with 5 in it as if that were a value. */
function shownOtherwise(
  { flow: knowledge, fact, lacking }: Missing,
  reads: NodeReads,
): SetExplanation | undefined {
  const { value } = fact;
  for (const node of lacking) {
    const all = reads.of(node);
    const odd = all.at(-1)?.values.find((one) => numbersIn(one).includes(value));
    const read = all.find(({ values }) => odd !== undefined && values.includes(odd));
    if (read === undefined || odd === undefined) continue;
    const isText = odd === String(value);
    const words = isText ? { phrase: phrase("step-read-with-string", { node, value }) } : {};
    return {
      link: { kind: "inside", node },
      headline: isText
        ? { kind: "shows-a-text", node, value }
        : { kind: "shows-as-one", node, value: historyValue(odd) },
      claims: [],
      advice: isText ? phrase("advice-object-keys-are-strings") : phrase("advice-add-each-value"),
      steps: [replyStep(knowledge.run, read.completion, { ...words, isWrong: true, isGuilty: true })],
    };
  }
  return undefined;
}
