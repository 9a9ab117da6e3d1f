/** The workloads: what clients ask for, and how they talk to a node. */
import { echo, uniqueIds, type WorkloadName } from "@gossip-glomers/protocol";
import { eachThread, repeat, type Workload } from "@gossip-glomers/simulator";
import type { TestOptions } from "../options/read-options.ts";
import { broadcastWorkload, gCounterWorkload, gSetWorkload, pnCounterWorkload } from "./growing.ts";
import { kafkaWorkload } from "./kafka/kafka.ts";
import { linKvWorkload } from "./lin-kv.ts";
import { txnListAppendWorkload, txnRwRegisterWorkload } from "./transactions.ts";

/** A node answers what it is told (MAELSTROM.md 10.1). */
const echoWorkload: Workload = {
  name: "echo",
  reusableClients: false,
  errors: { kind: "standard", idempotent: new Set() },
  client: ({ call }) => ({
    async invoke({ value }) {
      const { body } = await call(echo.echo, { echo: String(value) });
      // The whole reply is the value, as on Maelstrom: its checker compares the `echo` within.
      return { type: "ok", value: body };
    },
  }),
  generator: () =>
    eachThread(repeat(({ random }) => ({ f: "echo", value: `Please echo ${random.integer(128)}` }))),
};

/** A node makes an id that nobody else makes (MAELSTROM.md 10.2). */
const uniqueIdsWorkload: Workload = {
  name: "unique-ids",
  reusableClients: true,
  errors: { kind: "standard", idempotent: new Set() },
  client: ({ call }) => ({
    async invoke() {
      const { reply } = await call(uniqueIds.generate, {});
      return { type: "ok", value: reply.id };
    },
  }),
  generator: () => repeat(() => ({ f: "generate", value: null })),
};

const workloads: { readonly [name in WorkloadName]: (options: TestOptions) => Workload } = {
  broadcast: broadcastWorkload,
  echo: () => echoWorkload,
  "g-counter": () => gCounterWorkload,
  "g-set": () => gSetWorkload,
  kafka: kafkaWorkload,
  "lin-kv": linKvWorkload,
  "pn-counter": () => pnCounterWorkload,
  "txn-list-append": txnListAppendWorkload,
  "txn-rw-register": txnRwRegisterWorkload,
  "unique-ids": () => uniqueIdsWorkload,
};

/** The workload that `options` ask for, with its own options (a topology, a number of keys) bound. */
export function workloadFor(options: TestOptions): Workload {
  return workloads[options.workload](options);
}
