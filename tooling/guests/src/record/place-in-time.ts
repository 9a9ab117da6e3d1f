/**
 * Moves each line's waits, writes and messages to the time when they happened. The recording puts them all at
 * the time when the line started.
 */
import type { ExecutedLine } from "@gossip-glomers/history";
import type { DraftLine } from "./drafts.ts";

/** @param drafts - the raw recording for each entry of `lines`, in the same order */
export function placeInTime(lines: readonly ExecutedLine[], drafts: readonly DraftLine[]): ExecutedLine[] {
  const own = lines.filter(({ role }) => role !== "plumbing");
  const placed = moveHelperWaits(lines).flatMap((line, index) => {
    const draft = drafts[index];
    return draft === undefined || line.role === "plumbing" ? line : splitIfOvertaken(line, draft, own);
  });
  return placed.sort((a, b) => (a.order ?? 0) - (b.order ?? 0));
}

/**
 * Moves each wait for a reply from helper (`plumbing`) code to the calling line that sent the request. Also
 * drops the waits of threads that run only helper code, because those waits duplicate the handler's `await`.
 */
function moveHelperWaits(lines: readonly ExecutedLine[]): ExecutedLine[] {
  const moved = [...lines];
  const ownThreads = new Set(lines.filter(({ role }) => role !== "plumbing").map(({ thread }) => thread));
  const callers = new Map<ExecutedLine["thread"], number>();
  for (const [index, line] of lines.entries()) {
    const { waited, isWaiting, ...withoutWait } = line;
    const isOwn = line.role !== "plumbing" || line.messages.length > 0;
    if (isOwn) callers.set(line.thread, index);
    if (isOwn || waited === undefined) continue;
    const callerIndex = callers.get(line.thread) ?? -1;
    const caller = moved[callerIndex];
    const isForCaller = caller !== undefined && caller.messages.length > 0 && caller.returnsReply !== true;
    if (isForCaller)
      moved[callerIndex] = {
        ...caller,
        waited: (caller.waited ?? 0) + waited,
        ...(isWaiting && { isWaiting }),
      };
    if (isForCaller || !ownThreads.has(line.thread)) moved[index] = withoutWait;
  }
  return moved;
}

/**
 * Splits a line into two entries: its start, and its later write or send. Does so only if another thread of
 * the same execution ran in between. For example, the handler may reply while `all[key] = await read(key)` is
 * still waiting.
 */
function splitIfOvertaken(
  line: ExecutedLine,
  draft: DraftLine,
  own: readonly ExecutedLine[],
): ExecutedLine[] {
  const { statement, storedAtOrder = 0, messageOrders, sentAtOrder = 0 } = draft;
  const storeOrder = statement.writes.length > 0 ? storedAtOrder : 0;
  const end = Math.max(storeOrder, sentAtOrder);
  if (end <= draft.order) return [line];
  const overtaker = own.findLast(
    ({ thread, order = 0 }) => thread !== line.thread && draft.order < order && order <= end,
  );
  if (overtaker === undefined) return [line];

  const isLate = (order = 0): boolean => order >= (overtaker.order ?? 0);
  // Split the messages only if the send was late. This keeps a reply in the same half as its request.
  const firstLate = isLate(sentAtOrder) ? messageOrders.findIndex(isLate) : line.messages.length;
  const hasLateValues = isLate(storedAtOrder);
  const { waited: _waited, isWaiting: _isWaiting, ...withoutWait } = line;
  function takeMessages(messages: readonly number[]): Pick<ExecutedLine, "messages" | "arrivals"> {
    return { messages, arrivals: line.arrivals?.filter(({ id }) => messages.includes(id)) ?? [] };
  }
  return [
    {
      ...withoutWait,
      ...takeMessages(line.messages.slice(0, firstLate)),
      values: hasLateValues ? [] : line.values,
    },
    {
      ...line,
      ...takeMessages(line.messages.slice(firstLate)),
      // Adding 0.5 places this half between two recorded lines.
      order: end + 0.5,
      isResumed: true,
      values: hasLateValues ? line.values : [],
      logged: [],
      facts: [],
      visits: [],
    },
  ];
}
