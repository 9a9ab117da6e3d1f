/**
 * Explains a malformed reply by quoting it beside the expected shape.
 *
 *     reply:      {"type": "poll_ok", "msgs": {"k": [1, 2, 3]}}
 *     expected:   {"type": "poll_ok", "msgs": {key: [[offset, value], …]}}
 *
 * Maelstrom treats such a reply as missing, and does not mention it as long as other operations succeed. The
 * client has already rejected the reply. schema-violation.ts determines why, and this file describes the
 * result.
 */

import {
  bodyField,
  type ExactJson,
  findLastExchange,
  isClient,
  type Operation,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import { findReplier, quoteReplyInException } from "../exceptions/client-failure.ts";
import { parseMaelstromViolation, readQuotedReply, readQuotedRequest } from "../exceptions/maelstrom-text.ts";
import { sketchReply } from "../exceptions/reply-shapes.ts";
import { findSchemaViolation, type InvalidReply } from "../exceptions/schema-violation.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps, type MessageView } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { bodyValue, type Phrase, type PhraseOf, phrase } from "../wording/phrase.ts";

/**
 * Field names are shortened to this many words to fit in a headline. A node can use arbitrary text as a name.
 */
const MAX_FIELD_NAME_WORDS = 2;

const UNUSABLE = phrase("advice-maelstrom-cannot-use-reply");

/** @param operations the operations that ended with a malformed reply */
export function explainMalformedReplies(run: Run, operations: readonly Operation[]): readonly Finding[] {
  const identifyGroup = (op: Operation) => `${findReplier(run, op)} ${op.f}`;
  return buildFindingsByNode(run, "malformed-reply", "warning", operations, identifyGroup, (op) => {
    const { request, reply } = findLastExchange(run, op);
    if (request === undefined || reply === undefined) return explainFromHistory(run, op);
    const invalid = findSchemaViolation(run, request, reply);
    return invalid === null
      ? explainFromHistory(run, op)
      : explainFromTrace(run, op, request, reply, invalid);
  });
}

function explainFromTrace(
  run: Run,
  op: Operation,
  request: SendEvent,
  reply: SendEvent,
  invalid: InvalidReply,
): FindingCase {
  // Show the request's type if it differs from the operation's name: Kafka's `assign` sends
  // `list_committed_offsets`.
  const viewMessage = (message: SendEvent): MessageView =>
    message === request && typeOf(request) !== op.f ? { focus: { on: "type" } } : {};
  return buildCase({
    headline: describeViolation(request, reply, invalid),
    facts: describeExtraField(invalid),
    advice: [
      ...adviseOnViolation(invalid),
      // Do not mention Maelstrom for a custom workload. Only custom workloads set `run.replies`.
      run.replies === undefined ? UNUSABLE : phrase("advice-reply-counts-as-none"),
    ],
    steps: listWitnessSteps(run, { messages: [request], symptom: reply, viewMessage }),
    details: [quoteReply(reply), quoteExpectedReply(request, invalid)],
    at: op.time,
    signature: identifyViolation(request, invalid),
    node: senderOf(reply),
    operations: [op.index],
  });
}

export type ViolationPhrase = PhraseOf<
  "reply-has-wrong-type" | "reply-lacks-field" | "reply-has-extra-field" | "reply-has-wrong-value"
>;

/** The sentences about a reply that breaks its schema. */
interface InvalidReplyDescription {
  readonly headline: ViolationPhrase;
  readonly facts: readonly Phrase[];
  readonly advice: readonly Phrase[];
  readonly returned: Phrase;
  readonly expected: Phrase;
}

/**
 * Describes how a reply violates its schema. The reply need not have been sent. Returns null for a valid
 * reply. Also returns null if the requester is not a client, because we know only the client schemas.
 */
export function describeInvalidReply(
  run: Run,
  request: SendEvent,
  reply: SendEvent,
): InvalidReplyDescription | null {
  const invalid = isClient(request.src) ? findSchemaViolation(run, request, reply) : null;
  if (invalid === null) return null;
  return {
    headline: describeViolation(request, reply, invalid),
    facts: describeExtraField(invalid),
    advice: adviseOnViolation(invalid),
    returned: phrase("detail-returned-reply", { text: truncateLine(printExactJson(reply.body)) }),
    expected: quoteExpectedReply(request, invalid),
  };
}

function quoteExpectedReply(request: SendEvent, { shape }: InvalidReply): Phrase {
  return phrase("detail-expected-reply", { text: sketchReply(`${typeOf(request)}_ok`, shape) });
}

function identifyViolation(request: SendEvent, { violation }: InvalidReply): string {
  return `${typeOf(request)} ${violation.problem} ${"field" in violation ? violation.field : ""}`;
}

function describeViolation(
  request: SendEvent,
  reply: SendEvent,
  { violation }: InvalidReply,
): ViolationPhrase {
  const params = { node: senderOf(reply), type: typeOf(request) };
  if (violation.problem === "wrong-type") {
    return phrase("reply-has-wrong-type", { ...params, found: bodyValue(bodyField(reply, "type")) });
  }
  const name = firstWords(violation.field, MAX_FIELD_NAME_WORDS);
  switch (violation.problem) {
    case "missing-field":
      return phrase("reply-lacks-field", { ...params, name });
    case "extra-field":
      return phrase("reply-has-extra-field", { ...params, name });
    default:
      return phrase("reply-has-wrong-value", { ...params, name, found: bodyValue(violation.value) });
  }
}

function describeExtraField({ violation, additionalExtraField }: InvalidReply): readonly Phrase[] {
  if (additionalExtraField === undefined) return [];
  const id = violation.problem === "missing-field" ? "reply-has-field-instead" : "reply-also-has-extra-field";
  return [phrase(id, { name: firstWords(additionalExtraField, MAX_FIELD_NAME_WORDS) })];
}

function adviseOnViolation({ violation, shape }: InvalidReply): readonly Phrase[] {
  switch (violation.problem) {
    case "wrong-type":
      return [phrase("advice-reply-type")];
    case "missing-field":
    case "extra-field":
      return [];
    default: {
      // Default to "integer", because only `msg_id` and `in_reply_to` are missing from `shape`.
      const { sketch = "integer", entry } = shape[violation.field] ?? {};
      const isAboutEntry = violation.problem === "wrong-entry" && entry !== undefined;
      return isAboutEntry
        ? [phrase("advice-entry-shape", { text: entry })]
        : adviseOnValue(violation.value, sketch);
    }
  }
}

/** @param sketch the form that the value should have, as in reply-shapes.ts */
function adviseOnValue(value: ExactJson, sketch: string): readonly Phrase[] {
  const expectsNumber = /^(integer|number)/.test(sketch);
  if (expectsNumber && typeof value === "bigint") return [phrase("advice-integer-too-large")];
  return [phrase("advice-field-shape", { text: sketch })];
}

/** Explains the reply from the history's exception, when the messages are unavailable. */
function explainFromHistory(run: Run, op: Operation): FindingCase {
  const { reply } = findLastExchange(run, op);
  const quote = reply === undefined ? quoteReplyInException(op) : quoteReply(reply);
  return {
    ...describeQuotedViolation(op, findReplier(run, op)),
    steps: listWitnessSteps(run, { operations: [{ operation: op, reply: { isWrong: true } }] }),
    details: quote === null ? [] : [quote],
    at: op.time,
    operations: [op.index],
  };
}

function describeQuotedViolation(op: Operation, node: string): Pick<FindingCase, "headline" | "because"> {
  const message = op.exception?.message ?? "";
  const type = readQuotedRequest(message)?.type;
  const reply = readQuotedReply(message);
  if (typeof type === "string" && reply !== null && reply.type !== `${type}_ok`) {
    return {
      headline: phrase("reply-has-wrong-type", { node, type, found: bodyValue(reply.type) }),
      because: [phrase("advice-reply-type"), UNUSABLE],
    };
  }
  const violation = parseMaelstromViolation(message);
  const hasWrongFields = violation !== null && violation.problem !== "wrong-value";
  return {
    headline: phrase("malformed-reply-in-history", { node, type: op.f, violation }),
    because: hasWrongFields ? [phrase("advice-reply-has-schema-fields"), UNUSABLE] : [UNUSABLE],
  };
}

export function quoteReply({ id, body }: SendEvent): Phrase {
  return phrase("detail-reply", { number: id, text: truncateLine(printExactJson(body)) });
}
