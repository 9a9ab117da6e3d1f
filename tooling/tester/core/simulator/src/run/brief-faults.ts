/**
 * Many brief faults, in a cluster that keeps working.
 *
 * A long outage often just stops a cluster, and a cluster that serves no requests gives no wrong answers. Many
 * bugs instead need one message that is several round trips late, or a restart in the middle of a round. Such
 * a fault disturbs only a few requests, so a single run can try many of them.
 */
import { isClient, isNode, type LinkFault, NEMESIS_OPERATIONS } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import { type AimOptions, drawEventKind, QUICK_RESTART_NS, REACTION_NS } from "./aimed-faults.ts";
import { computeMaxDelayMs } from "./stragglers.ts";
import type { EventKind, NodeEvent } from "./triggers.ts";

/** How long links stay stalled. Only the messages sent during that time are delayed. */
const STALL_MS = [15, 60];

/** The mean time between stalls. Each run picks one, because protocols differ in how many stalls they tolerate. */
const MEAN_GAPS_MS = [5, 30];

/** About one round trip on a fast network. */
const MIN_DELAY_MS = 20;

/** Each run picks one of these as its maximum delay. They range from below typical timeouts to above them. */
const DELAY_LIMITS_MS = [200, 800, 3000];

/** The mean number of successful client requests between two restarts. Each run picks one. */
const REPLIES_PER_RESTART = [3, 10];

/** The share of restarts that interrupt a broadcast (one message type sent to several nodes). */
const BROADCAST_SHARE = 0.3;

const BEFORE_ANY_SEND: EventKind = { when: "before", event: "send", type: null };
const AFTER_ANY_SEND: EventKind = { when: "after", event: "send", type: null };

/** Repeatedly stalls a few links for a moment, until the triggers are cleared. */
export function stallOften(options: AimOptions): void {
  const { triggers, nodes, recovery, mayDuplicate, random } = options;
  const { start, stop } = NEMESIS_OPERATIONS.straggle;
  const meanGapMs = random.split("gap").choice(MEAN_GAPS_MS);
  const delayLimitMs = random.split("delay limit").choice(DELAY_LIMITS_MS);
  const maxDelayMs = Math.ceil(computeMaxDelayMs(recovery));

  // A node that receives a message is likely to send one next, so stall the receiver's outgoing links.
  function stallReceiver({ dest }: NodeEvent): boolean {
    if (dest === null || !nodes.includes(dest)) return false;
    const peers = random.shuffle(nodes.filter((node) => node !== dest));
    if (peers.length === 0) return false;
    const copies = mayDuplicate ? random.choice([1, 2]) : 1;
    const links = peers.slice(0, 1 + random.integer(peers.length)).map((peer): LinkFault => {
      const delayMs = Math.min(maxDelayMs, drawLogUniform(MIN_DELAY_MS, delayLimitMs, random));
      return [dest, peer, delayMs, copies];
    });
    const end = REACTION_NS + milliseconds(random.choice(STALL_MS));
    triggers.interjectAfter(REACTION_NS, { f: start, value: links });
    triggers.interjectAfter(end, { f: stop, value: null });
    // Stalls must not overlap, because the nemesis can only end them all together.
    triggers.runAfter(end + milliseconds(random.integer(2 * meanGapMs)), arm);
    return true;
  }

  function arm(): void {
    triggers.arm(AFTER_ANY_SEND, stallReceiver);
  }
  arm();
}

/**
 * Repeatedly crashes a node at an event and restarts it immediately, until the triggers are cleared.
 *
 * We space restarts by the number of successful replies. A fixed rate would not suit every protocol. Some
 * recover at once, but others need an election and would never get to serve a request.
 */
export function restartOften(verb: "kill" | "power-loss", options: AimOptions): void {
  const { triggers, random } = options;
  const repliesPerRestart = random.split("pace").choice(REPLIES_PER_RESTART);
  const lastSends = new Map<string, NodeEvent>();

  // Skip half of the events at random. Otherwise a node would always crash at the first event in a series.
  function restartByChance(event: NodeEvent): boolean {
    return random.float() < 0.5 && triggers.crash(verb, event, QUICK_RESTART_NS);
  }

  function armAtRandomEvent(): void {
    const eventKind = drawEventKind(true, options);
    if (eventKind !== undefined) triggers.arm(eventKind, restartByChance);
  }

  // An interrupted broadcast leaves some peers with a message that the others never get.
  function armDuringBroadcast(): void {
    triggers.arm(BEFORE_ANY_SEND, (event) => {
      const previous = lastSends.get(event.node);
      const isBroadcast = previous?.at === event.at && previous.kind.type === event.kind.type;
      const isToAnotherNode = event.dest !== null && event.dest !== previous?.dest && isNode(event.dest);
      return isBroadcast && isToAnotherNode && restartByChance(event);
    });
  }

  triggers.arm(AFTER_ANY_SEND, (event) => {
    lastSends.set(event.node, event);
    if (!isSuccessfulReply(event) || random.integer(repliesPerRestart) !== 0) return false;
    if (random.float() < BROADCAST_SHARE) armDuringBroadcast();
    else armAtRandomEvent();
    return false;
  });
}

/** Ignores `init_ok`, because a restart must not count as progress. */
function isSuccessfulReply({ dest, kind }: NodeEvent): boolean {
  return dest !== null && isClient(dest) && kind.type !== "error" && kind.type !== "init_ok";
}

/** Makes every order of magnitude equally likely, because we do not know the protocol's timeouts. */
function drawLogUniform(min: number, max: number, random: Random): number {
  return Math.round(min * (max / min) ** random.float());
}
