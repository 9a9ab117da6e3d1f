import { expect, test } from "vitest";
import { createCompileProgress } from "./compile-progress.ts";

test("progress appears after two seconds, and then every two seconds", () => {
  let nowMs = 0;
  const shown: string[] = [];
  const noteProgress = createCompileProgress(
    (text) => shown.push(text),
    () => nowMs,
  );
  for (nowMs of [0, 1999, 2000, 3999, 4000]) noteProgress();
  expect(shown).toEqual([expect.stringContaining("file 3;"), expect.stringContaining("file 5;")]);
});
