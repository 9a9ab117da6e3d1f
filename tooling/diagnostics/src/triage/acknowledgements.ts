/**
 * Recognises acknowledgements that have no `in_reply_to`, such as Go's `Reply` to a `Send`:
 *
 *     n0 → n1   push      values [0]
 *     n1 → n0   push_ok
 *     n0 → n1   push      values [0, 1]
 *     n1 → n0   push_ok
 *
 * The acknowledgements are identical, so they are a storm's most repeated message, even though the requests
 * drive it. Ordering distinguishes them, whatever their names and fields: the nth acknowledgement is always
 * sent after the nth request arrives.
 */
import { groupBy, Journal, type Run, type SendEvent, typeOf } from "@gossip-glomers/history";

interface AcknowledgedRequest {
  readonly request: SendEvent;
  readonly ack: SendEvent;
}

/** Pairs the messages of this type and link with their requests. Returns no pairs if they acknowledge nothing. */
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
