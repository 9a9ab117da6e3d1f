/** Runs solutions on our simulator, for `glomers challenges`. */

import { availableParallelism } from "node:os";
import { relative, resolve } from "node:path";
import { OptionError, toSubjectArguments } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { isCommandLine } from "../subject/command-line.ts";
import { type ChallengeResults, createErrorResult } from "./challenge-result.ts";
import { runChallengeInChild } from "./child-process.ts";
import type { ChallengesOptions } from "./command-options.ts";
import type { OwnProgram } from "./own-program.ts";
import { type ChallengeTask, runChallenge } from "./run-challenge.ts";
import { runChallenges } from "./run-challenges.ts";
import type { Solution } from "./solutions.ts";

/** In real time, nodes mostly wait, so a core can serve more than one challenge. */
const JOBS_PER_CORE = 1.5;

/** A row with its program, which is the user's or else one of the solutions. */
export interface RowProgram extends Solution {
  readonly own?: OwnProgram;
}

interface RunOptions
  extends Pick<ChallengesOptions, "jobs" | "store" | "official" | "testArguments" | "verbose"> {
  /** Programs run in real time, and modules in virtual time. */
  readonly kind: "bin" | "module";
  readonly seed: number;
  /** Whether the command runs further rows, before or after these. */
  readonly hasOtherRows?: boolean;
}

export function runSolutions(
  solutions: readonly RowProgram[],
  options: RunOptions,
  context: Context,
): Promise<ChallengeResults> {
  const isOwn = solutions.some(({ own }) => own !== undefined);
  const isRealTime = options.kind === "bin";
  const storesPasses = isOwn || isRealTime;
  const tasks = solutions.map((solution) => createTask(solution, options, storesPasses, context));
  // In virtual time, a single process does the least work, because the JIT compiler warms up only once.
  const defaultJobs = isRealTime ? Math.ceil(JOBS_PER_CORE * availableParallelism()) : 1;
  const jobs = options.jobs ?? defaultJobs;
  const isParallel = jobs > 1 && tasks.length > 1;
  const defersFailures = isOwn && !options.verbose;
  return runChallenges(
    tasks,
    { jobs, isRealTime, isSlow: storesPasses, defersFailures, hasOtherRows: options.hasOtherRows === true },
    context,
    async (planned, onProgress, isRetry) => {
      const task = isRetry ? { ...planned, mayOverlap: false } : planned;
      if (isParallel) {
        const result = await runChallengeInChild(task, context, onProgress);
        if (result.store !== null) context.watch?.claimRun(resolve(context.directory, result.store));
        return result;
      }
      try {
        const built = solutions.find(({ row }) => row === task.row)?.own?.built;
        return await runChallenge(task, context, onProgress, built);
      } catch (error) {
        if (error instanceof OptionError) return createErrorResult(error.message);
        throw error;
      }
    },
  );
}

function createTask(
  { row, file, args, own }: RowProgram,
  { kind, seed, jobs, store, official, testArguments, verbose }: RunOptions,
  storesPasses: boolean,
  { directory, output, results }: Context,
): ChallengeTask {
  const subject = own?.subject ?? null;
  const name =
    subject !== null && isCommandLine(subject, directory) ? subject.file : relative(directory, file) || ".";
  const sharedArguments = [...toSubjectArguments({ ...subject, kind, file: name }), ...testArguments];
  // These arguments are printed as the command that repeats the run, so the default is left out.
  if (store !== "store") sharedArguments.push("--store", store);
  const { colours, columns, interactive } = output;
  return {
    row,
    sharedArguments,
    programArgs: args,
    seed,
    presentation: { colours, columns, interactive, isVerbose: verbose, isOwnProgram: subject !== null },
    storesPasses,
    isRealTime: kind === "bin",
    shrinksFailures: !verbose && results?.isJson !== true,
    isOfficialOnly: official,
    mayOverlap: jobs !== 1,
    isGuess: own?.origin === "guessed",
  };
}
