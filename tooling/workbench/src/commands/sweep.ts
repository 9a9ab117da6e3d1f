/** `glomers sweep`: many seeds, each another run; says which ones fail and how to see them again, and makes the failures small. */

import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import {
  counted,
  figuresOf,
  InvalidValue,
  integerFrom,
  listOf,
  longFlag,
  nonNegativeNumber,
  numberThat,
  type OptionEntry,
  type OptionReader,
  oneOf,
  option,
  parseTestArguments,
  positiveNumber,
  readSubject,
  type Subject,
  testOptions,
  textOption,
  workloadNames,
} from "@gossip-glomers/engine";
import type { Nanoseconds } from "@gossip-glomers/history";
import { LATENCY_DISTRIBUTIONS } from "@gossip-glomers/simulator/vocabulary";
import { command } from "../cli/command.ts";
import type { Context } from "../cli/context.ts";
import { codeOf, type ExitCode, exitCode } from "../cli/exit-code.ts";
import { displayed } from "../files.ts";
import { nowAndThen } from "../run/progress.ts";
import { storeRun } from "../run/run-and-store.ts";
import { type RunResult, runCase } from "../run/run-case.ts";
import { sideBySide } from "../run/side-by-side.ts";
import { resolveSubject } from "../subject/resolve-subject.ts";
import { causeOf, warningsOf } from "../sweep/cause.ts";
import { drawRun, HARMS, type Range } from "../sweep/swarm.ts";
import { failureText, fateOf, stopText, sweepProgressLine, sweepSummary, Tally } from "../sweep/tally.ts";
import { shrinkAndReport } from "./shrink.ts";

/** A run in virtual time takes a moment; in real time each has to count. */
const USUAL = {
  module: {
    nodeCounts: [1, 2, 3, 5],
    rates: [5, 10, 50],
    timeLimitSeconds: 10,
    recoverySeconds: 10,
    maxFailures: 10,
    budgetSeconds: 30,
  },
  bin: {
    nodeCounts: [3, 5],
    rates: [50],
    timeLimitSeconds: 15,
    recoverySeconds: 5,
    maxFailures: 1,
    budgetSeconds: 120,
  },
};

/** Ids that are alike by chance take many to be seen. */
const RATES_OF_IDS = [5, 50, 300];

function unless(name: keyof typeof USUAL.bin): string {
  return `; ${USUAL.module[name]} by default, ${USUAL.bin[name]} with --bin`;
}

/** Options of `glomers test` that are passed on to every run. */
const HANDED_ON: readonly string[] = [
  "--concurrency",
  "--topology",
  "--availability",
  "--consistency-models",
  "--key-count",
  "--max-txn-length",
  "--max-writes-per-key",
  "--seq-kv",
];

/** Without their fallbacks: what is not given is left to `glomers test`. */
export const handedOn: readonly OptionEntry[] = testOptions
  .filter(({ flags }) => HANDED_ON.includes(longFlag(flags)))
  .map(({ flags, description }) => ({ flags, description, group: "Options of test for every run:" }));

/** As typed. */
export function handedOnWords(reader: OptionReader): readonly string[] {
  return HANDED_ON.flatMap((flag) => {
    const typed = reader.optional(flag, String);
    return typed === null ? [] : [flag, typed];
  });
}

/** What is run again and again, of `sweep` and of `explore`. */
export const workload = option({
  flags: "-w, --workload <name>",
  isRequired: true,
  parse: oneOf(workloadNames),
  description: "the workload to run",
});

export interface SweepOptions extends Range {
  readonly subject: Subject;
  readonly seeds: number;
  readonly from: number;
  /** Which part of the seeds, and of how many: `[2, 4]`. */
  readonly shard: readonly [part: number, parts: number];
  /** Runs at a time. */
  readonly jobs: number;
  readonly maxFailures: number;
  /** How long failures are shrunk, in all. */
  readonly budgetSeconds: number;
  readonly store: string;
}

