/** The options, declared once for the command line, `--help` and `createServer`. */
import type { ValuesOf } from "@gossip-glomers/protocol";

export const options = {
  part: {
    type: "choice",
    choices: ["final", "4"],
    default: "final",
    description: "The solution to run. Only the final one uses the other options.",
  },
  maxStale: {
    type: "number",
    unit: "ms",
    min: 0,
    default: 500,
    description: "How stale the other nodes' totals may be in a read. Lower values cost more messages.",
  },
} as const;

/** The values of the final solution's options. */
export type CounterOptions = Omit<ValuesOf<typeof options>, "part">;
