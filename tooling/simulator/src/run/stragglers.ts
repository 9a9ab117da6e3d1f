/**
 * Stragglers: messages that the network holds back for seconds, as when TCP retransmits.
 *
 * A late message does harm when its receiver takes it for news. So a long stall holds back all messages to and
 * from one node, by the same time. That node then hears only the past, in order, while the others move on.
 */
import type { LinkFault, Nanoseconds } from "@gossip-glomers/history";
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

/** A link that stalls this briefly holds back a message or two. */
const BRIEF_STALL_NS = milliseconds(20);

interface Stall {
  readonly node: string;
  /** The links to and from the node. */
  readonly links: readonly LinkFault[];
  readonly delayMs: number;
}

export function drawStragglers(
  node: string,
  peers: readonly string[],
  { recovery, mayDuplicate, random }: StraggleOptions,
): readonly FaultStep[] {
  const maxDelayMs = Math.min(MAX_DELAY_NS, recovery / 2) / 1e6;
  const delayMs = Math.ceil(maxDelayMs * (0.25 + 0.75 * random.float()));
  const links: LinkFault[] = [];
  for (const peer of peers) links.push([node, peer, delayMs, 1], [peer, node, delayMs, 1]);
  const draw = random.choice([stallBriefly, stallOneByOne, ...(mayDuplicate ? [replayThenStall] : [])]);
  return draw({ node, links, delayMs }, random);
}

/** Newer messages overtake the few stragglers, on one link or on all. */
function stallBriefly({ links }: Stall, random: Random): readonly FaultStep[] {
  const value = random.shuffle(links).slice(0, random.choice([1, links.length]));
  return [
    { after: 0, phase: "start", value },
    { after: BRIEF_STALL_NS, phase: "stop", value: null },
  ];
}

/** While only some links have stalled, a request can get through, and its reply or its retry not. */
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

/** During the stall, the node receives again what it received before, as it may from any peer that retries. */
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
