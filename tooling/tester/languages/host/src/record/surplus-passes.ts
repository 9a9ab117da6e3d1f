/**
 * Limits the recording of a loop that waits, such as a retry loop. We drop whole passes, so that the
 * remaining lines really ran together. `surplus-visits.ts` limits the loops that do not wait.
 */
import type { Passes, RunningCall } from "./calls.ts";
import {
  type DraftLine,
  listCallers,
  MAX_VISITS_PER_LINE,
  type RunRecords,
  type Statement,
} from "./drafts.ts";
import { holdsMissingValue } from "./printed-values.ts";

/**
 * Call this when a loop begins a pass. If the loop has exceeded its limit, drops an earlier pass.
 *
 * @param firstSegmentOfWakeup - a line with a lower segment ran before the process last waited
 */
export function beginPass(
  header: DraftLine,
  call: RunningCall,
  firstSegmentOfWakeup: number,
  run: RunRecords,
): void {
  call.passes ??= new Map();
  const passes = call.passes.getOrInsertComputed(header.statement, createPasses);
  const { draft } = header;
  const previous = passes.headers.at(-1);
  if (previous !== undefined && call.passes.size > 1) forgetInnerLoops(call.passes, previous);
  if (previous?.draft !== draft) {
    passes.waitCount = 0;
  } else if (previous.segment < firstSegmentOfWakeup) {
    // The previous pass waited, so each statement gets a new allowance of visits.
    for (const statement of draft.counts.keys()) draft.counts.set(statement, 1);
    draft.latestSurplus?.clear();
    passes.waitCount += 1;
    const count = Math.max(passes.waitCount, countSharedPass(header));
    if (count > MAX_VISITS_PER_LINE) dropPass(passes.headers, run);
  }
  passes.headers = previous === undefined ? [header] : [previous, header];
}

function createPasses(): Passes {
  return { headers: [], waitCount: 0 };
}

/**
 * Resets the loops that ran inside a pass. Otherwise their last pass would seem to extend into the next one.
 */
function forgetInnerLoops(passesByLoop: Map<Statement, Passes>, outerHeader: DraftLine): void {
  for (const [loop, { headers }] of passesByLoop) {
    if (headers.some(({ order }) => order > outerHeader.order)) passesByLoop.delete(loop);
  }
}

/**
 * Drops the first of two finished passes of a loop, with the calls that it made. Keeps a pass that the report
 * cites, and the last one that held the missing value.
 */
function dropPass(headers: readonly DraftLine[], run: RunRecords): void {
  const [header, next] = headers;
  if (header === undefined || next?.draft !== header.draft) return;
  const { draft } = header;
  const start = draft.lines.lastIndexOf(header);
  if (start === -1) return;
  const recent = draft.lines.splice(start);
  const pass: DraftLine[] = [];
  const later: DraftLine[] = [];
  for (const line of recent) {
    // A line in a called function belongs to the pass that made the call.
    const inLoop =
      line.call === header.call ? line : listCallers(line).find(({ call }) => call === header.call);
    if (inLoop === undefined || inLoop.order < header.order) continue;
    if (inLoop.order < next.order) pass.push(line);
    else later.push(line);
  }
  const holdsValue = (line: DraftLine): boolean => holdsMissingValue(line, run);
  const isCited = pass.some(({ messages }) => messages.some((id) => run.cited.has(id)));
  const isLastWithValue = pass.some(holdsValue) && !later.some(holdsValue);
  const dropped = new Set(isCited || isLastWithValue ? [] : pass);
  for (const line of recent) {
    if (!dropped.has(line)) draft.lines.push(line);
    else draft.omittedLineCount += 1;
  }
}

/**
 * Counts a pass that waited, and returns the loop's total in its execution. A handler may run one retry loop
 * per peer, and the recording would grow with the cluster if each had a limit of its own. Loops that began
 * later may be nested in this one, so their totals start again.
 */
function countSharedPass({ draft, statement }: DraftLine): number {
  draft.passCounts ??= new Map();
  const statements = [...draft.counts.keys()];
  for (const later of statements.slice(statements.indexOf(statement) + 1)) draft.passCounts.delete(later);
  const count = (draft.passCounts.get(statement) ?? 0) + 1;
  draft.passCounts.set(statement, count);
  return count;
}
