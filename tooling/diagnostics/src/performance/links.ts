/** Counts messages by link, which is a pair of a sender and a receiver. */

import type { SendEvent } from "@gossip-glomers/history";
import type { LinkCount } from "../wording/phrases/performance.ts";

export function countByLink(messages: readonly SendEvent[]): readonly LinkCount[] {
  const links = new Map<string, LinkCount>();
  for (const { src, dest } of messages) {
    const key = `${src} ${dest}`;
    links.set(key, { from: src, to: dest, count: (links.get(key)?.count ?? 0) + 1 });
  }
  return [...links.values()];
}
