/**
 * Follows a wrong or missing value from the handler that sent it back to those that stored, merged or dropped it.
 *
 * Two kinds of evidence lead there. The finding cites the messages that brought the value, and the recording knows
 * which lines last changed the state that the sender read.
 */
import type { Subject } from "@gossip-glomers/diagnostics";
import {
  bodyField,
  type ExecutedLine,
  type Execution,
  isService,
  type Run,
  typeOf,
} from "@gossip-glomers/history";
import { formatSource } from "../format.ts";
import { listSubjectNames } from "./follow-subject.ts";
import { callsServer, hasFact, isTurn, listStatements, writesState } from "./lines.ts";

export interface Source {
  readonly execution: Execution;
  /** The store, or the condition that kept it from running. */
  readonly anchor: ExecutedLine;
  /** Whether the sender read what this line, in some execution, stores or skips. */
  readonly isRead: boolean;
}

/** Returns the execution that took the missing value out of the state from which the wrong reply was made. */
export function findErasure(executions: readonly Execution[]): Source | undefined {
  for (const execution of executions) {
    const anchor = execution.lines.findLast(({ effect }) => effect === "erases");
    if (anchor !== undefined) return { execution, anchor, isRead: true };
  }
  return undefined;
}

/** Returns the execution with the most evidence. */
export function findSource(
  sender: Execution,
  executions: readonly Execution[],
  run: Run,
  subject: Subject = {},
): Source | undefined {
  const originOrders = new Set(sender.lines.flatMap(({ origins }) => origins ?? []));
  const isOrigin = ({ order }: ExecutedLine): boolean => order !== undefined && originOrders.has(order);
  const originPlaces = new Set(executions.flatMap(({ lines }) => lines.filter(isOrigin).map(formatSource)));
  const senderPlaces = new Set(sender.lines.map(formatSource));
  const end = sender.lines.at(-1)?.order ?? 0;

  const candidates: (Source & { readonly evidence: readonly number[] })[] = [];
  for (const execution of executions) {
    if (execution === sender || (isSetup(execution, run) && !hasLeftEmpty(execution, sender))) continue;
    const lines = listStatements(execution).filter(({ order = end }) => order < end);
    const origin = lines.findLast(isOrigin);
    if (origin === undefined && execution.isWitness !== true) continue;
    const store = origin ?? lines.findLast((line) => originPlaces.has(formatSource(line)));
    // In a loop, the last store is about another value than the one that was turned away.
    const isRefusal = (line: ExecutedLine): boolean =>
      isTurn(line) && listSubjectNames(line, { value: subject.value }).length > 0;
    const refusal = execution.isWitness === true ? lines.findLast(isRefusal) : undefined;
    const anchor =
      lines.findLast(dropsValue) ??
      refusal ??
      store ??
      findLastEffect(
        lines.filter((line) => !senderPlaces.has(formatSource(line))),
        run,
      );
    if (anchor === undefined) continue;
    const isRead = store !== undefined;
    // Another read of the story, say, would only repeat the sender's code.
    const isWriter = writesState(anchor) || callsServer(anchor, run);
    if (!isRead && !isWriter && getType(execution, run) === getType(sender, run)) continue;
    const evidence = [
      execution.node === sender.node,
      execution.wasGivenValue === true,
      execution.isWitness === true,
      origin !== undefined && !writesState(origin),
      origin !== undefined,
      anchor.order,
    ].map(Number);
    candidates.push({ execution, anchor, isRead, evidence });
  }

  const [best, ...others] = candidates.sort((a, b) => compareLists(b.evidence, a.evidence));
  if (best === undefined) return undefined;
  const type = getType(best.execution, run);
  return others.find((other) => getType(other.execution, run) === type && showsMore(other, best)) ?? best;
}

/** Returns the timer's work that looked at what the sender of a lost message had stored, and so might have resent it. */
export function findRetry(
  { retry }: ExecutedLine,
  executions: readonly Execution[],
): Omit<Source, "isRead"> | undefined {
  if (retry === undefined) return undefined;
  for (const execution of executions) {
    const anchor = listStatements(execution).find(({ order }) => order === retry);
    if (anchor === undefined) continue;
    // The code that starts a node reads much of its state, but only once.
    const mayRepeat = anchor.action === "loop" || execution.lines.some(({ waited }) => waited !== undefined);
    return execution.at > 0 || mayRepeat ? { execution, anchor } : undefined;
  }
  return undefined;
}

