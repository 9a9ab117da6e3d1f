/** The options of the final solution, declared once for the command line, `--help` and `createServer`. */
import type { ValuesOf } from "@gossip-glomers/protocol";

export const serverOptions = {
  strategy: {
    type: "choice",
    choices: ["gossip", "lin-kv"],
    default: "gossip",
    description: "Where to keep the logs: gossip (on the nodes) or lin-kv.",
  },
  batchInterval: {
    type: "number",
    unit: "ms",
    min: 0,
    default: 60,
    description:
      "gossip: the time between gossip rounds. Longer rounds cost fewer messages and add poll lag.",
  },
  acks: {
    type: "number",
    integer: true,
    min: 0,
    default: 0,
    description:
      "gossip: how many other nodes must have a message or a commit before it is acknowledged or polled.",
  },
  eager: {
    type: "boolean",
    default: false,
    description:
      "gossip with acks: replicate each write at once, not in the next round. It then takes one round trip.",
  },
  pollLimit: {
    type: "number",
    integer: true,
    min: 1,
    default: 1_000,
    description: "Maximum number of entries per log in a poll.",
  },
} as const;

/** A value for each option. */
export type KafkaOptions = ValuesOf<typeof serverOptions>;
