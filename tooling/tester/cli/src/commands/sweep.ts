/** `glomers sweep`: runs many seeds with random faults, and reports and shrinks the failures. */

import {
  assertFaultsPossibleInRealTime,
  clusterOptions,
  InvalidValue,
  integerFrom,
  listOf,
  nonNegativeNumber,
  numberThat,
  oneOf,
  option,
  positiveNumber,
  textOption,
} from "@gossip-glomers/engine";
import type { ChosenProgram } from "@gossip-glomers/programs/find/choose-program";
import { REAL_TIME_SECONDS } from "@gossip-glomers/runner/shrink/budget";
import type { Shard, SweepOptions } from "@gossip-glomers/runner/sweep/sweep";
import { OPT_IN_FAULTS, SWEEP_FAULTS, type SweepFault } from "@gossip-glomers/runner/sweep/sweep-range";
import { LATENCY_DISTRIBUTIONS } from "@gossip-glomers/simulator/vocabulary";
import { sweepAndReport } from "../print/sweep-and-report.ts";
import { announceProgram } from "../program/describe-program.ts";
import { envOption, nameProgram, readProgramFlags, requireProgram } from "../program/program-options.ts";
import { withProjectWorkload } from "../program/project-defaults.ts";
import { buildWithProgress } from "../program/show-build.ts";
import { resultOptions } from "../result/options.ts";
import { defineCommand } from "../terminal/command.ts";
import { listForwardedOptions, readForwardedArguments } from "../terminal/forwarded-options.ts";
import { workloadOption } from "../terminal/sweep-options.ts";

/**
 * A sweep can afford far fewer runs in real time (`bin`) than in virtual time (`module`), so the real-time
 * defaults make each run more likely to expose a bug.
 */
const DEFAULTS = {
  module: {
    nodeCounts: [1, 2, 3, 5],
    rates: [5, 10, 50],
    timeLimitSeconds: 10,
    recoverySeconds: 10,
    maxFailures: 10,
  },
  bin: {
    nodeCounts: [3, 5],
    rates: [50],
    timeLimitSeconds: 15,
    recoverySeconds: 5,
    maxFailures: 1,
  },
};

/** Includes a high rate, because random ids collide only when the nodes generate many of them. */
const UNIQUE_IDS_RATES = [5, 50, 300];

function describeDefaults(name: keyof typeof DEFAULTS.bin): string {
  return `; ${DEFAULTS.module[name]} by default, ${DEFAULTS.bin[name]} with --bin`;
}

