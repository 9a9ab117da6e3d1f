/** Describes a send, a poll or a transaction of both: `send 5 to key 9 and poll`. */
import { type Datum, itemsOf, toName } from "@gossip-glomers/trace";
import { operand, type Phrase, phrase } from "../wording/phrase.ts";
import type { RequestedLogOp } from "../wording/phrases/kafka.ts";

/** Jepsen's transactions have at most this many micro-operations. More would not fit on a line. */
const MAX_SHOWN_MICRO_OPS = 4;

/**
 * Returns undefined if the value is not a list of sends and polls.
 *
 * @param isRelevant selects the sends that a long transaction must show
 */
export function describeLogRequest(
  value: Datum,
  isThirdPerson: boolean,
  isRelevant: (key: Datum, message: Datum) => boolean = () => false,
): Phrase | undefined {
  const microOps: RequestedLogOp[] = [];
  const relevant: RequestedLogOp[] = [];
  for (const item of itemsOf(value) ?? []) {
    const [name, key = null, argument = null] = itemsOf(item) ?? [];
    const f = toName(name);
    if (f !== "send" && f !== "poll") return undefined;
    // A completed send has `[offset message]` in place of its message.
    const message = itemsOf(argument)?.[1] ?? argument;
    const microOp: RequestedLogOp = f === "poll" ? { f } : { f, key: operand(key), value: operand(message) };
    microOps.push(microOp);
    if (f === "send" && isRelevant(key, message)) relevant.push(microOp);
  }
  if (microOps.length === 0) return undefined;
  const chosen = new Set([...new Set([...relevant, ...microOps])].slice(0, MAX_SHOWN_MICRO_OPS));
  const shown = microOps.filter((microOp) => chosen.has(microOp));
  return phrase("request-log", {
    microOps: shown,
    omittedCount: microOps.length - shown.length,
    isThirdPerson,
  });
}
