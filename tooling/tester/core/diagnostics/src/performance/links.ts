/** Counts messages by link, which is a pair of a sender and a receiver. */

import { type SendEvent, senderOf } from "@gossip-glomers/trace";
import type { LinkCount } from "../wording/phrases/performance.ts";

export function countByLink(messages: readonly SendEvent[]): readonly LinkCount[] {
  const links = new Map<string, LinkCount>();
  for (const message of messages) {
    const from = senderOf(message);
    const to = message.dest;
    const key = `${from} ${to}`;
    links.set(key, { from, to, count: (links.get(key)?.count ?? 0) + 1 });
  }
  return [...links.values()];
}
