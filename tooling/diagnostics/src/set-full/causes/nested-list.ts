/**
 * Recognises a node that adds a whole list to its set, where it should add each value in the list.
 *
 *     n0 → n1   gossip    values [4, 5]
 *     n1 → c2   read_ok   messages [1, 2, [4, 5]]
 *
 * The evidence is a list or an object in the node's last read that contains the missing number.
 */
import type { Datum } from "@gossip-glomers/history";
import { replyStep } from "../../steps/steps.ts";
import { historyValue, phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import { listEmbeddedNumbers } from "../node-reads.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

export function explainNestedList(missing: MissingValue): MissingValueCause | undefined {
  const { flow, value, lackingNodes, readsAt } = missing;
  for (const node of lackingNodes) {
    const reads = readsAt(node);
    const collection = reads.at(-1)?.values.find((element) => isCollectionWith(element, value));
    if (collection === undefined) continue;
    const firstReadWithIt = reads.find(({ values }) => values.includes(collection));
    if (firstReadWithIt === undefined) continue;

    return {
      site: { kind: "node", node },
      headline: { kind: "collection-returned-as-value", node, value: historyValue(collection) },
      claims: [],
      advice: phrase("advice-add-each-value"),
      steps: [replyStep(flow.run, firstReadWithIt.completion, { isWrong: true, isGuilty: true })],
    };
  }
  return undefined;
}

function isCollectionWith(element: Datum, value: number): boolean {
  return typeof element === "object" && listEmbeddedNumbers(element).includes(value);
}
