/**
 * Selects and describes the lines of an *interference*, a race between two executions on one node. The first
 * read some state and waited, the second changed that state, and the first then continued with its stale
 * view. If the recording shows that this did harm, the harmful line is the *culprit*, and the three lines
 * together are a `Misuse`.
 */
import {
  bodyField,
  type ExecutedLine,
  type Execution,
  type InterferencePart,
  isService,
  MessageIndex,
  printExactJson,
  type Run,
} from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { isBoilerplate } from "./boilerplate.ts";
import type { FoldCache } from "./dependences.ts";
import { type Failure, findExecutions } from "./failure.ts";
import { exchangesData, isInInterference, misusesState, writesState } from "./lines.ts";
import type { LineInExecution } from "./links.ts";

const PRECONDITION_FAILED = 22;

/**
 * Returns the lines that accessed the state or waited, in both executions. From the same function calls, also
 * returns the inputs of those lines, writes to state, and cited messages.
 */
export function listInterference(executions: readonly Execution[], folds: FoldCache): LineInExecution[] {
  const { run, cited } = folds.focus;
  const involved = executions.filter(({ lines }) => lines.some(isInInterference));
  return involved.flatMap((execution) => {
    const folded = folds.fold(execution);
    const accesses = folded.lines.filter(isInInterference);
    const inputs = folded.slice(accesses);
    const calls = new Set(accesses.flatMap((line) => folded.tree.listCalls(line)));
    const isRelevant = (line: ExecutedLine): boolean => {
      const call = folded.tree.getCall(line);
      const isCited = exchangesData(line, run) && line.messages.some((id) => cited.includes(id));
      return call !== undefined && calls.has(call) && (inputs.has(line) || writesState(line) || isCited);
    };
    const sites = folded.lines.filter(isRelevant).map((line) => ({ execution, line }));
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

/**
 * Whether the execution's last cas on some key was rejected. Earlier rejections are normal in a retry loop.
 */
function endsWithRejectedCas({ lines }: Execution, run: Run): boolean {
  const exchanged = lines.flatMap(({ messages }) => messages).flatMap((id) => run.messages.get(id) ?? []);
  const requests = exchanged.filter((sent) => isService(sent.dest) && bodyField(sent, "type") === "cas");
  const byKey = Map.groupBy(requests, (request) => printExactJson(bodyField(request, "key") ?? null));
  return [...byKey.values()].some((attempts) => {
    const last = attempts.reduce((a, b) => (a.id > b.id ? a : b));
    const reply = MessageIndex.of(run).replyTo(last);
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
  return `While ${node} waited at ${formatSource(wait)}, ${formatLocation(otherWrite, wait)} changed the same state, so ${formatLocation(culprit, wait)} went wrong.`;
}

/** Returns the note beside the marked line. */
export function describeMisuse({ wait, otherWrite, culprit }: Misuse): string {
  return `While this code waited at ${formatLocation(wait, culprit)}, other code changed the same state at ${formatLocation(otherWrite, culprit)}.`;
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

/** Formats a line's location. Omits the file name if `reference` is in the same file. */
function formatLocation({ file, line }: ExecutedLine, reference: ExecutedLine): string {
  return file === reference.file ? `line ${line}` : `${file.split("/").at(-1)}:${line}`;
}
