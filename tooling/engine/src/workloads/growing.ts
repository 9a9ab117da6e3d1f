/** Workloads `broadcast`, `g-set`, `pn-counter` and `g-counter` (MAELSTROM.md 10.3 to 10.5): all nodes must show every add. */
import type { Datum } from "@gossip-glomers/history";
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
} from "@gossip-glomers/simulator";
import type { TestOptions } from "../options/read-options.ts";

const reads = repeat(() => ({ f: "read", value: null }));
const finalReads = eachThread(once(repeat(() => ({ f: "read", value: null, final: true }))));

/** 0, 1, 2, … under the name of the operation that adds them, and as many reads. */
function valuesAndReads(f: string): Generator {
  return mix(
    unfold(0, (value) => [{ f, value }, value + 1]),
    reads,
  );
}

function clientThat(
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

export function broadcastWorkload({ topology }: Pick<TestOptions, "topology">): Workload {
  return {
    name: "broadcast",
    reusableClients: false,
    typeFirst: true,
    errors: { kind: "standard", idempotent: new Set(["read"]) },
    client: ({ call, nodes }) => ({
      async setup() {
        await call(broadcast.topology, { topology: layOut(topology, nodes) });
      },
      ...clientThat(
        async () => (await call(broadcast.read, {})).reply.messages,
        (message) => call(broadcast.broadcast, { message }),
      ),
    }),
    generator: () => valuesAndReads("broadcast"),
    finalGenerator: () => finalReads,
  };
}

export const gSetWorkload: Workload = {
  name: "g-set",
  reusableClients: false,
  // Maelstrom's client has no handler: even a definite error leaves an add that may have happened (quirk 8).
  errors: { kind: "none" },
  client: ({ call }) =>
    clientThat(
      async () => (await call(gSet.read, {})).reply.value,
      (element) => call(gSet.add, { element }),
    ),
  generator: () => valuesAndReads("add"),
  // Unlike those of broadcast and the counters, the last reads are not flagged as final.
  finalGenerator: () => eachThread(once(reads)),
};

const changesAndReads = mix(
  repeat(({ random }) => ({ f: "add", value: random.integer(10) - 5 })),
  reads,
);

export const pnCounterWorkload: Workload = {
  name: "pn-counter",
  reusableClients: false,
  errors: { kind: "none" },
  client: ({ call }) =>
    clientThat(
      async () => (await call(pnCounter.read, {})).reply.value,
      (delta) => call(pnCounter.add, { delta }),
    ),
  generator: () => changesAndReads,
  finalGenerator: () => finalReads,
};

export const gCounterWorkload: Workload = {
  ...pnCounterWorkload,
  name: "g-counter",
  // What would make the sum smaller is replaced by a new draw from the whole mix, so one operation in three is an add.
  generator: () => filter(({ f, value }) => f === "read" || Number(value) >= 0, changesAndReads),
};
