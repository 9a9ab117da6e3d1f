/**
 * Workloads `g-counter` and `pn-counter`. Their schemas are identical: Maelstrom sends no negative deltas in
 * `g-counter`, but its schema does not forbid them.
 */
import { integer } from "./json-schema.ts";
import type { Protocol, Rpc } from "./rpc.ts";

const rpcs: readonly Rpc[] = [
  {
    type: "add",
    name: "CounterAdd",
    description: "Adds to the counter.",
    request: { delta: integer("The number to add: 0 to 4 in `g-counter`, −5 to 4 in `pn-counter`.") },
    reply: {},
    examples: [{ request: { delta: 3 }, reply: {} }],
  },
  {
    type: "read",
    name: "CounterRead",
    description: "Requests the sum.",
    request: {},
    reply: { value: integer("The sum of all deltas that the node knows.") },
    examples: [{ request: {}, reply: { value: 1234 } }],
  },
];

const EVENTUAL_SUM =
  "Eventual consistency. A read may miss adds, but must not count an add twice. After the faults have ended, each node's final read must include every acknowledged add.";

export const gCounter: Protocol = {
  name: "g-counter",
  exportName: "gCounter",
  kind: "workload",
  description: "A grow-only counter that must converge to the same value on all nodes.",
  guarantees: {
    "g-counter": EVENTUAL_SUM,
  },
  rpcs,
};

export const pnCounter: Protocol = {
  name: "pn-counter",
  exportName: "pnCounter",
  kind: "workload",
  description: "A counter that can grow and shrink, and must converge to the same value on all nodes.",
  guarantees: {
    "pn-counter": EVENTUAL_SUM,
  },
  rpcs,
};
