/**
 * Random faults that react to what the nodes do, as in Mallory (Meng et al., CCS 2023).
 *
 * We know nothing of the protocol, but we see the types of its messages. Each fault picks a kind of event that
 * has occurred in the run, waits for the next one, and hits the node that made it. Kinds are picked regardless
 * of their frequency. So the few messages of a change, such as an election, draw as many faults as all
 * heartbeats together, and a node with a special role draws those of all the types that only it sends.
 */
import {
  type Datum,
  type Grudge,
  type LinkFault,
  type Nanoseconds,
  NEMESIS_OPERATIONS,
} from "@gossip-glomers/history";
import type { Random } from "../random/random.ts";
import { type FaultKind, milliseconds, seconds } from "../vocabulary.ts";
import type { EventKind, Triggers } from "./triggers.ts";

export type AimedKind = Exclude<FaultKind, "clock"> | "partition";

export interface AimOptions {
  readonly triggers: Triggers;
  readonly nodes: readonly string[];
  /** The mean duration of a fault, and the mean time between two of a kind. */
  readonly interval: Nanoseconds;
  /** The quiet period before the final operations. Every straggler arrives in its first half. */
  readonly recovery: Nanoseconds;
  readonly random: Random;
}

/** A fault starts between two instants, so that a script with the same time puts it between the same events. */
const REACTION_NS: Nanoseconds = 1_001;

/** The peers of a node that restarts this quickly are still in the same step of their protocol. */
const QUICK_RESTART_NS = milliseconds(1);

/** Longer than the usual timeouts of elections, leases and retries. */
const MAX_STRAGGLE_NS = seconds(4);

/** A link that stalls this briefly holds back a message or two. */
const BRIEF_STALL_NS = milliseconds(20);

/** Injects faults of one kind until the triggers are cleared. */
export function aimFaults(kind: AimedKind, options: AimOptions): void {
  const { triggers, interval, random } = options;
  const isCrash = kind === "kill" || kind === "power-loss";
  let isInForce = false;

  const strike = (node: string, eventKind: EventKind): boolean => {
    if (isCrash) {
      const downtime = random.choice([QUICK_RESTART_NS, drawDuration(options)]);
      return triggers.crash(kind, node, eventKind, downtime);
    }
    // The nemesis can only end all network faults of a kind together, so they must not overlap.
    if (isInForce) return false;
    isInForce = true;
    const { value, duration } = drawFault(kind, node, options);
    const { start, stop } = NEMESIS_OPERATIONS[kind];
    triggers.interjectAfter(REACTION_NS, { f: start, value });
    triggers.interjectAfter(REACTION_NS + duration, { f: stop, value: kind === "pause" ? value : null });
    triggers.runAfter(REACTION_NS + duration, () => {
      isInForce = false;
    });
    return true;
  };

  // A trigger for a rare event may wait for long, so the next one does not wait for it.
  const armNext = (): void => {
    triggers.runAfter(Math.ceil(random.float() * 2 * interval), armNext);
    const eventKind = isInForce ? undefined : drawEventKind(isCrash, options);
    if (eventKind !== undefined) triggers.arm(eventKind, (node) => strike(node, eventKind));
  };
  armNext();
}

/**
 * Half of the crashes go to the disk, whose four kinds of event the types of message would outnumber. No fault
 * comes before a send: to the other nodes and the disk, that is the same as after the previous event.
 */
function listCandidates(isCrash: boolean, { triggers, random }: AimOptions): readonly [string, EventKind][] {
  const seen = [...triggers.seenKinds];
  const sends = seen.filter(([, { event, when }]) => event === "send" && when === "after");
  const diskCalls = seen.filter(([, { event }]) => event !== "send");
  return isCrash && diskCalls.length > 0 ? random.choice([sends, diskCalls]) : sends;
}

/** As in swarm testing, each run has favourites: a bug may need several faults at the same kind of event. */
function drawEventKind(isCrash: boolean, options: AimOptions): EventKind | undefined {
  const { random } = options;
  let winner: EventKind | undefined;
  let shortestWait = Number.POSITIVE_INFINITY;
  for (const [name, kind] of listCandidates(isCrash, options)) {
    // Of several exponential waits, each is the shortest with a probability in proportion to its rate.
    const wait = random.exponential(1 / random.split(name).exponential(1));
    if (wait >= shortestWait) continue;
    shortestWait = wait;
    winner = kind;
  }
  return winner;
}

interface TimedFault {
  /** The value of the operation that starts the fault. */
  readonly value: Datum;
  readonly duration: Nanoseconds;
}

function drawFault(
  kind: Exclude<AimedKind, "kill" | "power-loss">,
  node: string,
  options: AimOptions,
): TimedFault {
  const peers = options.nodes.filter((other) => other !== node);
  const deaf: Grudge = new Map([[node, new Set(peers)]]);
  const mute: Grudge = new Map(peers.map((peer) => [peer, new Set([node])]));
  switch (kind) {
    case "pause":
      return { value: [node], duration: drawDuration(options) };
    case "partition":
      return { value: new Map([...deaf, ...mute]), duration: drawDuration(options) };
    case "one-way":
      return { value: options.random.choice([deaf, mute]), duration: drawDuration(options) };
    case "straggle":
      return drawStragglers(node, peers, options);
  }
}

/**
 * Stalls one link of a node, or all of them, each for a time of its own, as when TCP retransmits. After a brief
 * stall, newer messages overtake the stragglers. In a long one, the stragglers arrive before any news does.
 */
function drawStragglers(node: string, peers: readonly string[], options: AimOptions): TimedFault {
  const { random, recovery } = options;
  const longestMs = (Math.min(MAX_STRAGGLE_NS, recovery / 2) / 1e6) * (0.5 + random.float() / 2);
  const links: LinkFault[] = [];
  for (const peer of peers) {
    links.push([node, peer, drawDelayMs(longestMs, random), 1]);
    links.push([peer, node, drawDelayMs(longestMs, random), 1]);
  }
  return {
    value: random.shuffle(links).slice(0, random.choice([1, links.length])),
    duration: random.choice([BRIEF_STALL_NS, milliseconds(Math.ceil(longestMs) + 1)]),
  };
}

function drawDelayMs(longestMs: number, random: Random): number {
  return Math.ceil(longestMs * (0.5 + random.float() / 2));
}

/** Whole milliseconds keep a script short. */
function drawDuration({ interval, random }: AimOptions): Nanoseconds {
  return milliseconds(1 + Math.floor((random.float() * 2 * interval) / 1e6));
}