const command = defineCommand({
  description:
    "Runs many seeds, each with random faults, latency and number of nodes. " +
    "Prints a command to reproduce each seed that does not pass, and shrinks the first failure of each " +
    "cause.\n" +
    "Arguments after -- are passed to the program or the module's server.",
  usage: "-w WORKLOAD [--module FILE | --bin FILE] [options] [-- ARGUMENTS]",
  options: {
    workload: workloadOption,
    module: textOption(
      "--module <file>",
      "source of a program in Go, JavaScript, TypeScript, Python or Rust, or a module that exports `server`; runs in virtual time",
    ),
    bin: textOption(
      "--bin <file>",
      "program in any language, or its command line; runs in real time, with several runs in parallel",
    ),
    build: textOption(clusterOptions.build.flags, clusterOptions.build.description),
    env: envOption,
    invariantsFile: option({
      flags: "--invariants <file>",
      parse: (text: string) => text,
      description: "TypeScript or JavaScript file with invariants over the nodes' messages",
    }),
    seeds: option({
      flags: "--seeds <n>",
      fallback: "100",
      parse: integerFrom(1),
      description: "number of seeds to run",
    }),
    from: option({
      flags: "--from <seed>",
      fallback: "1",
      parse: integerFrom(0),
      description: "first seed to run",
    }),
    shard: option({
      flags: "--shard <i/n>",
      fallback: "1/1",
      parse: parseShard,
      description: "run one shard of the seeds, such as 2/4 on the second of four machines",
    }),
    jobs: option({
      flags: "--jobs <n>",
      parse: integerFrom(1),
      description: "number of parallel runs of a program; one per processor by default, six with --bin",
    }),
    nodeCounts: option({
      flags: "--node-counts <list>",
      parse: listOf(integerFrom(1)),
      description: `numbers of nodes to choose from${describeDefaults("nodeCounts")}`,
    }),
    faults: option({
      flags: "--faults <list>",
      parse: parseFaults,
      description: `faults to choose from: ${SWEEP_FAULTS.join(", ")}; or none; by default all but ${OPT_IN_FAULTS.join(", ")}`,
    }),
    maxLoss: option({
      flags: "--max-loss <p>",
      fallback: "0.2",
      parse: numberThat((value) => value >= 0.01 && value <= 1, "Must be a probability from 0.01 to 1"),
      description: "maximum probability of message loss",
    }),
    latenciesMs: option({
      flags: "--latencies <list>",
      fallback: "0,10,100",
      parse: listOf(integerFrom(0)),
      description: "mean latencies in milliseconds to choose from",
    }),
    rates: option({
      flags: "--rate <list>",
      parse: listOf(nonNegativeNumber),
      description: `operations per second to choose from${describeDefaults("rates")}, and ${UNIQUE_IDS_RATES} for unique-ids with --module`,
    }),
    timeLimitSeconds: option({
      flags: "--time-limit <s>",
      parse: positiveNumber,
      description: `duration of the main phase in seconds${describeDefaults("timeLimitSeconds")}`,
    }),
    recoverySeconds: option({
      flags: "--recovery <s>",
      parse: nonNegativeNumber,
      description: `time in seconds to converge after the last fault${describeDefaults("recoverySeconds")}`,
    }),
    maxFailures: option({
      flags: "--max-failures <n>",
      parse: integerFrom(1),
      description: `stop after this many failing seeds${describeDefaults("maxFailures")}`,
    }),
    budgetSeconds: option({
      flags: "--budget <s>",
      parse: nonNegativeNumber,
      description: `time limit in seconds for shrinking the first failure of each cause; 0 disables shrinking; by default a fixed amount of work, or ${REAL_TIME_SECONDS} with --bin`,
    }),
    store: textOption("--store <dir>", "folder for failing runs", "store"),
  },
  moreOptions: [...listForwardedOptions("sweep"), ...resultOptions],
  acceptsProgramArgs: () => true,
  help: `Examples:
  glomers sweep -w broadcast --module ./server.js --seeds 2000
  glomers sweep -w broadcast --module ./node.py --node-counts 25,100 --faults partition,pause
  glomers sweep -w txn-rw-register --module ./server.js --consistency-models read-committed
  glomers sweep -w lin-kv --bin ./raft.py               a program in any language, in real time

In a project from glomers new, -w defaults to the project's workload, unless you pass --bin.

Exit codes:
  0 no run failed   1 a run was invalid   2 a run was unknown   254 bad arguments
  255 a run crashed, or a node exited`,
  async read(line): Promise<SweepOptions & { readonly program: ChosenProgram }> {
    const { reader, programArgs } = line;
    const { module: _module, bin: _bin, build: _build, env: _env, ...values } = line.values;
    const program = await requireProgram(readProgramFlags(reader, programArgs), values.workload, line);
    const { subject } = program;
    const defaults = DEFAULTS[subject.kind];
    const faults = values.faults ?? SWEEP_FAULTS.filter((fault) => !OPT_IN_FAULTS.includes(fault));
    // Reject unsupported faults now, rather than at the first seed that picks one.
    if (subject.kind === "bin") assertFaultsPossibleInRealTime(faults);
    const isUniqueIdsModule = subject.kind === "module" && values.workload === "unique-ids";
    return {
      ...values,
      subject,
      program,
      nodeCounts: values.nodeCounts ?? defaults.nodeCounts,
      faults,
      distributions: LATENCY_DISTRIBUTIONS,
      rates: values.rates ?? (isUniqueIdsModule ? UNIQUE_IDS_RATES : defaults.rates),
      timeLimitSeconds: values.timeLimitSeconds ?? defaults.timeLimitSeconds,
      recoverySeconds: values.recoverySeconds ?? defaults.recoverySeconds,
      allowsShortEndings: values.recoverySeconds === null,
      maxFailures: values.maxFailures ?? defaults.maxFailures,
      testArguments: readForwardedArguments("sweep", reader),
    };
  },
  async run({ program, ...options }, context) {
    announceProgram(program, context);
    const { subject, load } = await buildWithProgress(program, null, context);
    return sweepAndReport({ ...options, subject }, load, nameProgram(program, context));
  },
});

export const sweep = withProjectWorkload(command);

function parseFaults(text: string): readonly SweepFault[] {
  return text === "none" ? [] : listOf(oneOf(SWEEP_FAULTS))(text);
}

function parseShard(text: string): Shard {
  const [, part, parts] = (/^([1-9]\d*)\/([1-9]\d*)$/.exec(text) ?? []).map(Number);
  if (part === undefined || parts === undefined || part > parts)
    throw new InvalidValue("Must be a shard and the number of shards, such as 2/4");
  return { part, parts };
}
