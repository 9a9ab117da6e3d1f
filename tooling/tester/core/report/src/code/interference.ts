/**
 * Selects and describes the lines of an interference: one execution read some state and waited, another
 * changed that state, and the first then carried on.
 */
import {
  bodyField,
  type ExecutedLine,
  type Execution,
  type InterferencePart,
  isService,
  Journal,
  printExactJson,
  type Run,
} from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { isBoilerplate } from "./boilerplate.ts";
import type { FoldCache } from "./dependences.ts";
import { type Failure, findExecutions } from "./failure.ts";
import { exchangesData, isInInterference, misusesState, writesState } from "./lines.ts";
import type { Site } from "./links.ts";

const PRECONDITION_FAILED = 22;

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
  // A rejected cas shows that the requests collided at the service, so their local state proves nothing.
  if (endsWithRejectedCas(waiter, folds.focus.run)) return undefined;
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

/** A rejected cas does not count if a later one on that key succeeded, as in a retry loop. */
function endsWithRejectedCas({ lines }: Execution, run: Run): boolean {
  const exchanged = lines.flatMap(({ messages }) => messages).flatMap((id) => run.messages.get(id) ?? []);
  const requests = exchanged.filter((sent) => isService(sent.dest) && bodyField(sent, "type") === "cas");
  const byKey = Map.groupBy(requests, (request) => printExactJson(bodyField(request, "key") ?? null));
  return [...byKey.values()].some((attempts) => {
    const last = attempts.reduce((a, b) => (a.id > b.id ? a : b));
    const reply = Journal.of(run).replyTo(last);
    return reply !== undefined && bodyField(reply, "code") === PRECONDITION_FAILED;
  });
}

/** The three lines of an interference that did harm, in the order in which they ran. */
export interface Misuse {
  readonly node: string;
  readonly wait: ExecutedLine;
  readonly otherWrite: ExecutedLine;
  readonly culprit: ExecutedLine;
}

/** Returns undefined unless the listing marks the line that misused the state. */
export function findMisuse(
  executions: readonly Execution[],
  marked: ReadonlySet<ExecutedLine>,
): Misuse | undefined {
  const culprit = [...marked].find(misusesState);
  const waiter = executions.find(({ lines }) => lines.some(misusesState));
  if (culprit === undefined || waiter === undefined) return undefined;
  const lines = executions.flatMap((execution) => execution.lines);
  const find = (part: InterferencePart): ExecutedLine =>
    lines.find(({ interference }) => interference?.includes(part)) ?? culprit;
  return { node: waiter.node, wait: find("waits"), otherWrite: find("interferes"), culprit };
}

/** Returns the sentence that a report adds to the failure's cause. */
export function describeMisuseAsCause({ node, wait, otherWrite, culprit }: Misuse): string {
  return `While ${node} waited at ${formatSource(wait)}, ${locate(otherWrite, wait)} changed the same state, so ${locate(culprit, wait)} went wrong.`;
}

/** Returns the note beside the marked line. */
export function describeMisuse({ wait, otherWrite, culprit }: Misuse): string {
  return `While this code waited at ${locate(wait, culprit)}, other code changed the same state at ${locate(otherWrite, culprit)}.`;
}

/** Like `describeMisuse`, for a listing beneath a diagram. Returns "" if there is no misuse. */
export function describeListedMisuse(
  misuse: Misuse | undefined,
  { steps }: Failure,
  executions: readonly Execution[],
  run: Run,
): string {
  if (misuse === undefined) return "";
  const note = describeMisuse(misuse);
  const involved = executions.filter(({ lines }) => lines.some(isInInterference));
  const isInDiagram = steps.some((step) => findExecutions(step, involved, run).length > 0);
  return isInDiagram ? note : `${note} The diagram shows other moments of this run.`;
}

/** Names the file only if it is not that of `reference`. */
function locate({ file, line }: ExecutedLine, reference: ExecutedLine): string {
  return file === reference.file ? `line ${line}` : `${file.split("/").at(-1)}:${line}`;
}
