/**
 * Random faults that react to what the nodes do, as in Mallory (Meng et al., CCS 2023).
 *
 * We do not know the protocol, but we can see its message types. Each fault picks a kind of event that has
 * already occurred, waits for the next occurrence, and hits the node responsible. Kinds are picked regardless
 * of frequency, so the few messages of an election attract as many faults as all heartbeats together. Half of
 * the pauses and network faults hit the busiest node instead, which is often a leader. A new message type can
 * also trigger a quick restart: see `restartAtChanges`.
 */
import { type Datum, type Grudge, type Nanoseconds, NEMESIS_OPERATIONS } from "@gossip-glomers/trace";
import { type FaultKind, milliseconds } from "../vocabulary.ts";
import { drawStragglers, type StraggleOptions } from "./stragglers.ts";
import type { EventKind, FaultStep, NodeEvent, Triggers } from "./triggers.ts";

export type AimedKind = Exclude<FaultKind, "clock"> | "partition";

export interface AimOptions extends StraggleOptions {
  readonly triggers: Triggers;
  readonly nodes: readonly string[];
  /**
   * The mean time between two faults of the same kind. Faults also last this long on average, except for
   * quick restarts and stalls.
   */
  readonly interval: Nanoseconds;
}

/**
 * The delay between an event and the fault that it triggers. The odd value avoids ties with other events, so
 * a script can reproduce their order from timestamps alone.
 */
export const REACTION_NS: Nanoseconds = 1_001;

/** A downtime so short that the node's peers are still in the same protocol step when it returns. */
export const QUICK_RESTART_NS: Nanoseconds = milliseconds(1);

/** Injects faults of one kind until the triggers are cleared. */
export function aimFaults(kind: AimedKind, options: AimOptions): void {
  const { triggers, interval, random } = options;
  const isCrash = kind === "kill" || kind === "power-loss";
  let isActive = false;

  const injectFault = (event: NodeEvent): boolean => {
    if (isCrash) {
      const downtime = random.choice([QUICK_RESTART_NS, drawDuration(options)]);
      return triggers.crash(kind, event, downtime);
    }
    // Skip this fault if the previous one is still active. The nemesis ends all network faults of a kind at
    // once, so they must not overlap.
    if (isActive) return false;
    isActive = true;
    const target = random.choice([event.node, triggers.findBusiestNode() ?? event.node]);
    const steps = drawFault(kind, target, options);
    const { start, stop } = NEMESIS_OPERATIONS[kind];
    for (const { after, phase, value } of steps) {
      triggers.interjectAfter(REACTION_NS + after, { f: phase === "start" ? start : stop, value });
    }
    triggers.runAfter(REACTION_NS + (steps.at(-1)?.after ?? 0), () => {
      isActive = false;
    });
    return true;
  };

  // Arm the next trigger even if the previous trigger has not fired, because its event may be rare.
  const armNext = (): void => {
    triggers.runAfter(Math.ceil(random.float() * 2 * interval), armNext);
    const eventKind = isActive ? undefined : drawEventKind(isCrash, options);
    if (eventKind !== undefined) triggers.arm(eventKind, injectFault);
  };
  armNext();
  if (isCrash) restartAtChanges(kind, { ...options, random: random.split("changes") });
}

/**
 * Restarts a node after it sends a message type that is new, or has not been seen for `interval`. Such a
 * message suggests a phase change, such as an election. Nodes often write durable state only during these
 * rare changes, so the other triggers would miss those writes.
 */
function restartAtChanges(verb: "kill" | "power-loss", { triggers, interval, random }: AimOptions): void {
  const restartIfDue = (event: NodeEvent): boolean => {
    // Fire only half the time. A phase may introduce several message types, and otherwise the first type
    // would trigger every restart.
    const isDue = event.sincePrevious >= interval && random.float() < 0.5;
    if (!isDue || !triggers.crash(verb, event, QUICK_RESTART_NS)) return false;
    triggers.runAfter(interval, arm);
    return true;
  };
  const arm = (): void => triggers.arm({ when: "after", event: "send", type: null }, restartIfDue);
  arm();
}

/**
 * Lists the event kinds that a fault may target. We reserve half of the crashes for disk events, because
 * there are only four kinds of them, but many message types.
 *
 * We never target "before a send". Peers and the disk could not tell such a fault from a fault after the
 * previous event.
 */
function listCandidates(isCrash: boolean, { triggers, random }: AimOptions): readonly [string, EventKind][] {
  const seen = [...triggers.seenKinds];
  const sends = seen.filter(([, { event, when }]) => event === "send" && when === "after");
  const diskCalls = seen.filter(([, { event }]) => event !== "send");
  return isCrash && diskCalls.length > 0 ? random.choice([sends, diskCalls]) : sends;
}

/**
 * Draws an event kind. Each run weights the kinds randomly, as in swarm testing. A run therefore favours a
 * few kinds, and can find bugs that need repeated faults at the same kind.
 */
export function drawEventKind(isCrash: boolean, options: AimOptions): EventKind | undefined {
  const { random } = options;
  let winner: EventKind | undefined;
  let shortestWait = Number.POSITIVE_INFINITY;
  for (const [name, kind] of listCandidates(isCrash, options)) {
    // Weighted sampling: each kind draws an exponential wait, with its weight as the rate. The shortest wait
    // wins, so the odds are proportional to the weights.
    const wait = random.exponential(1 / random.split(name).exponential(1));
    if (wait >= shortestWait) continue;
    shortestWait = wait;
    winner = kind;
  }
  return winner;
}

function drawFault(
  kind: Exclude<AimedKind, "kill" | "power-loss">,
  node: string,
  options: AimOptions,
): readonly FaultStep[] {
  const peers = options.nodes.filter((other) => other !== node);
  const blockIncoming: Grudge = new Map([[node, new Set(peers)]]);
  const blockOutgoing: Grudge = new Map(peers.map((peer) => [peer, new Set([node])]));
  const startAndStop = (value: Datum, stopValue: Datum = null): readonly FaultStep[] => [
    { after: 0, phase: "start", value },
    { after: drawDuration(options), phase: "stop", value: stopValue },
  ];
  switch (kind) {
    case "pause":
      return startAndStop([node], [node]);
    case "partition":
      return startAndStop(new Map([...blockIncoming, ...blockOutgoing]));
    case "one-way":
      return startAndStop(options.random.choice([blockIncoming, blockOutgoing]));
    case "straggle":
      return drawStragglers(node, peers, options);
  }
}

/** Rounds to whole milliseconds, so that the duration has few digits in a script. */
function drawDuration({ interval, random }: AimOptions): Nanoseconds {
  return milliseconds(1 + Math.floor((random.float() * 2 * interval) / 1e6));
}
