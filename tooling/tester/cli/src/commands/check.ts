/** `glomers check`: judges stored runs and history files, and compares with any stored verdict. */

import {
  flag,
  numberThat,
  option,
  parseAvailability,
  parseModels,
  parseWorkloadReference,
} from "@gossip-glomers/engine/data";
import { findMemoryLimits } from "@gossip-glomers/runner/memory/limits";
import { defineCommand } from "../terminal/command.ts";
import type { CheckOptions } from "./check-runs.ts";
import { checkWithinMemory } from "./check-within-memory.ts";

export const check = defineCommand({
  description:
    "Checks stored runs of glomers or Maelstrom again, and shows where the stored verdict differs. Also checks histories " +
    "from Jepsen, Elle and Knossos, in EDN or JSON.",
  operands: [["<dirs...>", "runs such as store/latest, folders that contain runs, or history files"]],
  options: {
    workload: option({
      flags: "-w, --workload <name>",
      parse: parseWorkloadReference,
      description: "the workload, instead of any that the run records: a name, or a file such as ./lock.ts",
    }),
    consistencyModels: option({
      flags: "--consistency-models <models>",
      parse: parseModels,
      description:
        "comma-separated models to check: Elle's for transactions; linearizable for sets and counters; linearizable, at-least-once or at-most-once for queue",
    }),
    total: option({
      flags: "--total <n>",
      parse: numberThat(Number.isSafeInteger, "Must be an integer"),
      description: "the sum of all balances, for -w bank; by default inferred from the reads",
    }),
    availability: option({
      flags: "--availability <a>",
      parse: parseAvailability,
      description: "required share of successful operations: total, or a number from 0 to 1",
    }),
    maelstromCompat: flag({
      flags: "--maelstrom-compat",
      description: "use Maelstrom's verdict, quirks included",
    }),
    page: flag({
      flags: "--page",
      description: "also write an HTML report to the run's folder, or next to the history file",
    }),
    json: flag({ flags: "--json", description: "print JSON: an object for one run, an array for several" }),
  },
  help: `Examples:
  glomers check store/latest                 check the latest run again
  glomers check -w echo ~/maelstrom/run      set the workload if the run does not record it
  glomers check --json store                 every run in a folder, as JSON
  glomers check -w lin-kv history.edn        a history from Jepsen, Elle or Knossos
  glomers check -w ./lock.ts history.edn     check it against your own model; see glomers workloads

Exit codes (of the worst run, if there are several):
  0 valid   1 invalid, or it failed its challenge   2 unknown
  254 bad arguments, or a run cannot be read   255 the test crashed
In a folder, runs that Maelstrom aborted before storing a history count only if no run has a history.`,
  read: ({ operands, values: { page, json, ...settings } }): CheckOptions => ({
    paths: operands,
    settings,
    page,
    json,
  }),
  // Let Ctrl-C kill the process directly, because checking is synchronous and needs no cleanup.
  run: (options, context) => {
    context.interruption.releaseSignals();
    return checkWithinMemory(options, context, findMemoryLimits());
  },
});
