/** What may be claimed of nodes that keep values at a service, and the words for it. See claims.ts. */

import type { Nanoseconds } from "@gossip-glomers/history";
import type { BodyValue } from "../wording/phrase.ts";
import { formatTime, formatTimeBefore } from "../wording/time.ts";
import { formatBodyValue } from "../wording/values.ts";

/** A node that changed what a service has. */
interface Change {
  readonly node: string;
  readonly service: string;
  /** What it stored. */
  readonly value: BodyValue;
}

/** The same, over what somebody had put there. */
interface Overwriting extends Change {
  readonly by: string;
  readonly lost: BodyValue;
}

/** `4 over n2's 6` */
export const overText = ({ node, by, value, lost }: Omit<Overwriting, "service">): string =>
  `${formatBodyValue(value, lost)} over ${by === node ? "its own" : `${by}'s`} ${formatBodyValue(lost, value)}`;

export const SERVICE_CLAIMS = {
  "overwrote-value": (c: Overwriting & { readonly isBlind: boolean }): string =>
    `${c.node} wrote ${overText(c)}${c.isBlind ? ` at ${c.service}, without reading first what was there` : ""}.`,

  "overwrote-newer-value": (c: Overwriting & { readonly read: BodyValue }): string => {
    const read =
      c.read.json === "null"
        ? `found nothing in ${c.service}`
        : `read ${formatBodyValue(c.read, c.lost)} from ${c.service}`;
    return `${c.node} ${read}, and later stored ${formatBodyValue(c.value, c.read)}. By then, ${c.service} held ${formatBodyValue(c.lost, c.read)} from ${c.by}.`;
  },
  "writes-reordered": (c: Overwriting): string =>
    `${c.node} asked ${c.service} to store ${formatBodyValue(c.value)}, and then ${c.by === c.node ? "" : `${c.by} asked for `}${formatBodyValue(c.lost)}. The older request was carried out last.`,

  "overwrote-after-restart": (c: Overwriting & { at: Nanoseconds }): string =>
    `${c.node} was killed at ${formatTime(c.at)}. After its restart it wrote ${overText(c)} at ${c.service}.`,
  /** @param c `value` is what the service answered, and `lost` what it had been given last */
  "stale-service-read": (c: Overwriting & { time: Nanoseconds; key?: string }): string =>
    `${c.service} answered ${c.node}'s read with ${formatBodyValue(c.value, c.lost, c.key)}, although ${c.by} had stored ${formatBodyValue(c.lost, c.value, c.key)} there ${formatTimeBefore(c.time)}.`,

  "no-op-cas-succeeded": (c: Change): string =>
    `${c.node}'s cas from ${formatBodyValue(c.value)} to ${formatBodyValue(c.value)} still succeeded.`,

  "failed-cas-not-retried": (p: { number: number; service: string; count: number; size: number }): string =>
    `Nodes confirmed ${p.number} updates, but ${p.service} refused ${p.count} of their ${p.size} cas requests.`,
  "read-without-service-call": (p: { node: string; service: string; at: Nanoseconds }): string =>
    `${p.node} sent ${p.service} no request while it handled this read. It had last heard from ${p.service} at ${formatTime(p.at)}.`,

  /** @param c `from` is what a cas expected, `found` what was there, and `gift` what a client had given */
  "acknowledged-failed-update": (
    c: Change & {
      readonly type: string;
      readonly from: BodyValue;
      readonly found: BodyValue;
      readonly gift: number;
      readonly isAdd: boolean;
    },
  ): string => {
    const change = c.type === "cas" ? `cas from ${formatBodyValue(c.from, c.value)} to` : c.type;
    const why = c.type === "cas" ? `, as the value was ${formatBodyValue(c.found, c.from)}` : "";
    return `${c.node} acknowledged ${c.isAdd ? "an add of " : ""}${c.gift}, but ${c.service} refused its ${change} ${formatBodyValue(c.value, c.from)}${why}.`;
  },
} as const;
