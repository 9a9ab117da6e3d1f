/** `glomers explore`: tries every order of events in a small run. */

import {
  integerFrom,
  OptionError,
  option,
  positiveNumber,
  readSubject,
  repeated,
  textOption,
} from "@gossip-glomers/engine";
import { createProgram } from "@gossip-glomers/programs/program";
import { buildDefaultScript } from "@gossip-glomers/runner/explore/operations";
import { resolveWorkload } from "@gossip-glomers/runner/workload/resolve-workload";
import { exploreAndReport } from "../print/explore-and-report.ts";
import { withProjectModule, withProjectWorkload } from "../program/project-defaults.ts";
import { toSurroundings } from "../program/surroundings.ts";
import { defineCommand } from "../terminal/command.ts";
import { listForwardedOptions, readForwardedArguments } from "../terminal/forwarded-options.ts";
import { workloadOption } from "../terminal/sweep-options.ts";

const command = defineCommand({
  description:
    "Repeats a few operations on two or three nodes, in virtual time, until it has tried every order of arrivals, losses and " +
    "timers. Skips orders that lead to a known state, and prints the number of states. A failing run " +
    "is shrunk.",
  usage: "-w WORKLOAD --module FILE [options] [-- ARGUMENTS]",
  options: {
    workload: workloadOption,
    module: textOption(
      "--module <file>",
      "source of a program in Go, JavaScript, TypeScript, Python or Rust, or a module that exports `server`",
    ),
    nodeCount: option({
      flags: "--node-count <n>",
      fallback: "2",
      parse: integerFrom(1),
      description: "number of nodes",
    }),
    lines: repeated({
      flags: "--at <line>",
      parse: String,
      description:
        'client operation, such as "0s n0 broadcast 1"; repeatable; by default a few operations of the workload',
    }),
    steps: option({
      flags: "--steps <n>",
      fallback: "8",
      parse: integerFrom(1),
      description: "number of arrivals, losses and timers to try in every order",
    }),
    losses: option({
      flags: "--losses <n>",
      fallback: "1",
      parse: integerFrom(0),
      description: "maximum number of lost messages",
    }),
    budgetSeconds: option({
      flags: "--budget <s>",
      fallback: "60",
      parse: positiveNumber,
      description: "time limit in seconds",
    }),
    seed: option({
      flags: "--seed <n>",
      fallback: "1",
      parse: integerFrom(0),
      description: "random seed for the nodes",
    }),
    store: textOption("--store <dir>", "folder for failing runs", "store"),
  },
  moreOptions: listForwardedOptions("explore"),
  acceptsProgramArgs: () => true,
  help: `Examples:
  glomers explore -w broadcast --module ./server.js
  glomers explore -w kafka --module ./server.js --node-count 3 --steps 6 --losses 0
  glomers explore -w broadcast --module ./server.js --at "0s n0 broadcast 1" --at "0.1s n1 read"

In a project from glomers new, -w and --module default to the project's workload and node.

Exit codes:
  0 no order failed   1 an order failed   2 the run was too short to judge   254 bad arguments   255 a run crashed`,
  async read({ reader, programArgs, directory, values: { module, ...values } }) {
    if (module === null)
      throw new OptionError(
        "Expected a --module: explore can only control the order of events in virtual time",
      );
    const { nodeCount, lines } = values;
    const workload = await resolveWorkload(values.workload, directory);
    const script = lines.length > 0 ? lines : buildDefaultScript(workload, nodeCount);
    const testArguments = ["-w", values.workload, "--module", module, "--node-count", String(nodeCount)];
    testArguments.push("--recovery", "5");
    for (const line of script) testArguments.push("--at", line);
    testArguments.push(...readForwardedArguments("explore", reader));
    return { ...values, workload, subject: readSubject(reader, programArgs), testArguments };
  },
  run(options, context) {
    return exploreAndReport(createProgram(options.subject, toSurroundings(context)), options, context);
  },
});

export const explore = withProjectWorkload(withProjectModule(command));
