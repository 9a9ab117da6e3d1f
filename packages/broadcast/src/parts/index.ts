/** The solution of each part, and the option that selects one. */
import type { Node } from "@gossip-glomers/protocol";
import { server as part3a } from "./3a.ts";
import { server as part3b } from "./3b.ts";
import { server as part3c } from "./3c.ts";
import { server as part3d } from "./3d.ts";
import { server as part3e } from "./3e.ts";
import { server as antiEntropy } from "./anti-entropy.ts";
import { server as cumulativeAcks } from "./cumulative-acks.ts";

export const partOption = {
  type: "choice",
  choices: ["final", "3a", "3b", "3c", "3d", "3e", "anti-entropy", "cumulative-acks"],
  default: "final",
  description: "The solution to run. That of a single part ignores the other options.",
} as const;

type Part = Exclude<(typeof partOption.choices)[number], "final">;

export const parts: Record<Part, (node: Node) => void> = {
  "3a": part3a,
  "3b": part3b,
  "3c": part3c,
  "3d": part3d,
  "3e": part3e,
  "anti-entropy": antiEntropy,
  "cumulative-acks": cumulativeAcks,
};
