/** Recognises a node that returns the value in the wrong form: as a string, or inside a nested list or object. */
import { replyStep } from "../../steps/steps.ts";
import { historyValue, phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import { listEmbeddedNumbers } from "../node-reads.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

export function explainWrongType(missing: MissingValue): MissingValueCause | undefined {
  const { flow, value, lackingNodes, readsAt } = missing;
  for (const node of lackingNodes) {
    const reads = readsAt(node);
    const element = reads.at(-1)?.values.find((returned) => listEmbeddedNumbers(returned).includes(value));
    if (element === undefined) continue;
    const firstRead = reads.find(({ values }) => values.includes(element));
    if (firstRead === undefined) continue;

    const site = { kind: "node", node } as const;
    const step = replyStep(flow.run, firstRead.completion, { isWrong: true, isGuilty: true });
    if (element === String(value)) {
      return {
        site,
        headline: { kind: "number-returned-as-string", node, value },
        claims: [],
        advice: phrase("advice-object-keys-are-strings"),
        steps: [{ ...step, phrase: phrase("step-read-with-string", { node, value }) }],
      };
    }
    if (typeof element === "string") continue;
    return {
      site,
      headline: { kind: "collection-returned-as-value", node, value: historyValue(element) },
      claims: [],
      advice: phrase("advice-add-each-value"),
      steps: [step],
    };
  }
  return undefined;
}
