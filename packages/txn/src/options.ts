/** The options, declared once for the command line, `--help` and `createServer`. */
import type { ValuesOf } from "@gossip-glomers/protocol";

export const options = {
  part: {
    type: "choice",
    choices: ["final", "6a", "6b", "6c"],
    default: "final",
    description: "The solution to run. Only the final one uses the other options.",
  },
  interval: {
    type: "number",
    unit: "ms",
    min: 1,
    default: 100,
    description: "The time between gossip rounds. Longer intervals cost fewer messages.",
  },
} as const;

/** The values of the final solution's options. */
export type TxnOptions = Omit<ValuesOf<typeof options>, "part">;
