// Holds since release c6e03fe5b.

import { GossipLog } from "@gossip-glomers/protocol/gossip";

export class ResettableLog extends GossipLog<number> {
  resetLinks(): void {
    for (const { link } of this.peers) {
      if (!link.isRepairDue) link.reset();
    }
  }
}
