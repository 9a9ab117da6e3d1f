/** `glomers explore`: every order of a small run. */

import { resolve } from "node:path";
import {
  integerFrom,
  OptionError,
  option,
  parseTestArguments,
  positiveNumber,
  readSubject,
  repeatCommand,
  repeated,
  textOption,
} from "@gossip-glomers/engine";
import { command } from "../cli/command.ts";
import { codeOf, type ExitCode, exitCode } from "../cli/exit-code.ts";
import { asTest, explore as tryOrders } from "../explore/explore.ts";
import { usualOperations } from "../explore/operations.ts";
import { printRun } from "../report/print-run.ts";
import { glomers } from "../run/own-name.ts";
import { storeRun } from "../run/run-and-store.ts";
import { runCase } from "../run/run-case.ts";
import { scriptIn } from "../shrink/changes.ts";
import { resolveSubject } from "../subject/resolve-subject.ts";
import { shrinkAndReport } from "./shrink.ts";
import { handedOn, handedOnWords, workload } from "./sweep.ts";

export const explore = command({
  description:
    "Repeats a few operations on two or three nodes, in virtual time, until it has tried every order of arrivals, losses and " +
    "timers. Skips orders that lead to a known state, and prints the number of states. A failing run " +
    "is shrunk.",
  usage: "-w WORKLOAD --module FILE [options] [-- ARGUMENTS]",
  options: {
    workload,
    module: textOption("--module <file>", "module or package folder that exports `server`"),
    nodeCount: option({
      flags: "--node-count <n>",
      fallback: "2",
      parse: integerFrom(1),
      description: "how many nodes",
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
  moreOptions: handedOn,
  hasProgram: () => true,
  help: `Examples:
  glomers explore -w broadcast --module packages/broadcast
  glomers explore -w kafka --module ./server.js --node-count 3 --steps 6 --losses 0
  glomers explore -w broadcast --module ./server.js --at "0s n0 broadcast 1" --at "0.1s n1 read"

Exit codes:
  0 no order failed   1 an order failed   2 the run was too short to judge   254 bad arguments   255 a run crashed`,
  read({ reader, rest, values: { module, ...values } }) {
    if (module === null)
      throw new OptionError(
        "Expected a --module: explore can only control the order of events in virtual time",
      );
    const { workload, nodeCount, lines } = values;
    const script = lines.length > 0 ? lines : usualOperations(workload, nodeCount);
    const words = [
      ...["-w", workload, "--module", module, "--node-count", String(nodeCount), "--recovery", "5"],
      ...[...script.flatMap((line) => ["--at", line]), ...handedOnWords(reader)],
    ];
    return { ...values, subject: readSubject(reader, rest), words };
  },
  async run(options, context) {
    const { output, interruption, directory, version } = context;
    const { seed, steps, losses, budgetSeconds } = options;
    const setup = {
      subject: await resolveSubject(options.subject, directory),
      signal: interruption.signal,
    };
    const root = resolve(directory, options.store);
    const one = { options: parseTestArguments(options.words, options.subject.args), seed };
    const isOurs = scriptIn(one.options).faults.find(({ verb }) =>
      ["lose", "delay", "repeat"].includes(verb),
    );
    if (isOurs !== undefined)
      throw new OptionError(
        `--at must not ${isOurs.verb} messages: explore chooses which messages are late or lost`,
      );
    const start = performance.now();
    const elapsed = (): number => (performance.now() - start) / 1000;

    // What shows too little to judge does so in every order.
    const usual = await runCase(one, setup);
    if (codeOf(usual.ending) === exitCode.unknown) {
      printRun(usual, storeRun(usual, { root, version }), context);
      return exitCode.unknown;
    }

    const again = repeatCommand(context.typed, context.rest, seed, glomers());
    const scene = { ...one, subject: setup.subject, again };
    const found = await tryOrders(scene, { steps, losses }, ({ states, runs }) => {
      output.status(`${states} states in ${runs} runs, ${elapsed().toFixed(0)} s`);
      return elapsed() > budgetSeconds || interruption.cause !== null;
    });
    output.status(null);
    const { states, runs, detours, failure } = found;
    const amount = `${states} states in ${runs} runs, ${elapsed().toFixed(1)} s`;
    let code: ExitCode = exitCode.valid;
    if (failure !== null) {
      output.print(`Found a failing order after ${amount}.\n`);
      const repeated = await asTest(failure, setup);
      if (repeated === null) printRun(failure, storeRun(failure, { root, version }), context);
      const small =
        repeated === null ? failure : await shrinkAndReport(repeated, setup, SHRINKING_MS, root, context);
      code = codeOf(small.ending);
    } else if (states === 0) {
      output.print("The nodes exchanged no messages, so there is only one order, and it does not fail.");
    } else if (detours === Number.POSITIVE_INFINITY) {
      output.print(`No failing order found: ${amount}.`);
    } else {
      output.print(
        `No failing order found so far: ${amount}. Tried every order that differs from the usual one in at most ${detours === 1 ? "one place" : `${detours} places`}.`,
      );
    }
    return interruption.cause?.code ?? code;
  },
});

/** How long a failure is made small. */
const SHRINKING_MS = 30_000;
