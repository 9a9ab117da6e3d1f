/** What may be claimed of nodes that keep values at a service, and the words for it. See claims.ts. */

import { seconds } from "../finding/phrase.ts";
import { before } from "../finding/words.ts";
import type { BodyValue } from "../wording/ids.ts";
import { printBodyValue } from "../wording/values.ts";
import { type Nanoseconds } from "@gossip-glomers/history";

/** A node that changed what a service has. */
interface Change  {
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
  `${printBodyValue(value, lost)} over ${by === node ? "its own" : `${by}'s`} ${printBodyValue(lost, value)}`;

export const SERVICE_CLAIMS = {
  "wrote-over": (c: Overwriting & { readonly isBlind: boolean }): string =>
    `${c.node} wrote ${overText(c)}${c.isBlind ? ` at ${c.service}, without reading first what was there` : ""}.`,

  "wrote-over-newer": (c: Overwriting & { readonly read: BodyValue }): string => {
    const read =
      c.read.json === "null"
        ? `found nothing in ${c.service}`
        : `read ${printBodyValue(c.read, c.lost)} from ${c.service}`;
    return `${c.node} ${read}, and later stored ${printBodyValue(c.value, c.read)}. By then, ${c.service} held ${printBodyValue(c.lost, c.read)} from ${c.by}.`;
  },
  overtaken: (c: Overwriting): string =>
    `${c.node} asked ${c.service} to store ${printBodyValue(c.value)}, and then ${c.by === c.node ? "" : `${c.by} asked for `}${printBodyValue(c.lost)}. The older request was carried out last.`,

  "wrote-after-a-restart": (c: Overwriting & { at: Nanoseconds }): string =>
    `${c.node} was killed at ${seconds(c.at)}. After its restart it wrote ${overText(c)} at ${c.service}.`,
  /** @param c `value` is what the service answered, and `lost` what it had been given last */
  "old-answer": (c: Overwriting & { time: Nanoseconds; key?: string }): string =>
    `${c.service} answered ${c.node}'s read with ${printBodyValue(c.value, c.lost, c.key)}, although ${c.by} had stored ${printBodyValue(c.lost, c.value, c.key)} there ${before(c.time)}.`,

  "no-op-cas-succeeded": (c: Change): string =>
    `${c.node}'s cas from ${printBodyValue(c.value)} to ${printBodyValue(c.value)} still succeeded.`,

  "never-retried":
    (p: { number: number; service: string; count: number; size: number }): string => `Nodes confirmed ${p.number} updates, but ${p.service} refused ${p.count} of their ${p.size} cas requests.`,
  "did-not-ask":
    (p: { node: string; service: string; at: Nanoseconds }): string => `${p.node} sent ${p.service} no request while it handled this read. It had last heard from ${p.service} at ${seconds(p.at)}.`,

  /** @param c `from` is what a cas expected, `found` what was there, and `gift` what a client had given */
  "ignored-a-refusal": (
    c: Change & {
      readonly type: string;
      readonly from: BodyValue;
      readonly found: BodyValue;
      readonly gift: number;
      readonly isAdd: boolean;
    },
  ): string => {
    const change = c.type === "cas" ? `cas from ${printBodyValue(c.from, c.value)} to` : c.type;
    const why = c.type === "cas" ? `, as the value was ${printBodyValue(c.found, c.from)}` : "";
    return `${c.node} acknowledged ${c.isAdd ? "an add of " : ""}${c.gift}, but ${c.service} refused its ${change} ${printBodyValue(c.value, c.from)}${why}.`;
  },
} as const;
