/** The workloads `echo` and `unique-ids`, in which every operation stands alone. */
import { echo, uniqueIds } from "@gossip-glomers/protocol";
import { eachThread, repeat, type Workload } from "@gossip-glomers/simulator/workloads";

/** A node must reply with the request's value (MAELSTROM.md 10.1). */
export const echoWorkload: Workload = {
  name: "echo",
  reusableClients: false,
  errors: { kind: "standard", idempotent: new Set() },
  client: ({ call }) => ({
    async invoke({ value }) {
      const { body } = await call(echo.echo, { echo: String(value) });
      // Record the whole reply body, as Maelstrom does. Maelstrom's checker reads the `echo` field from the
      // body.
      return { type: "ok", value: body };
    },
  }),
  generator: () =>
    eachThread(repeat(({ random }) => ({ f: "echo", value: `Please echo ${random.integer(128)}` }))),
};

/** Nodes must generate globally unique ids (MAELSTROM.md 10.2). */
export const uniqueIdsWorkload: Workload = {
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
