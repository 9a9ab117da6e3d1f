/** Describes an operation or a message in terms of one written value or key. */
import { isSameDatum, parseElements } from "@gossip-glomers/checkers";
import {
  type Datum,
  isBetweenNodes,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { listEmbeddedNumbers } from "../evidence/carriers.ts";
import { nameClient } from "../evidence/operations.ts";
import { type Dissemination, ValueFlow } from "../evidence/value-flow.ts";
import { hasShortBody } from "../wording/body-excerpt.ts";
import { historyValue, type Phrase, phrase } from "../wording/phrase.ts";
import { appendDeliveryOutcome } from "./quoted-steps.ts";

/**
 * Returns a phrase such as `c1 sends value 5 to n0`, or `c2 reads from n1: value 5 is missing`. In a history
 * without a trace, the phrase names no node.
 */
export function describeElement(run: Run, operation: Operation, element: Datum): Phrase | undefined {
  const { f, type, index, value } = operation;
  const node = run.operationEvents.get(index)?.node ?? null;
  const params = { client: nameClient(run, operation), node, value: historyValue(element) };
  if (f === "read") {
    if (type !== "ok") return undefined;
    const found = classifyPresence(parseElements(operation), element);
    return phrase("step-reads-value", { ...params, found });
  }
  if (type === "invoke") return phrase("step-gives-value", { ...params, value: historyValue(value) });
  return type === "ok" ? phrase("step-acknowledges", { node }) : undefined;
}

function classifyPresence(
  values: readonly Datum[],
  element: Datum,
): "present" | "missing" | "string" | "nested" {
  if (values.some((value) => isSameDatum(value, element))) return "present";
  if (typeof element !== "number") return "missing";
  if (values.includes(String(element))) return "string";
  const isNested = values.some(
    (value) => typeof value === "object" && listEmbeddedNumbers(value).includes(element),
  );
  return isNested ? "nested" : "missing";
}

/** Describes whether a message carries the value. Returns undefined if the trace is inconclusive. */
export function describeDissemination(
  run: Run,
  message: SendEvent,
  dissemination: Dissemination,
): Phrase | undefined {
  const flow = ValueFlow.of(run);
  const { id, dest: to } = message;
  const from = senderOf(message);
  if (!dissemination.messages.includes(message)) {
    if (!flow.hasCarrierType(message) || flow.isForOneValue(message)) return undefined;
    const { value } = dissemination.writtenValue;
    return appendDeliveryOutcome(
      run,
      id,
      phrase("step-sends-without", { from, to, type: typeOf(message), value }),
    );
  }
  if (!dissemination.isCertain) return undefined;
  const isRepeat = dissemination.messages.some(
    (earlier) =>
      senderOf(earlier) === from &&
      earlier.dest === to &&
      flow.messageIndex.arrivalPosition(earlier) < flow.messageIndex.sendPosition(message),
  );
  const carries = phrase(isRepeat ? "step-carries-value-again" : "step-carries-value", { from, to });
  return appendDeliveryOutcome(run, id, carries);
}

/** Summarises a message that is too long to quote, showing only its values for `key`. */
export function describeKeyValues(run: Run, message: SendEvent, key: string): Phrase | undefined {
  if (hasShortBody(message) || !isBetweenNodes(message)) return undefined;
  const carried = ValueFlow.of(run).carriedBy(message);
  const values = carried.filter((written) => written.key === key).map(({ value }) => value);
  if (values.length === 0) return undefined;
  const summary = phrase("step-sends-key", { from: senderOf(message), to: message.dest, key, values });
  return appendDeliveryOutcome(run, message.id, summary);
}
