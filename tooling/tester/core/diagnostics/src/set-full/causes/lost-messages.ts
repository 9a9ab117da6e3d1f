/**
 * Explains a value whose messages the network lost.
 *
 *     n1 → n0   gossip   values [5]   (lost in a partition)
 *     (the partition heals, but n1 does not send 5 again)
 *     n0 → c2   read_ok  messages [1, 2]
 *
 * Message loss is normal. The bug is that the sender stopped retrying. The exception is a sender that was
 * killed before it could retry.
 */
import { type Nanoseconds, type Run, type SendEvent, senderOf } from "@gossip-glomers/trace";
import { explainLoss, type LostWrite } from "../../causes/lost-write.ts";
import { explainRestart } from "../../causes/restart.ts";
import { REACTION_NS } from "../../evidence/handler-exchanges.ts";
import { joinCauses } from "../../finding/cause.ts";
import { type Phrase, phrase } from "../../wording/phrase.ts";
import type { MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** The maximum number of links whose lost messages are shown. A story has room for only a few steps. */
const MAX_SHOWN_LINKS = 4;

/** A sender that is killed within this time of a lost message may have been about to send it again. */
const MAX_RETRY_DELAY_NS: Nanoseconds = 1e9;

export function explainLostMessages(missing: MissingValue): MissingValueCause | undefined {
  const { flow } = missing;
  const getFirstAttemptId = ({ fate }: LostWrite) => (fate.kind === "lost" ? (fate.attempts[0]?.id ?? 0) : 0);
  const losses = missing.losses.toSorted((a, b) => getFirstAttemptId(a) - getFirstAttemptId(b));
  const loss = losses.find(({ fate }) => fate.kind === "lost");
  if (loss?.fate.kind !== "lost") return undefined;
  const { carrier, attempts } = loss.fate;
  const node = senderOf(carrier);

  const last = attempts.at(-1) ?? carrier;
  const kill = explainRestart(flow.run, node, last.at, last.at + MAX_RETRY_DELAY_NS);
  if (kill !== undefined) return { ...kill, ...joinCauses(loss.cause, kill), node };

  const carriers = losses.flatMap(({ fate }) => (fate.kind === "lost" ? [fate.carrier] : []));
  const otherAttempts = listOtherSendersAttempts(flow.run, loss, node);
  const cause = explainLoss(loss);
  const facts = [...cause.facts];
  // If the sender gave up after one attempt, name the other senders. Skip this if a second fact already gives
  // a better explanation, such as a blocked goroutine.
  const [fact] = facts;
  const isFinalLoss = fact?.id === "write-lost" && fact.params.isFinal;
  if (isFinalLoss && facts.length === 1 && attempts.length === 1) {
    facts.push(...describeOtherAttempts(fact.params, otherAttempts));
  }
  const lostOnLinks = [...carriers, ...otherAttempts].slice(0, MAX_SHOWN_LINKS);
  const messages = [...attempts.slice(0, 1), ...lostOnLinks, ...listLastResend(loss, last)];
  return { ...cause, facts, node, messages };
}

/**
 * Names the other senders whose messages were lost, so that the report does not suggest that only one node
 * tried.
 */
function describeOtherAttempts(
  { value, to }: { readonly value: string; readonly to: string },
  attempts: readonly SendEvent[],
): readonly Phrase[] {
  const senders = attempts.map((message) => senderOf(message));
  return senders.length === 0 ? [] : [phrase("write-also-lost", { value, senders, to })];
}

/**
 * Returns the sender's last resend of the value after `lastAttempt`, if any. The resend shows which node the
 * sender tried instead.
 */
function listLastResend({ carriers }: LostWrite, lastAttempt: SendEvent): readonly SendEvent[] {
  if (!carriers.isCertain) return [];
  const later = carriers.messages.filter(
    (message) => senderOf(message) === senderOf(lastAttempt) && message.at > lastAttempt.at + REACTION_NS,
  );
  return later.slice(-1);
}

/**
 * Other nodes may also have sent the value to the reader. Returns each such node's first lost message, so
 * that the story does not suggest that only `sender` tried.
 */
function listOtherSendersAttempts(
  run: Run,
  { reader, carriers }: LostWrite,
  sender: string,
): readonly SendEvent[] {
  if (!carriers.isCertain) return [];
  const lost = carriers.messages.filter(
    (message) => message.dest === reader && senderOf(message) !== sender && run.drops.has(message.id),
  );
  return [...Map.groupBy(lost, (message) => senderOf(message)).values()].flatMap((attempts) =>
    attempts.slice(0, 1),
  );
}
