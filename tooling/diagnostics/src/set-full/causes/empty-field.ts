/**
 * Recognises gossip whose payload is always empty, such as `{"type":"gossip","items":{}}`. JavaScript serializes
 * a `Set` that way, and Go a struct without exported fields.
 */
import { bodyField, groupBy, type Run, typeOf } from "@gossip-glomers/checkers";
import { isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../../evidence/journal.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** Fewer messages may be empty because there was nothing to send yet. */
const MIN_EMPTY_MESSAGES = 3;

/** @param add a client's request, after which its receiver had a value to send */
export function explainEmptyField(run: Run, add: SendEvent): Omit<MissingValueCause, "site"> | undefined {
  const addPosition = Journal.of(run).arrivalPosition(add);
  const isSentAfterAdd = (message: SendEvent) =>
    message.src === add.dest && Journal.of(run).sendPosition(message) > addPosition;

  for (const [type, messages] of groupBy([...run.messages.values()].filter(isBetweenNodes), typeOf)) {
    const example = messages.find(isSentAfterAdd);
    if (example === undefined || !isExactRecord(example.body) || messages.length < MIN_EMPTY_MESSAGES)
      continue;

    for (const field of Object.keys(example.body)) {
      const json = printField(example, field);
      const isEmpty = json === "{}" || json === "[]";
      if (!isEmpty || messages.some((message) => printField(message, field) !== json)) continue;

      const count = messages.length;
      const claim: Claim = { kind: "field-always-empty", type, field, json, count, messages: [example.id] };
      const advice = json === "{}" ? phrase("advice-send-set-as-list") : undefined;
      return { claims: [claim], advice, rootCause: example };
    }
  }
  return undefined;
}

function printField(message: SendEvent, field: string): string {
  return printExactJson(bodyField(message, field) ?? null);
}
