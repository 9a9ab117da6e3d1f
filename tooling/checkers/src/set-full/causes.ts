/** Why nodes lack a value of a set: what only sets have comes before what may go wrong with any fact (../causes/why-missing.ts). */
import type { Claim } from "../causes/claims.ts";
import type { Explanation, Missing } from "../causes/missing.ts";
import { didNotAsk, has, whyLostAtService } from "../causes/service.ts";
import { whyMissing } from "../causes/why-missing.ts";
import { storeCalls } from "../evidence/store-calls.ts";
import { answerStep } from "../finding/steps.ts";
import { shown } from "../finding/words.ts";
import { whyAskedForTooLittle } from "./asked.ts";
import { type NodeReads, numbersIn } from "./node-reads.ts";

interface SetExplanation extends Explanation {
  /** What a client suffers, if that is more than that the value is missing. */
  readonly headline?: Claim;
}

export function whyLacking(missing: Missing, reads: NodeReads): SetExplanation {
  return (
    becameText(missing, reads) ??
    becamePart(missing, reads) ??
    whyLostAtService(missing) ??
    whyCached(missing, reads) ??
    whyAskedForTooLittle(missing) ??
    whyMissing(missing)
  );
}

/** A service holds the value, and a node that reads from there did not ask again. */
function whyCached({ knowledge: { run }, fact, lacking: [node = ""] }: Missing, reads: NodeReads) {
  const last = storeCalls(run).findLast((call) => call.node === node && call.type === "read");
  const stored = storeCalls(run).findLast(
    ({ key, type, isDone }) => key === last?.key && type !== "read" && isDone,
  );
  const read = reads.of(node).at(-1)?.completion;
  const why = read && has(stored, fact) && !has(last, fact) ? didNotAsk(run, read) : undefined;
  return why && { link: { kind: "inside", node } as const, ...why };
}

/** A node shows the text "5" for the number 5: in JSON the names of an object's fields are always texts. */
function becameText({ knowledge, fact, lacking }: Missing, reads: NodeReads): SetExplanation | undefined {
  const { value } = fact;
  const text = String(value);
  const node = lacking.find((name) => reads.of(name).at(-1)?.values.includes(text) === true) ?? "";
  const read = reads.of(node).find(({ values }) => values.includes(text));
  if (read === undefined) return undefined;
  const sentence = `${node} answers a read with "${text}", a string`;
  return {
    link: { kind: "inside", node },
    headline: { kind: "shows a text", node, value },
    claims: [],
    advice: "Object keys are always strings, in JSON and in JavaScript: convert them back to numbers.",
    steps: [answerStep(knowledge.run, read.completion, { sentence, isWrong: true, isGuilty: true })],
  };
}

/** A node was told of several values in a list, or of one in an object, and shows that as if it were a value. */
function becamePart(missing: Missing, reads: NodeReads): SetExplanation | undefined {
  const { knowledge, fact, lacking } = missing;
  for (const node of lacking) {
    const read = reads.of(node).at(-1);
    const whole = read?.values.find((one) => numbersIn(one).includes(fact.value));
    if (read === undefined || whole === undefined) continue;
    return {
      link: { kind: "inside", node },
      headline: { kind: "shows as one", node, text: shown(whole) },
      claims: [],
      advice: "Add each value in it.",
      steps: [answerStep(knowledge.run, read.completion, { isWrong: true, isGuilty: true })],
    };
  }
  return undefined;
}