export const sweep = command({
  description:
    "Runs many seeds, each with random faults, latency and number of nodes. " +
    "Prints for every seed that is not valid the one command that runs it again, and shrinks the first failure of each " +
    "cause.\n" +
    "Arguments after -- are passed to the program or the module's server.",
  usage: "-w WORKLOAD --module FILE | --bin FILE [options] [-- ARGUMENTS]",
  options: {
    workload,
    module: textOption(
      "--module <file>",
      "module or package folder that exports `server`. Runs in virtual time",
    ),
    bin: textOption(
      "--bin <file>",
      "program in any language; runs in real time, with several runs in parallel",
    ),
    seeds: option({
      flags: "--seeds <n>",
      fallback: "100",
      parse: integerFrom(1),
      description: "how many seeds to run",
    }),
    from: option({
      flags: "--from <seed>",
      fallback: "1",
      parse: integerFrom(0),
      description: "the first of them",
    }),
    shard: option({
      flags: "--shard <i/n>",
      fallback: "1/1",
      parse: shard,
      description: "run one of n parts of the seeds, such as 2/4 on the second of four machines",
    }),
    jobs: option({
      flags: "--jobs <n>",
      parse: integerFrom(1),
      description: "number of parallel runs with --bin; six per processor by default",
    }),
    nodeCounts: option({
      flags: "--node-counts <list>",
      parse: listOf(integerFrom(1)),
      description: `numbers of nodes to choose from${unless("nodeCounts")}`,
    }),
    harms: option({
      flags: "--faults <list>",
      parse: listOf(oneOf(HARMS)),
      description: `faults to choose from: ${HARMS.join(", ")}; all but kill by default`,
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
      description: `operations per second to choose from${unless("rates")}, and ${RATES_OF_IDS} for a module of unique-ids`,
    }),
    timeLimitSeconds: option({
      flags: "--time-limit <s>",
      parse: positiveNumber,
      description: `duration of the main phase in seconds${unless("timeLimitSeconds")}`,
    }),
    recoverySeconds: option({
      flags: "--recovery <s>",
      parse: nonNegativeNumber,
      description: `time in seconds to converge after the last fault${unless("recoverySeconds")}`,
    }),
    maxFailures: option({
      flags: "--max-failures <n>",
      parse: integerFrom(1),
      description: `stop after this many failing seeds${unless("maxFailures")}`,
    }),
    budgetSeconds: option({
      flags: "--budget <s>",
      parse: nonNegativeNumber,
      description: `seconds in which the first failure of each cause is shrunk, 0 for not at all${unless("budgetSeconds")}`,
    }),
    store: textOption("--store <dir>", "folder for failing runs", "store"),
  },
  moreOptions: handedOn,
  hasProgram: () => true,
  help: `Examples:
  glomers sweep -w broadcast --module packages/broadcast --seeds 2000
  glomers sweep -w broadcast --module packages/broadcast --node-counts 25,100 --faults partition,pause
  glomers sweep -w txn-rw-register --module packages/txn --consistency-models read-committed
  glomers sweep -w lin-kv --bin ./raft.py               a program in any language, in real time

Exit codes:
  0 all runs were valid   1 a run was invalid   2 a run was unknown   254 bad arguments
  255 a run crashed, or a node exited`,
  read({ reader, rest, values: { module: _, bin, ...values } }): SweepOptions {
    const subject = readSubject(reader, rest);
    const usual = USUAL[subject.kind];
    const isOfIds = subject.kind === "module" && values.workload === "unique-ids";
    return {
      ...values,
      subject,
      // Virtual time is all work and no waiting: one run fills a processor, and this process has only one.
      jobs: bin === null ? 1 : (values.jobs ?? 6 * availableParallelism()),
      nodeCounts: values.nodeCounts ?? usual.nodeCounts,
      // A node that is killed forgets what it has acknowledged, unless it keeps its data with a service; most solutions keep
      // them in memory, and would be found guilty of what nobody asked of them.
      harms: values.harms ?? HARMS.filter((harm) => harm !== "kill"),
      distributions: LATENCY_DISTRIBUTIONS,
      rates: values.rates ?? (isOfIds ? RATES_OF_IDS : usual.rates),
      timeLimitSeconds: values.timeLimitSeconds ?? usual.timeLimitSeconds,
      recoverySeconds: values.recoverySeconds ?? usual.recoverySeconds,
      maxFailures: values.maxFailures ?? usual.maxFailures,
      budgetSeconds: values.budgetSeconds ?? usual.budgetSeconds,
      common: handedOnWords(reader),
    };
  },
  run: sweepCommand,
});

function shard(text: string): readonly [part: number, parts: number] {
  const [, part, parts] = (/^([1-9]\d*)\/([1-9]\d*)$/.exec(text) ?? []).map(Number);
  if (part === undefined || parts === undefined || part > parts)
    throw new InvalidValue("Must be a part and the number of parts, such as 2/4");
  return [part, parts];
}

