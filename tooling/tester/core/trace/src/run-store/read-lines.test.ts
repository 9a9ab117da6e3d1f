import { expect, test } from "vitest";
import type { Files } from "./files.ts";
import { readLastLines, readLines } from "./read-lines.ts";

/** Returns a file system whose only file must be read in these chunks. */
function toFiles(chunks: Iterable<Uint8Array>): Files {
  return {
    read: () => expect.unreachable("the whole file was read"),
    readInChunks: () => chunks,
    isFile: () => true,
    list: () => null,
  };
}

function* repeat(text: string, count: number): Iterable<Uint8Array> {
  const chunk = new TextEncoder().encode(text);
  for (let index = 0; index < count; index++) yield chunk;
}

test("lines and characters may span chunks, and the last line needs no newline", () => {
  const bytes = [...new TextEncoder().encode("añb\n\n→c")].map((byte) => Uint8Array.of(byte));
  expect([...readLines(toFiles(bytes), "log")]).toEqual(["añb", "", "→c"]);
});

test("a huge line is cut and marked, and the next one is whole", () => {
  const chunks = [...repeat("x".repeat(2 ** 16), 64), ...repeat("\nnext\n", 1)];
  const [huge = "", next] = readLines(toFiles(chunks), "log");
  expect([huge.length, huge.at(-1), next]).toEqual([2 ** 20 + 1, "…", "next"]);
});

test("of a long file only the end is kept, but all lines are counted", () => {
  const chunks = [...repeat("123456789\n", 1000), ...repeat("last\n", 1)];
  const { lines, lineCount } = readLastLines(toFiles(chunks), "log", 100);
  expect([lines.at(-1), lineCount]).toEqual(["last", 1001]);
  expect(lines.length).toBeGreaterThanOrEqual(10);
  expect(lines.length).toBeLessThanOrEqual(20);
});
