/** The command-line options that `sweep` and `explore` have in common. */
import {
  getLongFlag,
  noteOtherWorkloadsOptions,
  type OptionEntry,
  type OptionReader,
  option,
  parseWorkloadReference,
  testOptions,
} from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";

export const workloadOption = option({
  flags: "-w, --workload <name>",
  isRequired: true,
  parse: parseWorkloadReference,
  description: "the workload to run: its name, or a file such as ./lock.ts",
});

/** The options of `glomers test` that are forwarded to every run. */
const FORWARDED_FLAGS: readonly string[] = [
  "--concurrency",
  "--topology",
  "--availability",
  "--consistency-models",
  "--key-count",
  "--max-txn-length",
  "--max-writes-per-key",
  "--seq-kv",
  "--preempt",
];

/** Declared without defaults, so that only the options that the user gave are forwarded. */
export const forwardedOptions: readonly OptionEntry[] = testOptions
  .filter(({ flags }) => FORWARDED_FLAGS.includes(getLongFlag(flags)))
  .map(({ flags, description }) => ({ flags, description, group: "Options of test for every run:" }));

/** Returns the forwarded options as arguments. Their values are validated when a run's options are parsed. */
export function forwardedArguments(reader: OptionReader): readonly string[] {
  return FORWARDED_FLAGS.flatMap((flag) => {
    const value = reader.optional(flag, String);
    return value === null ? [] : [flag, value];
  });
}

/** Prints a note for each forwarded option that the workload does not read. */
export function noteIgnoredArguments(
  workload: string,
  testArguments: readonly string[],
  { output }: Pick<Context, "output">,
): void {
  for (const note of noteOtherWorkloadsOptions(workload, (flag) => testArguments.includes(flag))) {
    output.printError(`note: ${note}`);
  }
}