/**
 * Tells where a value went wrong: in the execution that sent it, unless the recording clears that. A read that computes
 * its answer from what the source has stored is the one case in which it cannot tell.
 */
export function findCulprits(
  sender: Execution,
  source: Source | undefined,
  run: Run,
  { value, wasRead }: Subject,
): Execution[] {
  const isRead = getType(sender, run) === "read";
  const isRelay = isRead && relaysService(sender, run);
  if (source === undefined) return isRelay ? [] : [sender];
  const { execution, anchor } = source;
  const shapesValue = (line: ExecutedLine): boolean =>
    line.action === "compute" || writesState(line) || isTurn(line) || hasFact(line) || callsServer(line, run);
  const isCleared = isRelay || (source.isRead && !listStatements(sender).some(shapesValue));
  const isProven =
    anchor.effect === "erases" ||
    dropsValue(anchor) ||
    (isSetup(execution, run) && hasLeftEmpty(execution, sender));
  if (isCleared || isProven) return [execution];
  if (!isRead) return removesValue(anchor, value) ? [execution] : [sender];
  const wasGiven = value !== undefined && execution.wasGivenValue === true && execution.node === sender.node;
  if (!wasGiven) return [execution, sender];
  // A read that has returned the value once can find it, so the way in which it was stored matters.
  if (wasRead === true) return [execution];
  return execution.lines.some(({ effect }) => effect === "keeps") ? [sender] : [execution];
}

/** Whether a line's target held the value before, and no longer does, as when a queue is cleared. */
function removesValue({ values }: ExecutedLine, value: string | undefined): boolean {
  if (value === undefined) return false;
  const holdsValue = (text: string): boolean => text.split(/[\s,[\]{}()]+/).includes(value);
  return values.some(({ text, before = "" }) => holdsValue(before) && !holdsValue(text));
}

function dropsValue({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "not-decoded" || kind === "assertion-fails");
}

/** Whether a handler's last message has the value of the one before, which came from a service. */
function relaysService({ lines }: Execution, run: Run): boolean {
  const [told, reply] = lines
    .flatMap(({ messages }) => messages)
    .slice(-2)
    .map((id) => run.messages.get(id));
  if (told === undefined || reply === undefined || !isService(told.src)) return false;
  return (
    typeof bodyField(told, "value") === "number" && bodyField(told, "value") === bodyField(reply, "value")
  );
}

/** A visit of a store says more than another if only it has changed the target, unless it was for another value. */
function showsMore(a: Source, b: Source): boolean {
  if (a.execution.node !== b.execution.node) return false;
  if (b.execution.wasGivenValue === true && a.execution.wasGivenValue !== true) return false;
  const hasChanged = ({ values }: ExecutedLine): boolean => values.some(({ before }) => before !== undefined);
  const isSameStore = formatSource(a.anchor) === formatSource(b.anchor) && writesState(b.anchor);
  return isSameStore && hasChanged(a.anchor) && !hasChanged(b.anchor);
}

function findLastEffect(lines: readonly ExecutedLine[], run: Run): ExecutedLine | undefined {
  // A service keeps state as a variable does, so a call of one outranks a message to a peer.
  const callsService = ({ messages }: ExecutedLine): boolean =>
    messages.some((id) => isService(run.messages.get(id)?.dest ?? ""));
  return (
    lines.findLast(hasFact) ??
    lines.findLast(writesState) ??
    lines.findLast(callsService) ??
    lines.findLast((line) => callsServer(line, run)) ??
    lines.find(isTurn) ??
    lines.at(-1)
  );
}

function getType({ message }: Execution, run: Run): string | null {
  const handled = message === null ? undefined : run.messages.get(message);
  return handled === undefined ? null : typeOf(handled);
}

/** Nearly every handler reads the node's name or its peers. */
function isSetup(execution: Execution, run: Run): boolean {
  const type = getType(execution, run);
  return type === "init" || type === "topology" || (type === null && execution.at === 0);
}

/** Whether the sender looped in vain over something that the execution had stored, such as a list of neighbours. */
function hasLeftEmpty({ lines }: Execution, sender: Execution): boolean {
  const origins = sender.lines.flatMap(({ action, origins }) => (action === "loop" ? (origins ?? []) : []));
  return lines.some(({ order }) => order !== undefined && origins.includes(order));
}

function compareLists(a: readonly number[], b: readonly number[]): number {
  return a.map((item, index) => item - (b[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
