/**
 * The workloads `broadcast`, `g-set`, `pn-counter` and `g-counter` (MAELSTROM.md 10.3 to 10.5). In each,
 * clients add and read, and the final reads on all nodes must reflect every acknowledged add.
 */

import { broadcast, gSet, pnCounter } from "@gossip-glomers/protocol";
import { layOut } from "@gossip-glomers/protocol/topology";
import {
  eachThread,
  filter,
  type Generator,
  mix,
  once,
  repeat,
  unfold,
  type Workload,
  type WorkloadClient,
} from "@gossip-glomers/simulator/workloads";
import type { Datum } from "@gossip-glomers/trace";
import type { WorkloadOptions } from "./workload-options.ts";

const reads = repeat(() => ({ f: "read", value: null }));
const finalReads = eachThread(once(repeat(() => ({ f: "read", value: null, final: true }))));

/** Generates adds of 0, 1, 2, … as operations named `f`, evenly mixed with reads. */
function generateAddsAndReads(f: string): Generator {
  return mix(
    unfold(0, (value) => [{ f, value }, value + 1]),
    reads,
  );
}

function createAddReadClient(
  read: () => Promise<Datum>,
  add: (value: number) => Promise<unknown>,
): Pick<WorkloadClient, "invoke"> {
  return {
    async invoke({ f, value }) {
      if (f === "read") return { type: "ok", value: await read() };
      await add(Number(value));
      return { type: "ok" };
    },
  };
}

export function createBroadcastWorkload({ topology }: Pick<WorkloadOptions, "topology">): Workload {
  return {
    name: "broadcast",
    reusableClients: false,
    typeFirst: true,
    errors: { kind: "standard", idempotent: new Set(["read"]) },
    client: ({ call, nodes }) => ({
      async setup() {
        await call(broadcast.topology, { topology: layOut(topology, nodes) });
      },
      ...createAddReadClient(
        async () => (await call(broadcast.read, {})).reply.messages,
        (message) => call(broadcast.broadcast, { message }),
      ),
    }),
    generator: () => generateAddsAndReads("broadcast"),
    finalGenerator: () => finalReads,
  };
}

export const gSetWorkload: Workload = {
  name: "g-set",
  reusableClients: false,
  // Maelstrom's g-set client does not handle errors, so every error leaves the outcome unknown (MAELSTROM.md
  // 7.4).
  errors: { kind: "none" },
  client: ({ call }) =>
    createAddReadClient(
      async () => (await call(gSet.read, {})).reply.value,
      (element) => call(gSet.add, { element }),
    ),
  generator: () => generateAddsAndReads("add"),
  // The last reads of g-set do not set `final`, unlike in the broadcast and counter workloads.
  finalGenerator: () => eachThread(once(reads)),
};

const deltasAndReads = mix(
  repeat(({ random }) => ({ f: "add", value: random.integer(10) - 5 })),
  reads,
);

export const pnCounterWorkload: Workload = {
  name: "pn-counter",
  reusableClients: false,
  errors: { kind: "none" },
  client: ({ call }) =>
    createAddReadClient(
      async () => (await call(pnCounter.read, {})).reply.value,
      (delta) => call(pnCounter.add, { delta }),
    ),
  generator: () => deltasAndReads,
  finalGenerator: () => finalReads,
};

export const gCounterWorkload: Workload = {
  ...pnCounterWorkload,
  name: "g-counter",
  // Discard adds with a negative delta. That removes half of the adds, so one operation in three is an add.
  generator: () => filter(({ f, value }) => f === "read" || Number(value) >= 0, deltasAndReads),
};
