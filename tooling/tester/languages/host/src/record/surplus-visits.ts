/**
 * Limits the recording of a loop that does not wait. A visit beyond `MAX_VISITS_PER_LINE` is *surplus*, and
 * the statement's next visit replaces it. `surplus-passes.ts` limits the loops that wait.
 *
 * This code may run millions of times for one message, so it edits the list of lines in place, and creates no
 * closures.
 */
import { hasKey, isWrite } from "./accesses.ts";
import type { RunningCall } from "./calls.ts";
import type { DraftLine, RunRecords } from "./drafts.ts";
import { holdsFailingValue } from "./printed-values.ts";

/**
 * Keeps only the latest visit once a line exceeds its limit. The latest matters most, because a
 * loop panics, blocks or returns in its last iteration. A loop header is kept or dropped together with its
 * pass. Otherwise the remaining lines would seem to belong to an earlier pass.
 */
export function replaceSurplusVisit(line: DraftLine, call: RunningCall | undefined, run: RunRecords): void {
  const { draft, thread, statement } = line;
  const { lines } = draft;
  const previous = swapLatest(line);
  if (previous === undefined) return;
  let start = lines.length - 1;
  while (start >= 0 && lines[start] !== previous) start--;
  if (start === -1) return;
  const end = statement.action === "pass" ? lines.length - 1 : start + 1;
  if (mustKeep(lines, start, end, run)) {
    for (const each of lines.slice(start, end)) {
      if (!run.plumbing.has(each.statement)) each.isReplaceable = false;
    }
    return;
  }
  // If the loop has started again, the lines in between are not part of the pass.
  const isNextPass = statement.action === "pass" && call?.passes?.get(statement)?.headers[0] === previous;
  // Remove the previous pass, or else only the previous visit, by compacting the list.
  let keptCount = start;
  for (let index = start; index < lines.length; index++) {
    const each = lines[index] ?? line;
    const isDropped = isNextPass ? each !== line && each.thread === thread : each === previous;
    if (isDropped) each.isReplaceable = false;
    else lines[keptCount++] = each;
  }
  draft.omittedLineCount += lines.length - keptCount;
  while (lines.length > keptCount) lines.pop();
}

/** Stores the line as its statement's latest visit, and returns the visit that it may replace. */
function swapLatest(line: DraftLine): DraftLine | undefined {
  const { draft, thread, statement } = line;
  draft.latestSurplus ??= new Map();
  let latestByThread = draft.latestSurplus.get(statement);
  if (latestByThread === undefined) {
    latestByThread = new Map();
    draft.latestSurplus.set(statement, latestByThread);
  }
  const previous = latestByThread.get(thread);
  latestByThread.set(thread, line);
  return previous?.isReplaceable ? previous : undefined;
}

/**
 * Whether any line in the range is within its limit, sent a message, or involves the failing key or value.
 */
function mustKeep(lines: readonly DraftLine[], start: number, end: number, run: RunRecords): boolean {
  for (let index = start; index < end; index++) {
    const line = lines[index];
    if (line === undefined) continue;
    if (!line.isSurplus || line.messages.length > 0) return true;
    if (holdsFailingValue(line, run) || writesMissingValue(line, run)) return true;
  }
  return false;
}

/** Whether the line sets or deletes an entry whose key is the missing value. */
function writesMissingValue({ accesses }: DraftLine, { value, isValueMissing }: RunRecords): boolean {
  if (accesses === undefined || value === undefined || isValueMissing !== true) return false;
  for (const access of accesses) {
    if (isWrite(access) && hasKey(access, value)) return true;
  }
  return false;
}
