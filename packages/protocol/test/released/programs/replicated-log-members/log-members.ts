// Holds since release 4430117d6.

import { type GossipLog, OffsetLog } from "@gossip-glomers/protocol/gossip";

export class DurableLog extends OffsetLog<number> {
  async waitForAcks(timestamp: number, peerCount: number): Promise<void> {
    while (this.countAcks(timestamp) < peerCount) await this.node.sleep(10);
  }
}

export const standIn: Pick<GossipLog<number>, keyof GossipLog<number>> = {
  start() {},
  append: () => 1,
  countAcks: () => 0,
};
