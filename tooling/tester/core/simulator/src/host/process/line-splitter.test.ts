import { PassThrough } from "node:stream";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { DEFAULT_RATE_LIMIT } from "./rate-limiter.ts";
import { type OutputListener, readLines } from "./read-lines.ts";

/** Splits through `readLines`, so that the decoding of multi-byte characters is covered, too. */
async function split(chunks: readonly Buffer[], maxLineLength = 1000) {
  const lines: string[] = [];
  const overlong: string[] = [];
  const stream = new PassThrough();
  const listener: OutputListener = {
    onLine: (line) => lines.push(line),
    onOverlongLine: (prefix) => overlong.push(prefix),
    onFlood: () => {},
    shouldStop: () => false,
    isWriterDead: () => true,
  };
  const limits = { rateLimit: DEFAULT_RATE_LIMIT, maxLineLength };
  const { ended } = readLines(stream, listener, new VirtualClock(), limits);
  for (const chunk of chunks) stream.write(chunk);
  stream.end();
  await ended;
  return { lines, overlong };
}

/** Splits `bytes` into chunks at the given offsets, even inside a multi-byte character. */
function toChunks(bytes: Buffer, offsets: readonly number[]): Buffer[] {
  const ends = [...offsets.map((offset) => offset % (bytes.length + 1)), bytes.length].sort((a, b) => a - b);
  return ends.map((end, index) => bytes.subarray(ends[index - 1] ?? 0, end));
}

describe("lines", () => {
  const line = fc.string({ unit: "grapheme" }).filter((text) => !/[\r\n]/.test(text));

  test("do not depend on the chunk boundaries", async () => {
    await fc.assert(
      fc.property(
        fc.array(line),
        fc.array(fc.nat()),
        fc.constantFrom("\n", "\r\n", "\r"),
        async (lines, offsets, ending) => {
          const bytes = Buffer.from(lines.map((text) => text + ending).join(""));
          expect((await split(toChunks(bytes, offsets))).lines).toEqual(lines);
        },
      ),
    );
  });

  test("include a last line without a line ending", async () => {
    expect((await split([Buffer.from("a\nb")])).lines).toEqual(["a", "b"]);
  });
});

describe("an overlong line", () => {
  test("is reported once, and the next line is read normally", async () => {
    const chunks = ["12", "3456", "78", "9\nnext\n"].map((text) => Buffer.from(text));
    expect(await split(chunks, 5)).toEqual({ lines: ["next"], overlong: ["123456"] });
  });

  test("is not buffered beyond the chunk that exceeds the limit", async () => {
    const chunk = Buffer.alloc(100, "x");
    const { lines, overlong } = await split(
      Array.from({ length: 50 }, () => chunk),
      1000,
    );
    expect(lines).toEqual([]);
    expect(overlong.map((text) => text.length)).toEqual([1100]);
  });

  test("must be longer than the limit, not equal to it", async () => {
    expect(await split([Buffer.from("12345\n")], 5)).toEqual({ lines: ["12345"], overlong: [] });
  });
});
