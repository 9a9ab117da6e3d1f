import { expect, test } from "vitest";
import { createSearchMonitor } from "./search-progress.ts";

test("a search is silent at first, and then reports every few seconds", () => {
  const lines: string[] = [];
  let nowMs = 0;
  const { onProgress } = createSearchMonitor({ printError: (line) => lines.push(line) }, () => nowMs);
  for (; nowMs <= 6_000; nowMs += 1_000) onProgress?.({ steps: nowMs, maxSteps: 10_000 });
  expect(lines).toEqual([
    "Checking for 2 s: this search has used 20 % of its step limit. Ctrl-C stops it.",
    "Checking for 5 s: this search has used 50 % of its step limit. Ctrl-C stops it.",
  ]);
});
