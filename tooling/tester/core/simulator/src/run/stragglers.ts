/**
 * Stragglers: messages that the network holds back for seconds, as when TCP retransmits.
 *
 * A late message is harmful when its receiver treats it as current. So a long stall delays all messages to
 * and from one node by the same amount. That node receives only stale messages, in order, while the others
 * move on.
 */
import type { LinkFault, Nanoseconds } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import { milliseconds, seconds } from "../vocabulary.ts";
import type { FaultStep } from "./triggers.ts";

export interface StraggleOptions {
  /** The quiet period before the final operations. Every straggler arrives in its first half. */
  readonly recovery: Nanoseconds;
  /** Whether the run's network duplicates messages. A straggler may then be a copy. */
  readonly mayDuplicate: boolean;
  readonly random: Random;
}

/** Longer than the usual timeouts of elections, leases and retries. */
const MAX_DELAY_NS = seconds(4);

/** Just long enough to hold back one or two messages on a link. */
const BRIEF_STALL_NS = milliseconds(20);

interface Stall {
  readonly node: string;
  /** The links to and from the node. */
  readonly links: readonly LinkFault[];
  readonly delayMs: number;
}

/** Limits a straggler's delay, so that it arrives in the first half of the recovery period at the latest. */
export function computeMaxDelayMs(recovery: Nanoseconds): number {
  return Math.min(MAX_DELAY_NS, recovery / 2) / 1e6;
}

export function drawStragglers(
  node: string,
  peers: readonly string[],
  { recovery, mayDuplicate, random }: StraggleOptions,
): readonly FaultStep[] {
  const maxDelayMs = computeMaxDelayMs(recovery);
  const delayMs = Math.ceil(maxDelayMs * (0.25 + 0.75 * random.float()));
  const links: LinkFault[] = [];
  for (const peer of peers) links.push([node, peer, delayMs, 1], [peer, node, delayMs, 1]);
  const draw = random.choice([stallBriefly, stallOneByOne, ...(mayDuplicate ? [replayThenStall] : [])]);
  return draw({ node, links, delayMs }, random);
}

/** Briefly stalls one link or all links, so that newer messages overtake a few stragglers. */
function stallBriefly({ links }: Stall, random: Random): readonly FaultStep[] {
  const value = random.shuffle(links).slice(0, random.choice([1, links.length]));
  return [
    { after: 0, phase: "start", value },
    { after: BRIEF_STALL_NS, phase: "stop", value: null },
  ];
}

/**
 * Stalls the links at different times, so that a request can get through while its reply or retry is delayed.
 */
function stallOneByOne({ links, delayMs }: Stall, random: Random): readonly FaultStep[] {
  const onsetMs = Math.ceil(delayMs / 2);
  const starts = links.map(
    (link): FaultStep => ({
      after: milliseconds(random.integer(onsetMs + 1)),
      phase: "start",
      value: [link],
    }),
  );
  return [...starts, { after: milliseconds(onsetMs + delayMs + 1), phase: "stop", value: null }];
}

/**
 * Duplicates incoming messages and delivers the copies during the stall, as could happen with any peer that
 * retries.
 */
function replayThenStall({ node, links, delayMs }: Stall): readonly FaultStep[] {
  const incoming = links.filter(([, dest]) => dest === node);
  const delay = milliseconds(delayMs);
  return [
    { after: 0, phase: "start", value: incoming.map(([src]): LinkFault => [src, node, delayMs, 2]) },
    { after: delay, phase: "stop", value: null },
    { after: delay, phase: "start", value: links },
    { after: 2 * delay, phase: "stop", value: null },
  ];
}