/**
 * Valid runs are kept nowhere: writing a store takes longer than the run. One that fails is written whole, afterwards.
 *
 * @returns the exit code of the worst run; an interruption's own code
 * @throws {OptionError} if there is nothing to run, or an option that is handed on is refused
 */
async function sweepCommand(options: SweepOptions, context: Context): Promise<ExitCode> {
  const { output, interruption, directory } = context;
  const setup = { subject: await resolveSubject(options.subject, directory), signal: interruption.signal };
  const storage = { root: resolve(directory, options.store), version: context.version };
  const tally = new Tally();
  /** By cause, the first run that failed for it. */
  const failures = new Map<string, RunResult>();
  /** Runs in which some operation never succeeded, which faults may explain; but not if it is so in every run. */
  const excused: { readonly durations: Nanoseconds[]; first: RunResult | null } = {
    durations: [],
    first: null,
  };
  /** By kind, the valid runs in which Maelstrom would not have noticed a mistake. */
  const warnings = new Map<string, { readonly headline: string; readonly again: string; count: number }>();
  const start = performance.now();
  const progress = nowAndThen(output);
  const isOver = (): boolean => interruption.cause !== null || tally.failures >= options.maxFailures;

  await sideBySide(seedsIn(options), options.jobs, isOver, async (seed) => {
    const run = parseTestArguments(drawRun(options, seed), options.subject.args);
    const ran = await runCase({ options: run, seed }, setup);
    if (interruption.cause !== null) return;
    const cause = causeOf(ran.ending);
    if (cause === null && ran.ending.kind === "judged" && ran.ending.judged.valid === false) {
      excused.first ??= ran;
      excused.durations.push(ran.ending.judged.duration);
      return;
    }
    count(tally, ran, cause);
    for (const [kind, headline] of cause === null ? warningsOf(ran.ending) : []) {
      const known = warnings.get(kind) ?? { headline, again: ran.again, count: 0 };
      known.count += 1;
      warnings.set(kind, known);
    }
    const isNew = cause !== null && !failures.has(cause);
    if (isNew) failures.set(cause, ran);
    // Runs that were under way when it was over may have failed, too, and all for the same cause.
    const isShown = isNew || (cause !== null && tally.failures <= options.maxFailures);
    // Of runs that show too little to judge, one is enough to see why.
    if (isShown || (codeOf(ran.ending) === exitCode.unknown && tally.count("unknown") === 1)) {
      const store = displayed(storeRun(ran, storage), directory);
      output.print(failureText({ ...ran, store }, output.colours));
    }
    if (!isOver())
      progress(() => sweepProgressLine(tally, seedsIn(options).length, performance.now() - start));
  });

  output.status(null);
  const isExcused = tally.count("valid") > 0 || tally.failures > 0;
  for (const duration of excused.durations) tally.add(isExcused ? "valid" : "invalid", new Map(), duration);
  if (excused.first !== null && !isExcused) {
    const store = displayed(storeRun(excused.first, storage), directory);
    output.print(failureText({ ...excused.first, store }, output.colours));
  }
  output.print(sweepSummary(tally, performance.now() - start, output.colours));
  const left = seedsIn(options).length - tally.runs;
  if (left > 0 && interruption.cause === null) output.print(`\n${stopText(tally.failures, left)}`);
  for (const { headline, again, count } of warnings.values()) {
    output.print(`\nWARNING  In ${counted(count, "valid run")}: ${headline}\nAgain    ${again}`);
  }
  const budgetMs = (options.budgetSeconds * 1000) / failures.size;
  for (const found of failures.values()) {
    if (interruption.cause !== null || budgetMs === 0) break;
    // What does not even begin is as small as it gets.
    if (found.ending.kind === "crashed") continue;
    output.print("");
    await shrinkAndReport(found, setup, budgetMs, storage.root, context);
  }
  return interruption.cause?.code ?? tally.code;
}

function seedsIn({ from, seeds, shard: [part, parts] }: SweepOptions): readonly number[] {
  const all = Array.from({ length: seeds }, (_, index) => from + index);
  return all.filter((_, index) => index % parts === part - 1);
}

function count(tally: Tally, { ending }: RunResult, cause: string | null): void {
  const fate = cause === null && codeOf(ending) !== exitCode.unknown ? "valid" : fateOf(codeOf(ending));
  if (ending.kind === "crashed") tally.add(fate, new Map(), 0);
  else tally.add(fate, figuresOf(ending.judged.results), ending.judged.duration);
}
