import { expect, test } from "vitest";
import { noteIgnoredPreemption } from "./test.ts";

const SERVER = { kind: "function", server: () => {} } as const;

test("--preempt gets a note for JavaScript, but only if it is given", () => {
  expect(noteIgnoredPreemption(true, SERVER)).toEqual([
    "--preempt has no effect on JavaScript or TypeScript; it is for Go, Python and Rust",
  ]);
  expect(noteIgnoredPreemption(false, SERVER)).toEqual([]);
});
