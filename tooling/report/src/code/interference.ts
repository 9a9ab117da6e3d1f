/** Selects and describes the lines of an interference that the recorder has found. */
import type { ExecutedLine, Execution, InterferencePart, Run } from "@gossip-glomers/history";
import { isBoilerplate } from "./boilerplate.ts";
import type { FoldCache } from "./dependences.ts";
import { type Failure, findExecutions } from "./failure.ts";
import { exchangesData, isInInterference, misusesState, writesState } from "./lines.ts";
import type { Site } from "./links.ts";

/**
 * Returns the lines of both executions that accessed the state or waited, with the inputs and effects
 * in their calls.
 */
export function listInterference(executions: readonly Execution[], folds: FoldCache): Site[] {
  const { run, cited } = folds.focus;
  const involved = executions.filter(({ lines }) => lines.some(isInInterference));
  return involved.flatMap((execution) => {
    const folded = folds.fold(execution);
    const labelled = folded.lines.filter(isInInterference);
    const inputs = folded.slice(labelled);
    const calls = new Set(labelled.flatMap((line) => folded.tree.listCalls(line)));
    const matters = (line: ExecutedLine): boolean => {
      const call = folded.tree.getCall(line);
      const isCited = exchangesData(line, run) && line.messages.some((id) => cited.includes(id));
      return call !== undefined && calls.has(call) && (inputs.has(line) || writesState(line) || isCited);
    };
    const sites = folded.lines.filter(matters).map((line) => ({ execution, line }));
    return sites.filter((site) => isInInterference(site.line) || !isBoilerplate(site, run));
  });
}

/**
 * Returns the line that misused the state, if that state flows into a message. A node may lose updates to a
 * statistic that it only logs, and fail for another reason.
 */
export function findCulprit(
  executions: readonly Execution[],
  repliers: readonly Execution[],
  folds: FoldCache,
): ExecutedLine | undefined {
  const waiter = executions.find(({ lines }) => lines.some(misusesState));
  const culprit = waiter?.lines.find(misusesState);
  if (waiter === undefined || culprit === undefined) return undefined;
  const inputs = [waiter, ...repliers].flatMap((execution) => {
    const folded = folds.fold(execution);
    const senders = folded.lines.filter((line) => exchangesData(line, folds.focus.run));
    return senders.flatMap((sender) => [...folded.slice([sender])]);
  });
  const isStore = writesState(culprit) || culprit.values.some(({ before }) => before !== undefined);
  const readsState = ({ interference, reads }: ExecutedLine): boolean =>
    interference?.includes("precedes") === true ||
    reads?.some((name) => culprit.writes?.includes(name)) === true;
  return inputs.includes(culprit) || (isStore && inputs.some(readsState)) ? culprit : undefined;
}

/** Returns the note beneath the line that misused the state, or "" if no line did. */
export function describeMisuse({ steps }: Failure, executions: readonly Execution[], run: Run): string {
  const involved = executions.filter(({ lines }) => lines.some(isInInterference));
  const lines = involved.flatMap((execution) => execution.lines);
  const culprit = lines.find(misusesState);
  if (culprit === undefined) return "";
  const locate = (part: InterferencePart): string => {
    const { file, line } = lines.find(({ interference }) => interference?.includes(part)) ?? culprit;
    return file === culprit.file ? `line ${line}` : `${file.split("/").at(-1)}:${line}`;
  };
  const note = `While this code waited at ${locate("waits")}, other code changed the same state at ${locate("interferes")}.`;
  const isInDiagram = steps.some((step) => findExecutions(step, involved, run).length > 0);
  return isInDiagram ? note : `${note} The diagram shows other moments of this run.`;
}
