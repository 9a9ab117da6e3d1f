/**
 * Tells the retransmission of a request from gossip that expects no reply. Both may have a `msg_id`, and both may
 * repeat a body. But gossip repeats only its latest state, while a retry comes back to an older request:
 *
 *     gossip    [1]  [1]  [1,2]  [1,2]
 *     retries   1    2    1      2
 */
import { getOrAdd, isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/history";

/** A request that has arrived. */
export interface Request {
  readonly message: SendEvent;
  readonly isAnswered: boolean;
}

interface Copies {
  count: number;
  isAnswered: boolean;
  /** Whether a copy has followed another request on its link. */
  isRetried: boolean;
}

/** @param requests - those of one type, in the order of sending */
export function countResentInVain(requests: readonly Request[]): number {
  if (requests.every(({ isAnswered }) => isAnswered)) return 0;
  const copiesByContent = new Map<string, Copies>();
  const latestByLink = new Map<string, Copies>();
  for (const { message, isAnswered } of requests) {
    const link = `${message.src} ${message.dest}`;
    const content = printContent(message);
    // A batch with nothing in it comes back whenever there is nothing to send.
    if (content === null) continue;
    const copies = getOrAdd(copiesByContent, `${link} ${content}`, (): Copies => {
      return { count: 0, isAnswered: false, isRetried: false };
    });
    copies.isRetried ||= copies.count > 0 && latestByLink.get(link) !== copies;
    copies.isAnswered ||= isAnswered;
    copies.count += 1;
    latestByLink.set(link, copies);
  }
  let total = 0;
  for (const { count, isAnswered, isRetried } of copiesByContent.values()) {
    if (isRetried && !isAnswered) total += count - 1;
  }
  return total;
}

/** Leaves out the `msg_id`, since a retry may have a new one. Returns null if all other fields are empty. */
function printContent({ body }: SendEvent): string | null {
  if (!isExactRecord(body)) return null;
  const { type: _type, msg_id: _id, ...fields } = body;
  const isEmpty = Object.values(fields).every(
    (value) => typeof value === "object" && Object.keys(value ?? {}).length === 0,
  );
  return isEmpty ? null : printExactJson(fields);
}
