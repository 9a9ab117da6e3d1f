/**
 * The third question: is there a message storm? Shows the message that circulates or is resent, and the rate.
 *
 * Replies to clients may still be right, so Maelstrom does not object. But queues grow until clients time
 * out, and then every other symptom points at the wrong place.
 */

import { bodyField, groupBy, perRun, type Run } from "@gossip-glomers/checkers";
import { involvesClient, isClient, type SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { fingerprintMessage, fingerprintPayload } from "../evidence/message-body.ts";
import { isTimeout } from "../exceptions/client-failure.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Cause } from "../finding/cause.ts";
import type { Finding } from "../finding.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** A node that sends each peer its whole state ten times a second stays far below one of these limits. */
const MAX_MESSAGES_PER_OPERATION = 100;
const MAX_MESSAGES_PER_LINK_AND_SECOND = 50;

/** Retries and fan-out explain fewer copies of one message on one link. */
const MIN_REPEATS = 20;

/** The most repeated message is sought among this many, so that a storm of millions is explained quickly. */
const MAX_SAMPLED_MESSAGES = 20_000;

export interface Storm {
  readonly messagesPerOperation: number;
  readonly repetition: Repetition | null;
  /** How many operations timed out although the network lost nothing. */
  readonly timeouts: number;
}

/** One message that a node sent over and over on one link. */
interface Repetition {
  readonly first: SendEvent;
  readonly copies: readonly SendEvent[];
  /** The copies that other nodes sent to the sender. There are many if the message circulates. */
  readonly received: readonly SendEvent[];
  /** Whether the message is a client's request that the nodes pass on unchanged. */
  readonly isClientRequest: boolean;
}

export function findStorm(run: Run): Storm | null {
  return cachedStorm(run).storm;
}

const cachedStorm = perRun((run: Run) => ({ storm: detectStorm(run) }));

function detectStorm(run: Run): Storm | null {
  const operations = run.history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  const limit = operations.length * MAX_MESSAGES_PER_OPERATION;
  if (operations.length === 0 || run.events.length <= limit) return null;
  const traffic = [...run.messages.values()].filter((message) => !involvesClient(message));
  if (traffic.length <= limit) return null;

  const seconds = (run.events.at(-1)?.at ?? 0) / 1e9;
  const links = new Set(traffic.map(({ src, dest }) => `${src} ${dest}`));
  const isFast = traffic.length / links.size / seconds > MAX_MESSAGES_PER_LINK_AND_SECOND;
  const repetition = findRepetition(run, traffic);
  // Slow nodes or a slow machine limit the rate, but a client's request never has a reason to circulate.
  if (!isFast && !(repetition?.isClientRequest && isCirculating(repetition))) return null;
  return {
    messagesPerOperation: Math.round(traffic.length / operations.length),
    repetition,
    timeouts: run.drops.size === 0 ? run.history.filter((op) => isTimeout(run, op)).length : 0,
  };
}

export function isCirculating({ received }: Repetition): boolean {
  return received.length >= MIN_REPEATS;
}

function findRepetition(run: Run, traffic: readonly SendEvent[]): Repetition | null {
  const requests = traffic.filter((message) => bodyField(message, "in_reply_to") === undefined);
  const groups = groupBy(requests.slice(-MAX_SAMPLED_MESSAGES), fingerprintMessage).values();
  const [sample] = [...groups].toSorted((a, b) => b.length - a.length)[0] ?? [];
  if (sample === undefined) return null;

  const journal = Journal.of(run);
  const payload = fingerprintPayload(sample);
  const isCopy = (message: SendEvent) => fingerprintPayload(message) === payload;
  const copies = journal.sentOnLink(sample.src, sample.dest).filter(isCopy);
  const [first] = copies;
  if (first === undefined || copies.length < MIN_REPEATS) return null;
  const arrivals = journal.deliveriesTo(sample.src).map(({ message }) => message);
  return {
    first,
    copies,
    received: arrivals.filter((message) => !isClient(message.src) && isCopy(message)),
    isClientRequest: [...run.messages.values()].some((message) => isClient(message.src) && isCopy(message)),
  };
}

export function explainStorm(run: Run): readonly Finding[] {
  const storm = findStorm(run);
  if (storm === null) return [];
  const { messagesPerOperation, repetition, timeouts } = storm;
  const cause = repetition === null ? { claims: [] } : explainRepetition(run, repetition);
  const harm: readonly Claim[] = timeouts === 0 ? [] : [{ kind: "operations-timed-out", count: timeouts }];
  const shown = repetition === null ? [] : pickMessagesToShow(repetition);
  return buildFindings(run, "flood", "warning", [
    buildCase({
      ...cause,
      headline: { kind: "message-storm", count: messagesPerOperation },
      claims: [...cause.claims, ...harm],
      steps: shown.map((message, index) => ({
        ...quotedStep(run, message),
        ...(index === shown.length - 1 ? { isGuilty: true } : {}),
      })),
      node: null,
    }),
  ]);
}

function explainRepetition(run: Run, repetition: Repetition): Cause {
  const { first, copies, received } = repetition;
  const messages = [first.id];
  const time = (copies.at(-1) ?? first).at - first.at;
  const link = { from: first.src, to: first.dest };
  const repeated: Claim = { kind: "sent-repeatedly", ...link, count: copies.length, time, messages };
  if (isCirculating(repetition)) {
    const returned: Claim = { kind: "received-repeatedly", count: received.length, messages };
    return { claims: [repeated, returned], advice: phrase("advice-forward-only-new-values") };
  }
  return { claims: [repeated], advice: adviseOnResending(run, repetition) };
}

function adviseOnResending(run: Run, { first, copies }: Repetition): Phrase {
  const journal = Journal.of(run);
  const delivered = copies.filter(({ id }) => run.deliveries.has(id));
  const expectsReply = bodyField(first, "msg_id") !== undefined && delivered.length >= MIN_REPEATS;
  if (expectsReply && delivered.every((copy) => journal.replyTo(copy) === undefined)) {
    return phrase("advice-acknowledge-request", { to: first.dest });
  }
  return phrase("advice-pause-before-repeating");
}

/** The first copy, the copy that came back if there is one, and the next copy after that. */
function pickMessagesToShow(repetition: Repetition): readonly SendEvent[] {
  const { first, copies, received } = repetition;
  const returned = isCirculating(repetition) ? received.find(({ id }) => id > first.id) : undefined;
  const again = copies.find(({ id }) => id > (returned ?? first).id);
  return [first, returned, again].filter((message) => message !== undefined);
}
