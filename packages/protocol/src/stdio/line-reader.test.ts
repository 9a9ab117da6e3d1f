import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LineReader } from "./line-reader.ts";

/** Returns the lines that a reader emits, with null for each line that is too long. */
function readLines(chunks: readonly Buffer[], maxBytes?: number): (string | null)[] {
  const lines: (string | null)[] = [];
  const reader = new LineReader({
    onLine: (line) => lines.push(line),
    onTooLong: () => lines.push(null),
    ...(maxBytes === undefined ? {} : { maxBytes }),
  });
  for (const chunk of chunks) reader.push(chunk);
  reader.end();
  return lines;
}

/** Splits `bytes` into chunks at the given offsets. */
function splitAt(bytes: Buffer, offsets: readonly number[]): Buffer[] {
  const sorted = [
    0,
    ...offsets.map((offset) => offset % (bytes.length + 1)).sort((a, b) => a - b),
    bytes.length,
  ];
  return sorted.slice(1).map((end, index) => bytes.subarray(sorted[index], end));
}

test("lines do not depend on chunk boundaries, even inside characters", () => {
  fc.assert(
    fc.property(
      fc.array(fc.string({ unit: fc.constantFrom("a", "é", "€", "🐢", "\r", '"'), maxLength: 6 }), {
        maxLength: 8,
      }),
      fc.array(fc.nat(), { maxLength: 10 }),
      fc.boolean(),
      (lines, offsets, endsWithNewline) => {
        const bytes = Buffer.from(lines.join("\n") + (endsWithNewline ? "\n" : ""));
        // Encode and decode the expectation too, because a lone surrogate has no UTF-8 form.
        const readable = lines.map((line) => Buffer.from(line).toString());
        expect(readLines(splitAt(bytes, offsets))).toEqual(
          readable.filter((line) => line !== "" && line !== "\r"),
        );
      },
    ),
  );
});

test("an emoji that spans two chunks is decoded intact", () => {
  const bytes = Buffer.from('"🐢"\n');
  for (let offset = 0; offset <= bytes.length; offset++)
    expect(readLines(splitAt(bytes, [offset]))).toEqual(['"🐢"']);
});

test("a byte order mark is removed before the first line only, even if it spans two chunks", () => {
  const bytes = Buffer.from("\uFEFF1\n\uFEFF2\n");
  for (let offset = 0; offset <= bytes.length; offset++) {
    expect(readLines(splitAt(bytes, [offset]))).toEqual(["1", "\uFEFF2"]);
  }
});

test("blank lines are skipped, including CRLF ones", () => {
  expect(readLines([Buffer.from("\n\r\n1\r\n\n2")])).toEqual(["1\r", "2"]);
});

test("an overlong line is reported and skipped, without affecting adjacent lines", () => {
  const bytes = Buffer.from(`1\n${"x".repeat(20)}\n2\n`);
  for (let offset = 0; offset <= bytes.length; offset++) {
    const chunks = [...splitAt(bytes, [offset, 5, 8, 14])];
    const lines = readLines(chunks, 4);
    expect(lines.filter((line) => line !== null)).toEqual(["1", "2"]);
    expect(lines).toContain(null);
  }
  expect(readLines([Buffer.from("xxxx\n")], 4)).toEqual(["xxxx"]);
  expect(readLines([Buffer.from("ab"), Buffer.from("cde")], 4)).toEqual([null]);
});
