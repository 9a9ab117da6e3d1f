/** Selects and describes the lines of an interference that the recorder has found. */
import type { ExecutedLine, Execution, InterferencePart } from "@gossip-glomers/history";
import { isBoilerplate } from "./boilerplate.ts";
import type { FoldCache } from "./dependences.ts";
import { exchangesData, isInInterference, writesState } from "./lines.ts";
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

/** Returns the note beneath the line that misused the state. */
export function describeMisuse(culprit: ExecutedLine, executions: readonly Execution[]): string {
  const lines = executions.flatMap((execution) => execution.lines);
  const locate = (part: InterferencePart): string => {
    const { file, line } = lines.find(({ interference }) => interference?.includes(part)) ?? culprit;
    return file === culprit.file ? `line ${line}` : `${file.split("/").at(-1)}:${line}`;
  };
  return `While this code waited at ${locate("waits")}, other code changed the same state at ${locate("interferes")}.`;
}
