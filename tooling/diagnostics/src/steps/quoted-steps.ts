/**
 * Steps that quote messages. They need no understanding of a node's protocol, so they also serve where no cause is known: a reader who
 * sees what a node asked and was told before its wrong answer often finds the mistake unaided.
 */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { isService, Journal } from "../evidence/journal.ts";
import { KEY_DOES_NOT_EXIST, listServiceCalls, parseEmbeddedJson } from "../evidence/service-calls.ts";
import type { Step } from "../story.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import { messageStep } from "./steps.ts";

/** A message with what it says: `n1 sends n0 "ack": value 5`. */
export function quotedStep(run: Run, message: SendEvent, key?: string): Step {
  const { id, src, dest } = message;
  if (isClient(src) || isClient(dest)) return messageStep(run, message);
  const text = formatBody(message, true) || `"${typeOf(message)}"`;
  const quoted = phrase("step-sends-body", { from: src, to: dest, text });
  const sentence = appendDeliveryOutcome(run, id, atService(run, message, key) ?? quoted);
  return messageStep(run, message, { phrase: sentence });
}

/** `n1 asks lin-kv to set "log" to [1,8]`; null for messages between nodes. An answer repeats its request, so it can stand alone. */
function atService(run: Run, message: SendEvent, key?: string): Phrase | null {
  const request = isService(message.src) ? Journal.of(run).requestOf(message) : message;
  if (!isExactRecord(request?.body) || !isService(request.dest)) return null;
  const { type, key: place } = request.body;
  const [value, from, to] = ["value", "from", "to"].map((field) => valueIn(request, field));
  const call = type === "cas" ? listServiceCalls(run).find((one) => one.request === request) : undefined;
  // A cas that creates its key has a `from` that was never there.
  const isNew = bodyField(request, "create_if_not_exists") === true && !call?.previousUpdate;
  const access = { node: request.src, service: request.dest, name: bodyValue(place), key: key ?? null };
  const change = () => ({
    ...access,
    from: type === "cas" && !isNew ? bodyValue(from) : null,
    to: bodyValue(value ?? to),
  });
  if (request === message) {
    if (type === "write") return phrase("step-service-write", { ...access, value: bodyValue(value) });
    return type === "read" ? phrase("step-service-read", access) : phrase("step-service-cas", change());
  }
  if (bodyField(message, "code") === KEY_DOES_NOT_EXIST)
    return phrase("step-service-key-missing", { ...access, isCas: type === "cas" });
  if (typeOf(message) === "error") return phrase("step-service-rejects", change());
  if (type !== "read") return phrase("step-service-sets", change());
  return phrase("step-service-returns", { ...access, value: bodyValue(valueIn(message, "value")) });
}

/** JSON in a string is shown parsed, unless that would hide something, such as a key that is there twice. */
function valueIn(message: SendEvent, field: string) {
  const [raw, parsed] = [bodyField(message, field), parseEmbeddedJson(bodyField(message, field)) ?? null];
  const hides = typeof raw === "string" && printExactJson(parsed).length < raw.replace(/\s/g, "").length;
  return hides ? raw : parsed;
}

/** So much of a message fits into a step. */
const LONGEST_CONTENT = 64;

/** `"ack": key 1, value 5`. A long message is left out, unless it may be cut. */
export function formatBody({ body }: SendEvent, mayCut = false): string {
  if (!isExactRecord(body) || typeof body.type !== "string") return "";
  const fields = Object.entries(body).filter(([name]) => !/^(type|msg_id|in_reply_to)$/.test(name));
  const nameOf = (name: string) => (/^\w+$/.test(name) ? name : printExactJson(name));
  const text = fields.map(([name, value]) => `${nameOf(name)} ${printExactJson(value)}`).join(", ");
  if (fields.length === 0 || (text.length > LONGEST_CONTENT && !mayCut)) return "";
  return `"${body.type}": ${text.length > LONGEST_CONTENT ? `${text.slice(0, LONGEST_CONTENT)}…` : text}`;
}

/** Adds to a step's sentence that its message never arrived. */
export function appendDeliveryOutcome({ drops, deliveries }: Run, id: number, step: Phrase): Phrase {
  if (deliveries.has(id)) return step;
  return drops.has(id) ? phrase("step-but-lost", { step }) : phrase("step-but-late", { step });
}
