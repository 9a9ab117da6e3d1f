/**
 * Repairs the history.edn of a kafka run of Maelstrom 0.2.3 (MAELSTROM.md 10.7).
 *
 * In that file, the final polls lack their results, and the final assigns have integer keys. The run's
 * history.txt has the correct values but no timestamps, so we combine the two files.
 */
import { itemsOf } from "../datum.ts";
import { HistorySyntaxError } from "../history-file/errors.ts";
import { parseHistory } from "../history-file/parse-history.ts";
import type { Operation } from "../operation.ts";
import { type Files, joinPath } from "./files.ts";

/**
 * Fills in missing poll results from history.txt. Returns `history` unchanged if it is complete, or there is
 * no matching history.txt.
 */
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

/** Whether a successful poll has no result. Its value then just repeats the invocation: `[[:poll]]`. */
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
