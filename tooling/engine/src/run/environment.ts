/** The parts of a run that differ between real and virtual time: the clock, and the host of the nodes. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Node } from "@gossip-glomers/protocol";
import {
  type Clock,
  type Host,
  InProcessHost,
  type NodeGuard,
  type Random,
  type SenderLocator,
  VirtualClock,
} from "@gossip-glomers/simulator";

/** Registers a node's handlers. It is called for each node, and again whenever a node restarts. */
export type Server = (node: Node) => void;

export interface Environment {
  readonly clock: Clock;
  readonly host: Host;
}

export interface EnvironmentOptions {
  /** The nodes' source of randomness. */
  readonly random: Random;
  /** Whether to ignore a node's output after its first fault, as Maelstrom does. */
  readonly muteOnFault: boolean;
  /** In virtual time, called before the clock advances. */
  readonly beforeTimePasses: (next: Nanoseconds) => void;
}

export type CreateEnvironment = (options: EnvironmentOptions) => Environment;

/**
 * Runs nodes in this process, in virtual time.
 * @param guard - stops nodes from using real time and randomness; without one, give them `simulatedGlobals`
 * @param createLocator - gives messages the lines that sent them
 */
export function inVirtualTime(
  server: Server,
  guard?: NodeGuard,
  createLocator?: (node: Node) => SenderLocator,
): CreateEnvironment {
  return ({ random, muteOnFault, beforeTimePasses }) => {
    const clock = new VirtualClock(beforeTimePasses);
    const host = new InProcessHost({
      clock,
      setup: server,
      random,
      muteOnFault,
      createLocator,
      ...(guard !== undefined && { guard }),
    });
    return { clock, host };
  };
}
