/**
 * Predicates and keys for executed lines. An `ExecutedLine` is one *visit* of a statement: a statement in a
 * loop has one visit per iteration. `trace/execution.ts` in the `trace` package documents the fields.
 */
import {
  ENVELOPE_FIELDS,
  type ExecutedLine,
  type Execution,
  involvesClient,
  isExactRecord,
  isSameText,
  type LineFact,
  MessageIndex,
  type Run,
  typeOf,
} from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";

/** Returns the lines of an execution without routine ones, such as logging and passed error checks. */
export function listStatements({ lines }: Execution): readonly ExecutedLine[] {
  return lines.filter((line) => !isRoutine(line));
}

function isRoutine(line: ExecutedLine): boolean {
  if (line.role !== "plumbing" && line.role !== "minor") return false;
  const isEvidence = isNamed(line) || isInInterference(line) || printsText(line) || hasFact(line);
  const communicates = line.messages.length > 0 || line.waited !== undefined;
  const hasLogOutput = line.role === "minor" && line.logged !== undefined;
  return !isEvidence && !communicates && !hasLogOutput;
}

/** Returns a key shared by all visits of a statement. A listing shows one visit per key. */
export function toFoldKey(line: ExecutedLine): string {
  return `${formatSource(line)} ${line.isResumed === true}`;
}

/** Like `toFoldKey`, but tells the two outcomes of a condition apart. */
export function toOutcomeKey(line: ExecutedLine): string {
  return `${toFoldKey(line)} ${skipsCode(line)}`;
}

/** Returns the names of the state that executions have read or written. */
export function listState(executions: readonly Execution[], access: "reads" | "writes"): ReadonlySet<string> {
  return new Set(executions.flatMap(listStatements).flatMap((line) => line[access] ?? []));
}

/** Whether an execution starts or configures its node. */
export function isSetup({ message, at }: Execution, run: Run): boolean {
  if (message === null) return at === 0;
  const handled = run.messages.get(message);
  return handled !== undefined && ["init", "topology"].includes(typeOf(handled) ?? "");
}

/** Whether the value that the reply lacks was still present after this assignment. */
export function keepsValue({ effect }: ExecutedLine): boolean {
  return effect === "keeps";
}

/** Returns the `order` of an execution's first line, by which executions can be sorted. */
export function getStart({ lines }: Execution): number {
  return lines[0]?.order ?? 0;
}

/** Whether a step of the story points to this line. */
export function isNamed({ visits }: ExecutedLine): boolean {
  return visits.length > 0;
}

/** Whether the recorder noted a problem at this line, such as a stall or a missing reply. */
export function hasFact({ facts }: ExecutedLine): boolean {
  return facts.length > 0;
}

export function isStalled({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "stalled");
}

export function delaysValue({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "delayed");
}

export function precedesRegistration({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "precedes-registration");
}

export function printsText(line: ExecutedLine): boolean {
  return line.printsText === true;
}

/** Whether the line removed the missing value from the state that the reply was built from. */
export function erasesValue({ effect }: ExecutedLine): boolean {
  return effect === "erases";
}

/** Whether the line removed the missing value from other state, such as a queue. */
export function removesValue({ effect }: ExecutedLine): boolean {
  return effect === "removes";
}

export function lowersCount({ effect }: ExecutedLine): boolean {
  return effect === "lowers";
}

/** Whether the line ran in the loop iteration in which a background worker may have lost the value. */
export function isInSuspectTurn(line: ExecutedLine): boolean {
  return line.isInSuspectTurn === true;
}

/** Whether the recording suggests that this visit of the line did the damage, without proving it. */
export function isSuspect(line: ExecutedLine): boolean {
  return isInSuspectTurn(line) || lowersCount(line) || removesValue(line);
}

export function stopsResending(line: ExecutedLine): boolean {
  return line.stopsResending === true;
}

/** Whether the line took part in an interference (see `interference.ts`). */
export function isInInterference({ interference }: ExecutedLine): boolean {
  return interference !== undefined;
}

