/** Steps that quote the content of a message. They need no understanding of the nodes' protocol. */
import { isSameDatum } from "@gossip-glomers/checkers";
import {
  bodyField,
  type ExactJson,
  type ExactRecord,
  isClient,
  isExactRecord,
  isKvService,
  MessageIndex,
  printExactJson,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";
import { findServiceCall, KEY_DOES_NOT_EXIST, parseEmbeddedJson } from "../evidence/service-calls.ts";
import { renderStep, type Step, type StoryStep } from "../finding/story.ts";
import { excerptBody } from "../wording/body-excerpt.ts";
import type { BodyValue } from "../wording/params.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import { sortSteps } from "./arrange.ts";
import { cite, messageStep } from "./steps.ts";

/**
 * Builds a step such as `n1 sends n0 "ack": value 5`, or `n1 asks lin-kv to set "log" to [1,8]`.
 *
 * @param key the client key that the story is about. A long object is shortened to this field.
 * @param written the values that the story's operations wrote. They stay visible when a long list in a read
 * result is shortened.
 */
export function quotedStep(
  run: Run,
  message: SendEvent,
  key?: string,
  written: readonly BodyValue[] = [],
): Step {
  const { id, dest } = message;
  const src = senderOf(message);
  if (isClient(src) || message.writer === dest || isClient(dest) || typeOf(message) === "")
    return messageStep(run, message);
  const quoted =
    describeServiceMessage(run, message, key, written) ??
    phrase("step-sends-body", { from: src, to: dest, body: excerptBody(message) });
  return cite({ ...messageStep(run, message), phrase: appendDeliveryOutcome(run, id, quoted) });
}

/** Adds a step for the message, unless the story already shows it. */
export function addMessageStep(run: Run, steps: readonly StoryStep[], id: number): readonly StoryStep[] {
  const message = run.messages.get(id);
  if (message === undefined || steps.some((step) => step.message === id)) return steps;
  return sortSteps(run, [...steps, renderStep(run, quotedStep(run, message))]);
}

/** Appends a clause such as "but the message is lost" to a step's phrase, unless the message was delivered. */
export function appendDeliveryOutcome(run: Run, messageId: number, step: Phrase): Phrase {
  if (run.deliveries.has(messageId)) return step;
  if (run.drops.has(messageId)) return phrase("step-but-lost", { step });
  // In a Maelstrom run, the message may be either lost or late. Maelstrom does not record drops, and we
  // cannot infer them all.
  return phrase(run.isReconstructed ? "step-but-never-arrives" : "step-but-late", { step });
}

/** Whether the sentence for a service's reply also describes the request. */
export function repeatsRequest(run: Run, reply: SendEvent): boolean {
  const request = MessageIndex.of(run).requestOf(reply);
  if (!isExactRecord(request?.body) || !isWellFormed(request.body)) return false;
  const hasFailedRead = typeOf(request) === "read" && typeOf(reply) === "error";
  return !hasFailedRead || bodyField(reply, "code") === KEY_DOES_NOT_EXIST;
}

/**
 * Describes a service request or reply. A reply's phrase repeats the request, so it can stand alone. Returns
 * null if no service is involved, or if the message must be quoted verbatim.
 */
function describeServiceMessage(
  run: Run,
  message: SendEvent,
  key: string | undefined,
  written: readonly BodyValue[],
): Phrase | null {
  const request = isKvService(message.src) ? MessageIndex.of(run).requestOf(message) : message;
  if (!isExactRecord(request?.body) || !isKvService(request.dest)) return null;
  if (!isWellFormed(request.body)) return null;
  const { type } = request.body;
  const access = {
    node: senderOf(request),
    service: request.dest,
    serviceKey: bodyValue(request.body.key),
    key: key ?? null,
  };
  // These are functions because each case below needs only one of them, and a value may be large.
  const getValue = () => ({ ...access, value: bodyValue(readField(message, "value")) });
  const getUpdate = () => ({
    ...access,
    from: expectsExistingValue(run, request) ? bodyValue(readField(request, "from")) : null,
    to: bodyValue(readField(request, "value") ?? readField(request, "to")),
  });

  if (message === request) {
    if (type === "read") return phrase("step-service-read", access);
    if (type === "write") return phrase("step-service-write", getValue());
    return phrase("step-service-cas", getUpdate());
  }
  if (!repeatsRequest(run, message)) return null;
  if (bodyField(message, "code") === KEY_DOES_NOT_EXIST) {
    if (type === "read") return phrase("step-service-key-missing", access);
    if (type === "cas") return phrase("step-service-rejects-missing-key", getUpdate());
  }
  if (typeOf(message) === "error") return phrase("step-service-rejects", getUpdate());
  if (type === "read") return phrase("step-service-returns", { ...getValue(), written });
  const sets = phrase("step-service-sets", getUpdate());
  return type === "write" && repeatsStoredValue(run, request)
    ? phrase("step-but-unchanged", { step: sets })
    : sets;
}

/** Whether a service request has a known type and all the fields that are needed to describe it. */
function isWellFormed({ type, key = null, value = null, to = null }: ExactRecord): boolean {
  if (key === null) return false;
  return type === "read" || (type === "write" && value !== null) || (type === "cas" && to !== null);
}

function repeatsStoredValue(run: Run, request: SendEvent): boolean {
  const write = findServiceCall(run, request);
  return write?.previousUpdate !== undefined && isSameDatum(write.value, write.previousUpdate.value);
}

/**
 * Whether the request is a cas on an existing value. False for a cas that creates its key, because its `from`
 * was never stored.
 */
function expectsExistingValue(run: Run, request: SendEvent): boolean {
  if (bodyField(request, "type") !== "cas") return false;
  if (bodyField(request, "create_if_not_exists") !== true) return true;
  return findServiceCall(run, request)?.previousUpdate !== undefined;
}

/** Parses JSON in a string, unless that would hide something, such as a duplicate key. */
function readField(message: SendEvent, field: string): ExactJson {
  const raw = bodyField({ body: viewReceivedBody(message) }, field);
  const parsed = parseEmbeddedJson(raw) ?? null;
  if (typeof raw !== "string") return parsed;
  // Apart from whitespace, the JSON gets shorter only if parsing has dropped something.
  const isLossy = printExactJson(parsed).length < raw.replace(/\s/g, "").length;
  return isLossy ? raw : parsed;
}
