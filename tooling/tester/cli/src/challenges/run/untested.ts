/** Tells the user what a passing part did not test, so that a pass does not claim too much. */
import { extname } from "node:path";
import { type Evidence, nameRun } from "@gossip-glomers/challenges";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { NS_PER_SECOND } from "@gossip-glomers/trace";

/** JavaScript runs one handler at a time, so it has no races between threads. */
const SINGLE_THREADED_EXTENSIONS = [".js", ".mjs", ".cjs", ".ts"];

/**
 * Returns a "not tested" line, or null if there are no known coverage gaps.
 *
 * @param extraTests - empty if they were skipped
 * @param unconfirmed - why the pass was not confirmed with real processes
 */
export function describeUntested(
  official: CompletedRun,
  extraTests: readonly Evidence[],
  unconfirmed: string | null,
): string | null {
  const gaps = [
    describeMissingLoad(official),
    describeMissingExtraTests(extraTests),
    describeSlowRun(extraTests),
    describeRaces(official),
    describeRuntimeGap(official),
    unconfirmed && `a run as a process, as ${unconfirmed}`,
  ];
  const known = gaps.filter((gap) => gap !== null);
  return known.length === 0 ? null : `not tested: ${known.join("; ")}`;
}

/**
 * Notes if the nodes got less than half of the intended client traffic. Each client waits for its reply, so
 * slow nodes get fewer requests.
 */
function describeMissingLoad({ outcome, options }: CompletedRun): string | null {
  if (outcome.kind === "crashed") return null;
  const { rate, timeLimitSeconds } = options;
  const intendedCount = rate * timeLimitSeconds;
  const actualCount = outcome.judged.run.history.filter(
    ({ type, process, time }) =>
      type === "invoke" && process !== "nemesis" && time < timeLimitSeconds * NS_PER_SECOND,
  ).length;
  if (actualCount >= intendedCount / 2) return null;
  const counts = `${actualCount.toLocaleString("en-US")} of ${intendedCount.toLocaleString("en-US")}`;
  return `the full load, because slow replies limited the clients to ${counts} operations`;
}

function describeMissingExtraTests(extraTests: readonly Evidence[]): string | null {
  if (extraTests.length === 0) return "the extra tests and the final phase, which --maelstrom-compat skips";
  const short = extraTests
    .filter(({ inconclusiveReason }) => inconclusiveReason === "too short")
    .map(({ run }) => `the ${nameRun(run)}`);
  if (short.length === 0) return null;
  const names = new Intl.ListFormat("en-GB").format(short);
  return `much of ${names}, because one request type never succeeded in the short time available`;
}

function describeSlowRun(extraTests: readonly Evidence[]): string | null {
  const slow = extraTests.find(({ inconclusiveReason }) => inconclusiveReason === "too slow");
  if (slow === undefined) return null;
  return `much of the ${nameRun(slow.run)}, because the nodes broke down under a delay that the official test does not have`;
}

function describeRuntimeGap({ subject }: CompletedRun): string | null {
  if (subject.kind !== "module") return null;
  return subject.runtime.describeUntested?.(subject.pool.program) ?? null;
}

function describeRaces({ options: { subject } }: CompletedRun): string | null {
  if (subject.kind !== "bin" || SINGLE_THREADED_EXTENSIONS.includes(extname(subject.file))) return null;
  return "races between a node's threads, which real time cannot force";
}
