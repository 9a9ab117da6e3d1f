/**
 * Recognises acknowledgements that have no `in_reply_to`, such as Go's `Reply` to a `Send`:
 *
 *     n0 → n1   push      values [0]
 *     n1 → n0   push_ok
 *     n0 → n1   push      values [0, 1]
 *     n1 → n0   push_ok
 *
 * The requests drive the storm, but the acknowledgements are identical, so they show up as the most repeated
 * message. We recognise them by order alone, not by name or fields: the nth acknowledgement is always sent
 * after the nth request arrives.
 */
import { groupBy, Journal, type Run, type SendEvent, typeOf } from "@gossip-glomers/history";

interface AcknowledgedRequest {
  readonly request: SendEvent;
  readonly ack: SendEvent;
}

/**
 * Pairs each message like `sample` (same type and link) with the request that it acknowledges. Returns an
 * empty list if the messages are not acknowledgements.
 */
export function listAcknowledgedRequests(run: Run, sample: SendEvent): readonly AcknowledgedRequest[] {
  const journal = Journal.of(run);
  const type = typeOf(sample);
  const acks = journal.sentOnLink(sample.src, sample.dest).filter((message) => typeOf(message) === type);
  const received = journal
    .deliveriesTo(sample.src)
    .map(({ message }) => message)
    .filter(
      (message) => message.src === sample.dest && typeOf(message) !== type && !journal.isReply(message),
    );
  for (const requests of groupBy(received, typeOf).values()) {
    const pairs: AcknowledgedRequest[] = [];
    for (const [index, ack] of acks.entries()) {
      const request = requests[index];
      if (request === undefined || journal.arrivalPosition(request) > journal.sendPosition(ack)) break;
      pairs.push({ request, ack });
    }
    if (pairs.length === acks.length) return pairs;
  }
  return [];
}
