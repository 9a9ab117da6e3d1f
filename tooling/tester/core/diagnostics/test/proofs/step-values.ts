/** Compares the names and values in a step with the message that it cites. */
import { type Phrase, unnest } from "../../src/wording/phrase.ts";
import { type Body, hasType, isClient, isOnLink, type RawMessage, toJson } from "./raw-trace.ts";

/** Returns true for a phrase that names no value. */
export function agreesWithMessage({ id, params }: Phrase, sent: RawMessage): boolean {
  // A step names the node that wrote a reply to a client, whatever the reply's `src`.
  const message = isClient(sent.dest) ? { ...sent, src: sent.writer ?? sent.src } : sent;
  const { src, dest, body, values } = message;
  switch (id) {
    case "step-sends-body":
      return (
        isOnLink(message, params.from, params.to) &&
        params.body.fields.every(({ name, json }) => mayBeginWith(body[name], json))
      );
    case "step-sends":
      return (
        isOnLink(message, params.from, params.to) && (params.type === null || hasType(message, params.type))
      );
    case "step-sends-key":
    case "step-forwards":
    case "step-carries-value":
    case "step-carries-value-again":
      return isOnLink(message, params.from, params.to);
    case "step-gives-value":
      return isOnLink(message, params.client, params.node ?? "") && values.join() === params.value.edn;
    case "step-reads-value": {
      const elements: Body[] = [body.messages ?? body.value].flat();
      const isPresent = elements.some((element) => toJson(element) === params.value.edn);
      return dest === params.client && isPresent === (params.found === "present");
    }
    case "step-txn-request":
      return params.microOps.every(({ f, key, value }) =>
        listMicroOps(body, key).some(([name, , argument]) =>
          f === "read" ? name === "r" : toJson(argument) === value,
        ),
      );
    case "step-txn-returns":
      return params.reads.every(({ key, result }) =>
        listMicroOps(body, key).some(
          ([name, , value]) => name === "r" && printRead(value) === [result ?? []].flat().join(),
        ),
      );
    case "step-lists-offset":
      return src === params.node && (body.offsets?.[params.key] ?? null) === params.offset;
    case "step-poll-reply":
      return (
        isOnLink(message, params.node, params.client) && agreesWithMessage(unnest(params.content), message)
      );
    case "polled-nothing":
      return (body.msgs?.[params.key] ?? []).length === 0;
    case "polled-pair":
      return body.msgs[params.key].map(toJson).includes(params.pair.json);
    case "polled-record":
      return params.offsets.every((offset) => listPolledOffsets(body).includes(offset));
    case "polled-ranges":
      return params.ranges.every(({ first, last }) =>
        [first, last].every((offset) => listPolledOffsets(body).includes(offset)),
      );
    case "step-service-returns":
    case "step-service-write":
      return isSameJson(body.value, params.value.json);
    case "step-service-cas":
      return isSameJson(body.to, params.to.json);
    case "step-overwrites":
      return src === params.node && isSameJson(body.value ?? body.to, params.value.json);
    case "step-and-reply":
      return agreesWithMessage(unnest(params.reply), message);
    case "step-replies":
      return src === params.node && agreesWithMessage(unnest(params.reply), message);
    case "step-model-reply":
      return params.outcome.type !== "ok" || quotesReply(params.outcome.output, body);
    case "reply-offset":
      return typeof params.offset !== "string" && params.offset.edn === toJson(body.offset);
    default: {
      const inner: Phrase | undefined = Object(params).step;
      return inner === undefined || agreesWithMessage(inner, message);
    }
  }
}

/** A quotation may omit a field's name, but must not add words or numbers, or hide that there is a result. */
function quotesReply(output: string | null, body: Body): boolean {
  const { type: _type, msg_id: _id, in_reply_to: _request, ...fields } = body;
  if (output === null) return Object.keys(fields).length === 0;
  // An abbreviation may cut a word in two.
  return (output.match(/\w+/g) ?? []).every((word) => toJson(fields).includes(word));
}

/**
 * Compares only numbers with the excerpt. Strings cannot be compared, because the raw trace has parsed any
 * JSON inside them.
 */
function mayBeginWith(field: Body, excerpt: string): boolean {
  return typeof field === "number" ? Number(excerpt) === field : field !== undefined;
}

function isSameJson(part: Body, json: string): boolean {
  const listNumbers = (text: string) => (text.match(/-?\d+/g) ?? []).sort().join();
  // Do not compare strings. A step may quote embedded JSON verbatim, including duplicate keys that parsing
  // drops.
  return json.startsWith('"') ? part !== undefined : listNumbers(toJson(part ?? null)) === listNumbers(json);
}

function listMicroOps(body: Body, key: string): readonly Body[] {
  return body.txn.filter((microOp: Body) => toJson(microOp[1]) === key);
}

function printRead(value: Body): string {
  return [value ?? []].flat().map(toJson).join();
}

function listPolledOffsets(body: Body): readonly unknown[] {
  return Object.values<Body>(body.msgs).flatMap((pairs) => (pairs ?? []).map((pair: Body) => pair[0]));
}
