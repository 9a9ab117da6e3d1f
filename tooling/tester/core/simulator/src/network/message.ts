/**
 * Messages, their latency (MAELSTROM.md section 5), and the faults that can affect them.
 *
 * Maelstrom's network never loses or duplicates a message at random, but real networks lose, duplicate and
 * reorder. These impairments apply only among nodes and services, because Maelstrom's clients neither retry
 * nor expect duplicates. Service traffic is never duplicated: services do not deduplicate requests, so a
 * replayed write would undo a newer one, and no node could prevent that.
 */
import { type ExactJson, involvesClient, type Nanoseconds } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import type { LatencyDistribution } from "../vocabulary.ts";

/** A message that the network has accepted and assigned an id to. */
export interface Envelope {
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: ExactJson;
  /** Set only when `glomers debug` replays a message that an older release delivered without reordering. */
  readonly keepsKeyOrder?: boolean;
}

/** A message before the network has assigned its id. */
export type OutgoingMessage = Omit<Envelope, "id">;

export type Route = Pick<Envelope, "src" | "dest">;

export interface Latency {
  readonly distribution: LatencyDistribution;
  /** The mean latency in milliseconds, a non-negative integer. */
  readonly mean: number;
}

/** Draws the latency of one message, in whole milliseconds, as in Maelstrom. */
export type LatencySampler = (message: Route) => number;

/** Creates a sampler for the given distribution. Messages to and from clients have no latency. */
export function createLatencySampler({ distribution, mean }: Latency, random: Random): LatencySampler {
  const samplers: { readonly [name in LatencyDistribution]: () => number } = {
    constant: () => mean,
    uniform: () => random.integer(Math.ceil(2 * mean)),
    exponential: () => Math.floor(random.exponential(mean)),
  };
  // Maelstrom crashes on an exponential distribution with mean 0. We do not reproduce that.
  const sample = mean === 0 ? () => 0 : samplers[distribution];
  return (route) => (involvesClient(route) ? 0 : sample());
}

/** Random message faults. Probabilities are per message, in [0, 1]. */
export interface Impairment {
  /** The probability that a message is lost. */
  readonly loss: number;
  /** The probability that a message between nodes arrives twice. */
  readonly duplicate: number;
  /**
   * Reorders messages by delaying each delivery independently. The extra delay is uniform in [0, reorderMs).
   */
  readonly reorderMs: number;
  /** The extra delay of all messages to and from each slow node. */
  readonly slowMs: ReadonlyMap<string, number>;
}

/** The extra delay of each delivered copy of a message, in milliseconds. Empty if the message is lost. */
export type Delays = readonly number[];

/**
 * Creates a sampler of message faults. Each kind of fault has its own random stream and always makes the same
 * number of draws per message. If you disable or weaken one kind, the other kinds still hit the same
 * messages.
 * @param nodes - the addresses of all nodes; other addresses are clients or services
 */
export function createDelaySampler(
  { loss, duplicate, reorderMs, slowMs }: Impairment,
  random: Random,
  nodes: ReadonlySet<string>,
): (message: Route) => Delays {
  const losses = random.split("loss");
  const duplicates = random.split("duplicate");
  const reorderings = random.split("reorder");
  return (route) => {
    if (involvesClient(route)) return [0];
    const { src, dest } = route;
    const isLost = losses.float() < loss;
    const isDuplicated = duplicates.float() < duplicate;
    const firstJitterMs = reorderings.float() * reorderMs;
    const secondJitterMs = reorderings.float() * reorderMs;
    if (isLost) return [];
    const slowdownMs = (slowMs.get(src) ?? 0) + (slowMs.get(dest) ?? 0);
    if (isDuplicated && nodes.has(src) && nodes.has(dest)) {
      return [slowdownMs + firstJitterMs, slowdownMs + secondJitterMs];
    }
    return [slowdownMs + firstJitterMs];
  };
}

/**
 * Decides when each message is delivered, replacing the random faults. Used to explore interleavings
 * systematically.
 */
export interface MessageScheduler {
  /**
   * Receives each message among nodes and services. The message stays in flight until `release` is called.
   */
  hold(message: Envelope, release: (delays: Delays) => void): void;
  /** Called once all events of the current instant have run, before time advances to `next`. */
  beforeTimePasses(next: Nanoseconds): void;
}
