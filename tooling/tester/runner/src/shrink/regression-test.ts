/** Generates the regression test that is stored with a shrunk run. */

/** No test runner's default patterns match this name, so the file does not join the project's own tests. */
export const REGRESSION_TEST_FILE = "bug.mjs";

/** The acceptable probability that the regression test misses the bug in all of its runs. */
const MISS_PROBABILITY = 0.001;

/**
 * Every edit moves the preemption points, so the test may pass despite the bug. More seeds would not help. A
 * shrunk run has few operations, so a seed rarely preempts the right line.
 */
const PREEMPTION_CAVEAT =
  "The failure depends on where a thread is preempted, which any edit can change. So confirm a fix with a sweep.";

/** @param isPreempted - whether the failure depends on where the program is preempted */
export function describeRegressionTest(file: string, isPreempted: boolean): string {
  const offer = `This test repeats the failure: node ${file}`;
  return isPreempted ? `${offer}\n${PREEMPTION_CAVEAT}` : offer;
}

/**
 * The number of runs needed to catch a bug with this failure rate. The rate is a rough estimate, so it is
 * clamped.
 */
export function countRunsToCatch(failureRate: number): number {
  const clamped = Math.min(0.9, Math.max(0.2, failureRate));
  return Math.ceil(Math.log(MISS_PROBABILITY) / Math.log(1 - clamped));
}

/**
 * Returns the source of a test that repeats a failure. It uses `node:test`, which is available
 * wherever `glomers` runs.
 *
 * @param command - the command that replays the run
 * @param directory - the command's working directory, relative to the test file
 */
export function renderRegressionTest(
  command: string,
  title: string,
  directory: string,
  runs: number,
  isPreempted: boolean,
): string {
  const caveat = isPreempted ? `// ${PREEMPTION_CAVEAT}\n` : "";
  return `${caveat}import { exec } from "node:child_process";
import test from "node:test";
import { promisify } from "node:util";

const command = ${JSON.stringify(command)};
const cwd = new URL(${JSON.stringify(`${directory}/`)}, import.meta.url);

test(${JSON.stringify(title)}, { timeout: 300_000 }, async () => {
  // In real time a bug does not occur in every run.
  const runs = Array.from({ length: ${runs} }, () => promisify(exec)(command, { cwd }));
  for (const { reason } of await Promise.allSettled(runs)) {
    if (reason) throw new Error(reason.stdout || reason.message);
  }
});
`;
}
