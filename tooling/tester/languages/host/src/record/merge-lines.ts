/** Merges the statements of one source line into one entry of a listing. */
import { type ExecutedLine, LINE_ROLES } from "@gossip-glomers/trace";
import { type Draft, type DraftLine, toLineKey } from "./drafts.ts";

/**
 * Maps each visit to the first visit of its entry. An entry covers consecutive visits of the same source line,
 * such as several statements, or a loop header and its first iteration.
 */
export function groupVisits({ lines }: Draft): ReadonlyMap<DraftLine, DraftLine> {
  const firsts = new Map<DraftLine, DraftLine>();
  let first: DraftLine | undefined;
  let isNotable = false;
  for (const line of lines) {
    // In a one-line loop, do not merge iterations that send messages, interfere or stop a resend. Each iteration has
    // different values to show.
    const beginsNewPass = line.statement.action === "pass" && isNotable;
    if (first === undefined || beginsNewPass || !continuesLine(first, line)) {
      first = line;
      isNotable = false;
    }
    isNotable ||= line.messages.length > 0 || line.interference !== undefined || line.stopsResending === true;
    firsts.set(line, first);
  }
  return firsts;
}

function continuesLine(first: DraftLine, second: DraftLine): boolean {
  return (
    toLineKey(first.statement) === toLineKey(second.statement) &&
    first.thread === second.thread &&
    first.segment === second.segment
  );
}

/**
 * Merges two statements on the same line. The result combines their values, messages and facts. It takes its
 * role and action from the more important statement. It has `isFalse` only if both statements do.
 */
export function mergeLines(first: ExecutedLine, second: ExecutedLine): ExecutedLine {
  const { isFalse, ...fields } = first;
  const isSecondMoreImportant = isMoreImportant(second, first);
  // The more important statement normally supplies the action. But `second` always wins if it is a
  // computation, or if `first` is a loop header.
  const takesSecondAction = isSecondMoreImportant || first.action === "loop" || second.action === "compute";
  const merged: { -readonly [field in keyof ExecutedLine]: ExecutedLine[field] } = {
    ...fields,
    role: isSecondMoreImportant ? second.role : first.role,
    values: keepLatest([...first.values, ...second.values], ({ name }) => name),
    messages: [...first.messages, ...second.messages],
    facts: keepLatest([...first.facts, ...second.facts], (fact) => JSON.stringify(fact)),
    visits: [...first.visits, ...second.visits],
    origins: [...new Set([...(first.origins ?? []), ...(second.origins ?? [])])],
  };
  for (const field of ["reads", "writes", "assigns"] as const) {
    const names = second[field];
    if (names !== undefined) merged[field] = [...new Set([...(first[field] ?? []), ...names])];
  }
  if (takesSecondAction && second.action !== undefined) merged.action = second.action;
  if (second.arrivals !== undefined) merged.arrivals = [...(first.arrivals ?? []), ...second.arrivals];
  if (second.lastWrites !== undefined)
    merged.lastWrites = [...(first.lastWrites ?? []), ...second.lastWrites];
  if (second.logged !== undefined) merged.logged = [...(first.logged ?? []), ...second.logged];
  if (second.waited !== undefined) merged.waited = (first.waited ?? 0) + second.waited;
  if (second.resumption !== undefined) merged.resumption = second.resumption;
  if (second.interference !== undefined)
    merged.interference = [...(first.interference ?? []), ...second.interference];
  if (second.isPreempted) merged.isPreempted = true;
  if (second.printsText) merged.printsText = true;
  if (second.escapesCatch) merged.escapesCatch = true;
  if (second.isWaiting) merged.isWaiting = true;
  if (second.effect !== undefined && (first.effect ?? "keeps") === "keeps") merged.effect = second.effect;
  if (second.stopsResending) merged.stopsResending = true;
  if (second.returnsReply) merged.returnsReply = true;
  if (isFalse && second.isFalse) merged.isFalse = true;
  return merged;
}

function isMoreImportant(later: ExecutedLine, earlier: ExecutedLine): boolean {
  // A line that dispatches messages also calls a handler. Do not let that call raise the line's role above
  // `plumbing`.
  const isDispatch = earlier.role === "plumbing" && later.action === "call" && later.role === "normal";
  return !isDispatch && LINE_ROLES.indexOf(later.role) > LINE_ROLES.indexOf(earlier.role);
}

function keepLatest<Item>(items: readonly Item[], toKey: (item: Item) => string): Item[] {
  return [...new Map(items.map((item) => [toKey(item), item])).values()];
}
