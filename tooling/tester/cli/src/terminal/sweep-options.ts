/** The command-line options that `sweep` and `explore` have in common. */
import {
  noteOtherWorkloadsOptions,
  option,
  parseWorkloadReference,
  type TestOptions,
} from "@gossip-glomers/engine";
import type { Context } from "./context.ts";

export const workloadOption = option({
  flags: "-w, --workload <name>",
  isRequired: true,
  parse: parseWorkloadReference,
  description: "the workload to run: its name, or a file such as ./lock.ts",
});

/** Prints a note for each forwarded option that the workload does not read. */
export function noteIgnoredArguments(
  options: TestOptions,
  testArguments: readonly string[],
  { output }: Pick<Context, "output">,
): void {
  for (const note of noteOtherWorkloadsOptions(options, (flag) => testArguments.includes(flag))) {
    output.printError(`note: ${note}`);
  }
}
