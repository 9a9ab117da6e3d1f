/** What differs between a run in real time and one in virtual time: the clock, and the host of the nodes. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Node } from "@gossip-glomers/protocol";
import {
  type Clock,
  type Host,
  InProcessHost,
  type NodeGuard,
  type Random,
  VirtualClock,
} from "@gossip-glomers/simulator";

/** Equips a node with its handlers. It is called for each node, and again whenever one restarts. */
export type Server = (node: Node) => void;

export interface Stage {
  readonly clock: Clock;
  readonly host: Host;
}

/** What a stage needs from its run. */
export interface Staging {
  /** The nodes' source of randomness. */
  readonly random: Random;
  readonly muteOnFault: boolean;
  /** In virtual time, called before the clock advances. */
  readonly beforeTimePasses: (next: Nanoseconds) => void;
}

export type MakeStage = (staging: Staging) => Stage;

/**
 * Nodes in this process, in virtual time.
 * @param guard - stops nodes from using real time and randomness; without one, give them `simulatedGlobals`
 */
export function inVirtualTime(server: Server, guard?: NodeGuard): MakeStage {
  return ({ random, muteOnFault, beforeTimePasses }) => {
    const clock = new VirtualClock(beforeTimePasses);
    const host = new InProcessHost({
      ...{ clock, equip: server, random, muteOnFault },
      ...(guard !== undefined && { guard }),
    });
    return { clock, host };
  };
}
