import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { splitLines } from "./file-io.ts";
import { JournalError } from "./journal-error.ts";
import {
  END_MARKER,
  formatHeader,
  formatLine,
  groupIntoLines,
  type ParsedJournal,
  parseJournal,
} from "./journal-format.ts";

const PROGRAM = "a program";
const VERSION_1 = { header: '{"format":"gossip-glomers-journal","version":1}\n', endMarker: "" };
const VERSION_2 = { header: formatHeader(PROGRAM), endMarker: END_MARKER };
const LINES = [formatLine(["1", '"größer"'], 2), formatLine(["3"], 3), formatLine(["4"], 4)];

/** The records include text that resembles the end of a line, and bytes that one flipped bit turns into zero. */
const drawWrites = fc.array(
  fc.array(
    fc.oneof(
      fc.nat(),
      fc.string({ unit: fc.constantFrom("a", "ö", " ", "@", "\n", "\0"), maxLength: 4 }),
      fc.record(
        { a: fc.constant(0), line: fc.nat(4), crc32: fc.constant("00000000") },
        { noNullPrototype: true },
      ),
    ),
    { minLength: 1, maxLength: 2 },
  ),
  { minLength: 1, maxLength: 3 },
);

function build({ header, endMarker }: typeof VERSION_1, writes: readonly unknown[][]): Buffer {
  const lines = writes.map((records, index) => {
    const texts = records.map((record) => JSON.stringify(record));
    return formatLine(texts, index + 2);
  });
  return Buffer.from(header + lines.join("") + endMarker);
}

function parse(content: Buffer | string): ParsedJournal {
  return parseJournal(splitLines([Buffer.from(content)]), "the file");
}

function parseOrRefuse(content: Buffer): ParsedJournal | "refused" {
  try {
    return parse(content);
  } catch (error) {
    if (error instanceof JournalError) return "refused";
    throw error;
  }
}

function flip(content: Buffer, offset: number, bit: number): Buffer {
  const flipped = Buffer.from(content);
  flipped.writeUInt8(content.readUInt8(offset) ^ (1 << bit), offset);
  return flipped;
}

/** Whether the records are those of the first few writes, and every other byte is in `tornBytes`. */
function keepsEverything(journal: ParsedJournal, content: Buffer, writes: readonly unknown[][]): boolean {
  const expected = writes.slice(0, journal.lineCount - 1).flat();
  if (JSON.stringify(journal.records) !== JSON.stringify(expected)) return false;
  return journal.tornBytes?.equals(content.subarray(journal.end)) ?? true;
}

describe.each([
  { version: 1, format: VERSION_1 },
  { version: 2, format: VERSION_2 },
])("in version $version", ({ format }) => {
  test("a file that is cut, zeroed or flipped at any offset never loses a record in silence", async () => {
    const property = fc.property(
      drawWrites,
      fc.nat(7),
      fc.integer({ min: 2, max: 90 }),
      (writes, bit, span) => {
        const file = build(format, writes);
        for (let offset = 0; offset < file.length; offset++) {
          const damages = {
            cut: file.subarray(0, offset),
            "zeroed byte": Buffer.from(file).fill(0, offset, offset + 1),
            "zeroed range": Buffer.from(file).fill(0, offset, Math.min(offset + span, file.length)),
            "zeroed end": Buffer.from(file).fill(0, offset),
            flip: flip(file, offset, bit),
          };
          for (const [damage, content] of Object.entries(damages)) {
            const journal = parseOrRefuse(content);
            if (journal === "refused") continue;
            // Without an end marker, a file that is cut between two lines equals an earlier, intact file.
            const isUndetectable = format === VERSION_1 && damage === "cut" && journal.end === offset;
            const isSilent = journal.tornBytes === undefined && journal.lineCount - 1 < writes.length;
            if (keepsEverything(journal, content, writes) && (!isSilent || isUndetectable)) continue;
            expect.fail(`${damage} at ${offset}: ${JSON.stringify(content.toString())}`);
          }
        }
      },
    );
    await fc.assert(property, { numRuns: 10 });
  });

  test("a last write that is torn at any offset is never refused, and costs no earlier record", async () => {
    const property = fc.property(drawWrites, fc.integer({ min: 1, max: 30 }), (writes, span) => {
      const after = build(format, writes);
      const before = build(format, writes.slice(0, -1));
      const restore = (start: number, end: number): Buffer => {
        const content = Buffer.from(after).fill(0, start, Math.min(end, after.length));
        before.subarray(start, end).copy(content, start);
        return content;
      };
      const writeStart = before.length - format.endMarker.length;
      for (let offset = writeStart; offset < after.length; offset++) {
        const tears = {
          "ends early": after.subarray(0, Math.max(offset, before.length)),
          "lacks its start": restore(writeStart, offset),
          "lacks its middle": restore(offset, offset + span),
          "lacks its end": restore(offset, after.length),
          "lacks its start, and ends early": restore(writeStart, offset).subarray(0, offset + span),
        };
        for (const [tear, content] of Object.entries(tears)) {
          const journal = parseOrRefuse(content);
          const keepsEarlierWrites = journal !== "refused" && journal.lineCount >= writes.length;
          if (keepsEarlierWrites && keepsEverything(journal, content, writes)) continue;
          expect.fail(`the write ${tear} at ${offset}: ${JSON.stringify(content.toString())}`);
        }
      }
    });
    await fc.assert(property, { numRuns: 20 });
  });

  const file = Buffer.from(format.header + LINES.join("") + format.endMarker);

  test("an intact file yields all records", () => {
    expect(parse(file)).toMatchObject({ records: [1, "größer", 3, 4], lineCount: 4, tornBytes: undefined });
  });

  test("any flipped bit in a line of records is an error, even in the last newline", () => {
    for (let offset = format.header.length; offset < file.length - format.endMarker.length; offset++) {
      const outcomes = [0, 1, 2, 3, 4, 5, 6, 7].map((bit) => parseOrRefuse(flip(file, offset, bit)));
      expect(new Set(outcomes), `byte ${offset}`).toEqual(new Set(["refused"]));
    }
  });

  test("zeros that begin before the last line are an error, even if they reach into it", () => {
    for (let start = 0; start < file.lastIndexOf('{"records"'); start++) {
      expect(parseOrRefuse(Buffer.from(file).fill(0, start, start + 8)), `byte ${start}`).toBe("refused");
    }
  });

  test.each([
    { damage: "missing", order: [0, 2] },
    { damage: "repeated", order: [0, 0, 1, 2] },
    { damage: "moved", order: [0, 2, 1] },
  ])("a $damage line is an error", ({ order }) => {
    const lines = order.map((index) => LINES[index]);
    expect(() => parse(format.header + lines.join("") + format.endMarker)).toThrow("is damaged in line 3");
  });
});

test.each(["", "notes", "null\n", '{"kind":"term"}\n'])(
  "the file %j has no header, which is an error",
  (text) => {
    expect(() => parse(text)).toThrow("the file is damaged in line 1");
  },
);

test("a file of a later version is refused with advice to upgrade", () => {
  const content = '{"format":"gossip-glomers-journal","version":3,"more":true}\n';
  expect(() => parse(content)).toThrow(/format version 3.*Upgrade/);
});

test("small records share a line, and a large one gets its own", () => {
  const large = "x".repeat(2 ** 21);
  const groups = groupIntoLines(["1", "2", large, large, "3"]).map((group) => group.length);
  expect([...groups]).toEqual([2, 1, 1, 1]);
});
