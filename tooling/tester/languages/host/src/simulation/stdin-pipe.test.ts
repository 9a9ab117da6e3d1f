import { expect, test } from "vitest";
import type { Chunk } from "./simulated-process.ts";
import { StdinPipe } from "./stdin-pipe.ts";

function readAll(lines: readonly string[]): Chunk[] {
  const pipe = new StdinPipe();
  for (const [id, line] of lines.entries()) pipe.write(line, id);
  const chunks: Chunk[] = [];
  while (!pipe.isEmpty) chunks.push(pipe.readChunk());
  return chunks;
}

test("lines that are there together come in one chunk", () => {
  expect(readAll(["a\n", "b\n"])).toEqual([{ text: "a\nb\n", messages: [0, 1] }]);
});

test("a backlog that exceeds the pipe is divided between its lines", () => {
  const line = `${"x".repeat(7_999)}\n`;
  expect(readAll(Array(10).fill(line)).map(({ text }) => text)).toEqual([line.repeat(8), line.repeat(2)]);
});

test("a long line is split, and its message belongs to the chunk that ends it", () => {
  const chunks = readAll(["a\n", `${"x".repeat(9_000)}\n`, "b\n"]);
  expect(chunks.map(({ text, messages }) => [text.length, messages])).toEqual([
    [2 + 8_192, [0]],
    [809 + 2, [1, 2]],
  ]);
});

test("a character is never split", () => {
  const line = `${"x".repeat(8_191)}😀\n`;
  expect(readAll([line]).map(({ text }) => text)).toEqual(["x".repeat(8_191), "😀\n"]);
});
