/**
 * The `-w` option of commands that read a stored run. The user must name a workload file, because we never
 * execute a path that a stored run contains.
 */
import { option, parseWorkloadReference } from "@gossip-glomers/engine/data";

export const storedRunWorkloadOption = option({
  flags: "-w, --workload <file>",
  parse: parseWorkloadReference,
  description: "the workload file; required if the run used one",
});
