/**
 * Verifies that the story of a whole run covers each message exactly once. Uses only the story's steps and
 * the raw trace.
 */
import { type ExactRecord, isExactRecord, type SendEvent, type TraceEvent } from "@gossip-glomers/trace";
import type { StoryStep } from "../../src/finding/story.ts";
import { type Phrase, unnest } from "../../src/wording/phrase.ts";
import { isClient, toJson } from "./raw-trace.ts";
import { withoutDeliveryNotes } from "./steps.ts";

type Repeats = Extract<Phrase, { id: "step-repeated" }>["params"];

/** A step's claim that the trace has this message, and perhaps repeats of it. */
interface Claim {
  readonly message: SendEvent;
  readonly repeats: Repeats | undefined;
  readonly step: StoryStep;
}

/** Returns a line for each message that no step accounts for, and for each count that the trace does not bear out. */
export function verifyWholeRun(
  steps: readonly StoryStep[],
  events: readonly TraceEvent[],
): readonly string[] {
  const messages = events.filter((event) => event.kind === "send");
  const claims = steps.flatMap((step) => listClaims(step, messages));
  const required = listRequiredMessages(steps, messages, events);
  const unclaimed = new Set(required);
  const problems: string[] = [];
  for (const { message, step } of claims) {
    if (claims.some((other) => other.message === message && other.step !== step))
      problems.push(`Drawn twice: ${step.sentence}`);
    unclaimed.delete(message);
  }

  const serviceReplies: SendEvent[] = [];
  for (const { message, repeats, step } of claims.toSorted(compareClaims)) {
    const counted = repeats === undefined ? [] : selectRepeats(message, repeats, [...unclaimed], events);
    if (counted.length !== (repeats?.count ?? 0))
      problems.push(`Only ${counted.length} are there: ${step.sentence}`);
    for (const repeat of counted) unclaimed.delete(repeat);
    if (unwrap(step.phrase).id.startsWith("step-service-")) serviceReplies.push(message, ...counted);
  }
  for (const reply of serviceReplies) {
    const request = findRequest(messages, reply);
    if (request !== undefined) unclaimed.delete(request);
  }
  const missing = [...unclaimed].filter(
    (message) => message.dest === steps.at(-1)?.node || !isIdleRead(message, required),
  );
  return [...problems, ...missing.map(({ id }) => `Left out: message ${id}`)];
}

function listClaims(step: StoryStep, messages: readonly SendEvent[]): readonly Claim[] {
  const message = messages.find(({ id }) => id === step.message);
  if (message === undefined) return [];
  const repeats = step.phrase.id === "step-repeated" ? step.phrase.params : undefined;
  const request = unwrap(step.phrase).id === "step-and-reply" ? findRequest(messages, message) : undefined;
  const drawn = request === undefined ? [message] : [request, message];
  return drawn.map((each) => ({ message: each, repeats, step }));
}

/**
 * Sorts the most specific claims first, so that they are matched to messages first. Claims of identical
 * repeats lead, and ties go to the earliest end time.
 */
function compareClaims({ repeats: a }: Claim, { repeats: b }: Claim): number {
  const byValues = Number(a?.hasOtherValues ?? false) - Number(b?.hasOtherValues ?? false);
  return byValues || (a?.until ?? 0) - (b?.until ?? 0);
}

/** Lists the messages up to the last step, without the clients' setup. */
function listRequiredMessages(
  steps: readonly StoryStep[],
  messages: readonly SendEvent[],
  events: readonly TraceEvent[],
): readonly SendEvent[] {
  const firstRequest = Math.min(
    ...events.flatMap((event) => (event.kind === "op" ? (event.request ?? []) : [])),
  );
  const end = steps.at(-1)?.at ?? 0;
  // The story covers messages only up to the wrong reply, even if that reply triggers a kill that is drawn
  // afterwards.
  const failure = steps.findLast(({ at, isWrong }) => isWrong && at === end);
  const lastId = steps.at(-1)?.message ?? failure?.message ?? Number.POSITIVE_INFINITY;
  const isSetup = ({ id, src, dest }: SendEvent) => id < firstRequest && (isClient(src) || isClient(dest));
  const later = new Set(events.slice(steps.at(-1)?.position ?? events.length));
  return messages.filter(
    (message) => message.at <= end && !later.has(message) && message.id <= lastId && !isSetup(message),
  );
}

/** Whether a message is a client's read after which its node sent nothing. */
function isIdleRead(message: SendEvent, sent: readonly SendEvent[]): boolean {
  return (
    isClient(message.src) &&
    /^(read|poll|list_committed_offsets|txn)$/.test(String(readBody(message).type)) &&
    !/"(w|append)"/.test(toJson(message.body)) &&
    !sent.some(({ src, id }) => src === message.dest && id > message.id)
  );
}

/**
 * Selects the messages that a step may count as repeats of `first`. They must use the step's link and be sent
 * by `until`. They must also equal `first`, unless the step says "similar".
 */
function selectRepeats(
  first: SendEvent,
  { count, until, hasOtherValues, otherClients }: Repeats,
  candidates: readonly SendEvent[],
  events: readonly TraceEvent[],
): readonly SendEvent[] {
  const isLost = ({ id }: SendEvent) => events.some((event) => event.kind === "drop" && event.id === id);
  const describe = (message: SendEvent) => {
    const { msg_id: _msgId, in_reply_to: _inReplyTo, ...fields } = readBody(message);
    return toJson(hasOtherValues ? [fields.type] : Object.entries(fields).sort());
  };
  const alike = candidates.filter(
    (message) =>
      message.id > first.id &&
      message.at <= until &&
      describe(message) === describe(first) &&
      isLost(message) === isLost(first),
  );
  const selectOnLink = (client: string | undefined, limit: number) => {
    const rename = (name: string) => (isClient(name) ? (client ?? name) : name);
    return alike
      .filter(({ src, dest }) => src === rename(first.src) && dest === rename(first.dest))
      .slice(0, limit);
  };
  const otherCount = otherClients.reduce((sum, other) => sum + other.count, 0);
  return [
    ...selectOnLink(undefined, count - otherCount),
    ...otherClients.flatMap((other) => selectOnLink(other.client, other.count)),
  ];
}

/** Returns a step's phrase without the clauses that were appended to it. */
function unwrap(phrase: Phrase): Phrase {
  const inner = withoutDeliveryNotes(phrase);
  switch (inner.id) {
    case "step-repeated":
    case "step-held-back":
    case "step-delivered-twice":
    case "step-but-unchanged":
      return unwrap(unnest(inner.params.step));
    default:
      return inner;
  }
}

function findRequest(messages: readonly SendEvent[], reply: SendEvent): SendEvent | undefined {
  const { in_reply_to: msgId } = readBody(reply);
  if (msgId === undefined) return undefined;
  return messages.findLast(
    (message) =>
      message.id < reply.id &&
      message.src === reply.dest &&
      (message.dest === reply.src || message.dest === reply.writer) &&
      readBody(message).msg_id === msgId,
  );
}

function readBody({ body }: SendEvent): ExactRecord {
  return isExactRecord(body) ? body : {};
}
