/** Creates a replica without a cluster, for the tests of the log's components. */

import { Clock } from "../src/gossip/clock.ts";
import { Replica } from "../src/gossip/replica.ts";
import type { StateMachine } from "../src/gossip/state-machine.ts";
import { type Json, Node } from "../src/index.ts";
import { NO_JOURNAL } from "../src/journal.ts";
import { TestRuntime } from "../src/testing/index.ts";

interface ReplicaOptions {
  readonly nodeIndex: number;
  readonly nodeCount: number;
  readonly writer: string;
}

export function createLoneReplica<T extends Json>(
  { nodeIndex, nodeCount, writer }: ReplicaOptions,
  stateMachine: StateMachine<T>,
): Replica<T> {
  const clock = new Clock({ nodeIndex, nodeCount, readPhysicalTime: () => 0 });
  return new Replica(new Node(new TestRuntime()), { writer, clock, stateMachine, journal: NO_JOURNAL });
}
