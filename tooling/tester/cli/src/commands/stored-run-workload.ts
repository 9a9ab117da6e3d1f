/** The `-w` of commands that work on a stored run. */
import { option, parseWorkloadReference } from "@gossip-glomers/engine/data";

export const storedRunWorkloadOption = option({
  flags: "-w, --workload <file>",
  parse: parseWorkloadReference,
  description: "the workload file; required if the run used one",
});
