import type { ExecutedLine } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import type { Outline } from "./outline.ts";

/** Adds `if` lines whose bodies ran, because an optimized Rust build may not record the condition. */
export function addRustConditions(
  lines: readonly ExecutedLine[],
  recorded: readonly ExecutedLine[],
  outline: Outline,
): ExecutedLine[] {
  const known = new Set(recorded.map(formatSource));
  const completed: ExecutedLine[] = [];
  for (const line of lines) {
    const { file, order = 0 } = line;
    const blocks = file.endsWith(".rs") ? outline.locate(line).blocks : [];
    for (const number of blocks.toReversed()) {
      const place = { file, line: number };
      if (known.has(formatSource(place)) || !outline.locate(place).names.has("if")) continue;
      known.add(formatSource(place));
      completed.push({
        ...place,
        order,
        ...(line.thread !== undefined && { thread: line.thread }),
        role: "normal",
        action: "branch",
        values: [],
        messages: [],
        facts: [],
        visits: [],
      });
    }
    completed.push(line);
  }
  return completed;
}
