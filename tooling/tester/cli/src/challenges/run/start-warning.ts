/**
 * After a part passes, warns if the user's own command would fail to start the node. This is only a warning,
 * because the user may build the node first.
 */
import { needsRealTime } from "@gossip-glomers/engine";
import type { StartProblem, TryStart } from "@gossip-glomers/host/runtime";
import type { Program } from "@gossip-glomers/programs/program";
import { resolveSubjectPath } from "@gossip-glomers/programs/resolve-subject";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { describeMessage, type ResultFinding } from "@gossip-glomers/report/terminal";
import type { ExecutedRun } from "@gossip-glomers/runner/parts/execute-plan";
import { listNodes } from "@gossip-glomers/runner/parts/part-options";
import { mayChangeMachine } from "@gossip-glomers/runner/parts/process-run";
import type { PartContext, PartTask } from "@gossip-glomers/runner/parts/task";
import { tryStart } from "@gossip-glomers/runner/run/try-start";

export async function warnOfStartProblem(
  { part, subject, isVirtualOnly, isOfficialOnly, presentation }: PartTask,
  program: Program<TestSubject>,
  runs: readonly ExecutedRun[],
  { directory, interruption }: PartContext,
): Promise<ResultFinding | null> {
  if (!presentation.isOwnProgram) return null;
  const loaded = await program.load().catch(ignoreRealTimeNeed);
  if (loaded?.kind !== "module" || loaded.runtime.findStartProblem === undefined) return null;
  const mayStart = !isVirtualOnly && !isOfficialOnly && !mayChangeMachine(runs);
  const start: TryStart = async (executable) =>
    mayStart ? tryStart(executable, directory, listNodes(part), interruption.signal) : null;
  const located = { subject, path: await resolveSubjectPath(subject, directory) };
  const problem = await loaded.runtime.findStartProblem(located, loaded.pool.program, directory, start);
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

/**
 * Ignores the error that a program needs real time. Such a program already passed as a process, so we know
 * that it starts.
 */
function ignoreRealTimeNeed(error: unknown): undefined {
  if (!needsRealTime(error)) throw error;
}
