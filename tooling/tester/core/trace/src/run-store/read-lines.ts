/** Reads logs line by line. A node in a loop can write gigabytes, even without a newline. */
import type { Files } from "./files.ts";

/** Longer lines are truncated. The limit leaves ample room for the messages quoted in Maelstrom's log. */
const MAX_LINE_CHARS = 2 ** 20;

/** Yields the lines of a UTF-8 file, without their newlines. */
export function* readLines(files: Files, path: string): Iterable<string> {
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  let unfinished = "";
  for (const chunk of files.readInChunks?.(path) ?? [files.read(path)]) {
    const pieces = decoder.decode(chunk, { stream: true }).split("\n");
    const lastPiece = pieces.pop() ?? "";
    for (const piece of pieces) {
      yield extendLine(unfinished, piece);
      unfinished = "";
    }
    unfinished = extendLine(unfinished, lastPiece);
  }
  unfinished = extendLine(unfinished, decoder.decode());
  if (unfinished !== "") yield unfinished;
}

function extendLine(start: string, piece: string): string {
  if (start.length > MAX_LINE_CHARS) return start;
  const line = start + piece;
  return line.length > MAX_LINE_CHARS ? `${line.slice(0, MAX_LINE_CHARS)}…` : line;
}

export interface Tail {
  readonly lines: readonly string[];
  /** The number of lines in the whole file. */
  readonly lineCount: number;
}

/**
 * Returns the last lines of a file, about one to two times `minChars` in total. A shorter file is returned in
 * full.
 */
export function readLastLines(files: Files, path: string, minChars: number): Tail {
  let earlier: string[] = [];
  let latest: string[] = [];
  let latestChars = 0;
  let lineCount = 0;
  for (const line of readLines(files, path)) {
    if (latestChars >= minChars) {
      earlier = latest;
      latest = [];
      latestChars = 0;
    }
    latest.push(line);
    latestChars += line.length + 1;
    lineCount++;
  }
  return { lines: earlier.concat(latest), lineCount };
}
