/** The options, declared once for the command line, `--help` and `createServer`. */
import type { ValuesOf } from "@gossip-glomers/protocol";

export const options = {
  part: {
    type: "choice",
    choices: ["final", "3a", "3b", "3c", "3d", "3e", "anti-entropy", "cumulative-acks"],
    default: "final",
    description: "The solution to run. Only the final one uses the other options.",
  },
  profile: {
    type: "choice",
    choices: ["quick", "frugal"],
    default: "quick",
    description:
      "quick meets the limits of 3d and 3e; frugal only those of 3e, with a quarter of the messages.",
  },
} as const;

/** The values of the final solution's options. */
export type BroadcastOptions = Omit<ValuesOf<typeof options>, "part">;
