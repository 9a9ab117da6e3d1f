/**
 * Warns after a pass if the user's own command would not start the node. It is not an error, because the user
 * may have a build step.
 */
import { needsRealTime } from "@gossip-glomers/engine";
import { describeMessage, type ResultFinding } from "@gossip-glomers/report/terminal";
import type { Program } from "../../program/program.ts";
import { resolveSubjectPath } from "../../program/resolve-subject.ts";
import type { TestSubject } from "../../program/resolved-subject.ts";
import type { StartProblem, TryStart } from "../../program/runtimes/runtime.ts";
import { tryStart } from "../../run/try-start.ts";
import { listNodes } from "../part-options.ts";
import type { ExecutedRun } from "./execute-plan.ts";
import { mayChangeMachine } from "./process-run.ts";
import type { PartContext, PartTask } from "./task.ts";

export async function warnOfStart(
  { part, subject, isVirtualOnly, isOfficialOnly, presentation }: PartTask,
  program: Program<TestSubject>,
  runs: readonly ExecutedRun[],
  { directory, interruption }: PartContext,
): Promise<ResultFinding | null> {
  if (!presentation.isOwnProgram) return null;
  const guest = await program.load().catch(ignoreRealTimeNeed);
  if (guest?.kind !== "guest" || guest.runtime.findStartProblem === undefined) return null;
  const mayStart = !isVirtualOnly && !isOfficialOnly && !mayChangeMachine(runs);
  const start: TryStart = async (executable) =>
    mayStart ? tryStart(executable, listNodes(part), interruption.signal) : null;
  const located = { subject, path: await resolveSubjectPath(subject, directory) };
  const problem = await guest.runtime.findStartProblem(located, guest.pool.program, directory, start);
  if (problem === null) return null;
  const { headline, cause } = describeProblem(problem);
  return { ...describeMessage("own-start", headline), severity: "warning", cause };
}

function describeProblem(problem: StartProblem): Pick<ResultFinding, "headline" | "cause"> {
  if (problem.kind === "alias")
    return {
      headline: `Node cannot load tsc's output for ${problem.file}, which imports "${problem.specifier}".`,
      cause: "tsc leaves an alias from tsconfig.json as it is written. Import the file by a relative path.",
    };
  return {
    headline: `${problem.file} does not start by its shebang, as it would have to on Maelstrom.`,
    cause: `Node ${process.versions.node} says: "${problem.error}". Unless you build it first, fix that.`,
  };
}

/** A program that needs real time has already passed as a process, so it needs no start check. */
function ignoreRealTimeNeed(error: unknown): undefined {
  if (!needsRealTime(error)) throw error;
}
