/**
 * Repairs the history.edn of a kafka run of Maelstrom 0.2.3 (MAELSTROM.md 10.7).
 *
 * That file has the final polls without their results, and the final assigns with integers for keys. The
 * run's history.txt has the true values, but no times, so the two files are combined.
 */
import { itemsOf } from "../datum.ts";
import { HistorySyntaxError } from "../history-file/errors.ts";
import { parseHistory } from "../history-file/parse-history.ts";
import type { Operation } from "../operation.ts";
import { type Files, joinPath } from "./files.ts";

/** Returns the same history if no poll lacks its result, or if the folder has no history.txt that fits. */
export function restorePollResults(
  history: readonly Operation[],
  directory: string,
  files: Files,
): readonly Operation[] {
  const path = joinPath(directory, "history.txt");
  if (!files.isFile(path) || !history.some(lacksPollResult)) return history;
  const lines = parseOrIgnore(files.read(path));
  const isSameRun = lines.length === history.length && history.every((op, at) => isSameStep(op, lines[at]));
  if (!isSameRun) return history;
  return history.map((op, position) => {
    const mayBeWrong = op.f === "assign" || lacksPollResult(op);
    return mayBeWrong ? { ...op, value: lines[position]?.value ?? op.value } : op;
  });
}

/** Whether a poll succeeded, and still has the value of its invocation: `[[:poll]]`. */
export function lacksPollResult({ type, f, value }: Operation): boolean {
  return type === "ok" && f === "poll" && itemsOf(itemsOf(value)?.[0])?.length === 1;
}

/** Returns no operations if history.txt is damaged, so that a run with an intact history.edn still opens. */
function parseOrIgnore(bytes: Uint8Array): readonly Operation[] {
  try {
    return parseHistory(bytes).history;
  } catch (error) {
    if (error instanceof HistorySyntaxError) return [];
    throw error;
  }
}

function isSameStep({ process, type, f }: Operation, other: Operation | undefined): boolean {
  return process === other?.process && type === other.type && f === other.f;
}