export function misusesState({ interference }: ExecutedLine): boolean {
  return interference?.includes("misuses") === true;
}

/** Whether the story or the recording ties the failure to this visit of the line. */
export function isProven(line: ExecutedLine): boolean {
  return isNamed(line) || isStalled(line) || delaysValue(line) || erasesValue(line) || stopsResending(line);
}

/** Whether a type assertion or a JSON conversion dropped data at this line. */
export function losesData({ facts }: ExecutedLine): boolean {
  return facts.some(
    ({ kind }) => kind === "assertion-fails" || kind === "not-decoded" || kind === "not-encoded",
  );
}

export function endsWithoutReply({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "no-reply" || kind === "unanswered");
}

export function repliesLate({ facts }: ExecutedLine): boolean {
  return facts.some(({ kind }) => kind === "late-reply");
}

/** Whether the line wrote to the node's state. Stored listings record that as the role `major`. */
export function writesState({ role }: ExecutedLine): boolean {
  return role === "major";
}

/** Whether a store is known to have changed the node's state. */
export function changesState(line: ExecutedLine): boolean {
  return writesState(line) && line.values.some(({ before }) => before !== undefined);
}

/** Returns the fact that a line recorded the lost value as delivered to a peer, if there is one. */
export function findSettlingFact(
  executions: readonly Execution[],
): Extract<LineFact, { kind: "settles" }> | undefined {
  const facts = executions.flatMap(({ lines }) => lines.flatMap((line) => line.facts));
  return facts.find((fact) => fact.kind === "settles");
}

type Value = ExecutedLine["values"][number];

/**
 * Returns the value that a write left in the variable or field `state`. The recorder may have named the value
 * after an alias or an element, so fall back to the only value that the line replaced.
 */
export function findStored({ values, writes }: ExecutedLine, state: string): Value | undefined {
  const whole = values.find(({ name }) => name.replace(/^\w+\./, ".") === state);
  return whole ?? values.find(({ before }) => before !== undefined && writes?.length === 1);
}

/**
 * Whether the value that a line read differs from the `stored` one. A lookup such as `item = items.get(key)`
 * records only its result, so we check whether the stored value contains that result.
 */
export function contradicts({ values, assigns }: ExecutedLine, stored: Value | undefined): boolean {
  if (stored === undefined) return false;
  const same = values.find(({ name }) => name === stored.name);
  if (same !== undefined) return !isSameText(same.text, stored.text);
  const results = values.filter(({ name }) => assigns?.includes(name));
  const contents = toWords(stored.text);
  return results.length > 0 && !results.some(({ text }) => contents.includes(toWords(text)));
}

/** Drops a printed value's keys and punctuation, and puts a space on both sides of each remaining word. */
function toWords(text: string): string {
  return ` ${text.replace(/\w+"?(:| =>)/g, "")} `.replace(/[^\w-]+/g, " ");
}

/** Whether the line skipped other code: an early exit, a false branch, or a loop with no iterations. */
export function skipsCode({ action, isFalse }: ExecutedLine): boolean {
  if (action === "guard" || action === "check") return isFalse !== true;
  return action === "loop" || (action === "branch" && isFalse === true);
}

/** Whether the line sent a message to a node or service. Replies do not count. */
export function callsServer({ messages }: ExecutedLine, run: Run): boolean {
  return messages.some((id) => {
    const message = run.messages.get(id);
    return message !== undefined && !involvesClient(message) && !MessageIndex.of(run).isReply(message);
  });
}

/** Whether a message is a reply that carries no data. */
export function isAcknowledgement(id: number, run: Run): boolean {
  const body = run.messages.get(id)?.body;
  if (!isExactRecord(body) || !("in_reply_to" in body)) return false;
  return Object.keys(body).every((field) => ENVELOPE_FIELDS.includes(field));
}

/** Whether the line sent or received anything but an acknowledgement. */
export function exchangesData({ messages }: ExecutedLine, run: Run): boolean {
  return messages.some((id) => !isAcknowledgement(id, run));
}
