/** What the network and the time line show of a run. */
import type { Run } from "@gossip-glomers/checkers";
import { linkOf } from "../cut.ts";

export interface Picture {
  readonly bars: Bars;
  /** How many messages each link carried, those to services included. */
  readonly traffic: ReadonlyMap<string, number>;
  /** The links on which a message was lost. */
  readonly lossy: ReadonlySet<string>;
}

export interface Bars {
  /** Messages in each part of the run. */
  readonly sent: readonly number[];
  readonly lost: readonly number[];
  /** Nodes told each other nothing, so `sent` counts the requests of clients. */
  readonly isQuiet: boolean;
}

const BARS = 100;
const SERVICES: readonly string[] = ["seq-kv", "lin-kv", "lww-kv", "lin-tso"];

export function pictureOf(
  { history, messages, drops }: Run,
  nodes: readonly string[],
  seconds: number,
): Picture {
  const [sent, lost] = [new Array<number>(BARS).fill(0), new Array<number>(BARS).fill(0)];
  const count = (bars: number[], at: number): void => {
    const bar = Math.floor((at / 1e9 / seconds) * BARS);
    if (bar >= 0 && bar < BARS) bars[bar] = (bars[bar] ?? 0) + 1;
  };
  const isKnown = (name: string): boolean => nodes.includes(name) || SERVICES.includes(name);
  const traffic = new Map<string, number>();
  const lossy = new Set<string>();
  for (const { id, src, dest, at } of messages.values()) {
    if (!isKnown(src) || !isKnown(dest)) continue;
    const link = linkOf(src, dest);
    traffic.set(link, (traffic.get(link) ?? 0) + 1);
    count(sent, at);
    if (!drops.has(id)) continue;
    count(lost, at);
    lossy.add(link);
  }
  const isQuiet = traffic.size === 0;
  if (isQuiet) for (const { type, time = 0 } of history) if (type === "invoke") count(sent, time);
  return { bars: { sent, lost, isQuiet }, traffic, lossy };
}
