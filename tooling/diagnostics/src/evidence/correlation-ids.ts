/**
 * Answers of nodes that do not say `in_reply_to`, but number what they ask each other in a field of their own: `{"type":"ack","id":3}`
 * answers `{"type":"news","id":3,"value":7}`.
 *
 * No name tells which field that is. But whatever a type of answers has there was in a message of another type that had just come from
 * its receiver, each time. A field in which that is so only now and then is about something else.
 */

import { bodyField, getOrAdd } from "@gossip-glomers/checkers";
import { isExactList, isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";

/** A field that may repeat what was asked, and by how many different numbers that has shown. */
interface Candidate {
  isAlways: boolean;
  readonly marks: Set<string>;
}

/** An answer comes soon, so it is to one of the last so many tries. */
const MOST_TRIES = 10;

/** One number may be the same by chance. */
const ENOUGH = 2;

/**
 * @param messages between nodes, in the order of sending
 * @param isBefore whether one had arrived when the other was sent
 * @returns for each answer what it answers
 */
export function matchRepliesByCorrelationId(
  messages: readonly SendEvent[],
  isBefore: (asked: SendEvent, answer: SendEvent) => boolean,
): ReadonlyMap<SendEvent, SendEvent> {
  const candidates = new Map<string, Candidate>();
  const found: { readonly answer: SendEvent; readonly asked: SendEvent; readonly name: string }[] = [];
  /** The last messages with each number, as one may be sent again before its answer comes. */
  const last = new Map<string, readonly SendEvent[]>();
  for (const message of messages) {
    const { src, dest } = message;
    const type = typeOf(message);
    for (const [field, mark] of marksIn(message)) {
      const asked = last
        .get(`${dest} ${src} ${field} ${mark}`)
        ?.findLast((one) => typeOf(one) !== type && isBefore(one, message));
      const name = `${type} ${field}`;
      const candidate = getOrAdd(candidates, name, (): Candidate => ({ isAlways: true, marks: new Set() }));
      if (asked !== undefined) {
        candidate.marks.add(mark);
        found.push({ answer: message, asked, name });
      } else candidate.isAlways = false;
      const own = `${src} ${dest} ${field} ${mark}`;
      last.set(own, [...(last.get(own) ?? []).slice(-MOST_TRIES), message]);
    }
  }
  const answers = new Map<SendEvent, SendEvent>();
  for (const { answer, asked, name } of found) {
    const { isAlways = false, marks } = candidates.get(name) ?? {};
    if (isAlways && (marks?.size ?? 0) >= ENOUGH && !answers.has(answer)) answers.set(answer, asked);
  }
  return answers;
}

const typeOf = (message: SendEvent): string => String(bodyField(message, "type"));

/** So long a text may still be a number with the name of who made it. */
const LONGEST_MARK = 40;
const LONGEST_TUPLE = 4;

function marksIn({ body }: SendEvent): readonly (readonly [field: string, mark: string])[] {
  if (!isExactRecord(body) || body.in_reply_to !== undefined) return [];
  return Object.entries(body).flatMap(([field, part]) => {
    if (field === "type" || field === "msg_id" || part === undefined || isExactRecord(part)) return [];
    if (isExactList(part) && part.length > LONGEST_TUPLE) return [];
    const mark = printExactJson(part);
    return mark.length > LONGEST_MARK ? [] : [[field, mark] as const];
  });
}
