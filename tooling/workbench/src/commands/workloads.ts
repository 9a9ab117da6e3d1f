/** `glomers workloads`: lists what `-w` accepts, and prints the source of an example. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exampleNames, findWorkload, OptionError, workloadNames } from "@gossip-glomers/engine";
import { getCliName } from "../cli/cli-name.ts";
import { defineCommand } from "../cli/command.ts";
import { exitCode } from "../cli/exit-code.ts";

export const workloads = defineCommand({
  description:
    "Lists the workloads that -w accepts by name. Given the name of an example, prints its source, from which you can " +
    "start a workload for your own protocol.",
  operands: [["[example]", `one of ${exampleNames.join(", ")}`]],
  options: {},
  help: `Examples:
  glomers workloads mutex > lock.ts         start from an example
  glomers test -w ./lock.ts --bin ./node    and test your node with it`,
  read({ operands: [example = null] }) {
    if (example === null || exampleNames.includes(example)) return { example };
    throw new OptionError(`There is no example ${example}, only ${exampleNames.join(", ")}`);
  },
  run({ example }, { output, installDirectory }) {
    if (example === null) output.print(listWorkloads());
    else
      output.print(
        readFileSync(join(installDirectory, "workload/examples", `${example}.ts`), "utf8").trimEnd(),
      );
    return exitCode.valid;
  },
});

function listWorkloads(): string {
  const width = Math.max(...[...workloadNames, ...exampleNames].map((name) => name.length));
  const describe = (name: string): string =>
    `  ${name.padEnd(width)}  ${findWorkload(name)?.functions.join(", ")}`;
  return [
    "Maelstrom's workloads, and their operations:",
    ...workloadNames.map(describe),
    "",
    "Examples:",
    ...exampleNames.map(describe),
    "",
    "-w also takes a file. To start one from an example:",
    `  ${getCliName()} workloads mutex > lock.ts`,
  ].join("\n");
}
