import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { FressianWriter } from "../test/fressian-writer.ts";
import { type Datum, EdnList, EdnSymbol, Float, keyword } from "./datum.ts";
import { FressianError, FressianReader, type FressianValue, Struct } from "./fressian.ts";
import { wireJson } from "./wire-json.ts";

function read(...bytes: number[]): FressianValue {
  const reader = new FressianReader(Uint8Array.from(bytes));
  const value = reader.read();
  expect(reader.atEnd).toBe(true);
  return value;
}

function readAll(bytes: Uint8Array): FressianValue[] {
  const reader = new FressianReader(bytes);
  const values: FressianValue[] = [];
  while (!reader.atEnd) values.push(reader.read());
  return values;
}

/** Encodes an ASCII string of up to 7 characters. */
const text = (content: string): number[] => [0xda + content.length, ...Buffer.from(content)];

describe("FressianReader", () => {
  test.each<[FressianValue, ...number[]]>([
    [0, 0x00],
    [63, 0x3f],
    [-1, 0xff],
    [64, 0x50, 0x40],
    [-2, 0x4f, 0xfe],
    [4095, 0x5f, 0xff],
    [4096, 0x68, 0x10, 0x00],
    [2 ** 49 - 1, 0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff],
    [-(2 ** 49), 0x7c, 0, 0, 0, 0, 0, 0],
    [9007199254740993n, 0xf8, 0x00, 0x20, 0, 0, 0, 0, 0, 0x01],
    [-(2n ** 63n), 0xf8, 0x80, 0, 0, 0, 0, 0, 0, 0],
    [2n ** 64n, 0xc6, 0xd9, 0x09, 1, 0, 0, 0, 0, 0, 0, 0, 0],
    [-256, 0xc6, 0xd2, 0xff, 0x00],
    [258, 0xc6, 0xd8, 0x01, 0x01, 0xd1, 0x02],
    [null, 0xf7],
    [true, 0xf5],
    [false, 0xf6],
    [0.5, 0xfa, 0x3f, 0xe0, 0, 0, 0, 0, 0, 0],
    [0.5, 0xf9, 0x3f, 0, 0, 0],
    [new Float(0), 0xfb],
    [new Float(1), 0xfc],
    [new Float(2), 0xfa, 0x40, 0, 0, 0, 0, 0, 0, 0],
    ["", 0xda],
    ["n0", 0xdc, 0x6e, 0x30],
    ["n0", 0xe3, 0x02, 0x6e, 0x30],
    ["n0", 0xe2, 0x01, 0x6e, 0xdb, 0x30],
    ["é😀", 0xe3, 0x08, 0xc3, 0xa9, 0xed, 0xa0, 0xbd, 0xed, 0xb8, 0x80],
    [[1, 2], 0xe6, 1, 2],
    [[1, 2], 0xec, 2, 1, 2],
    [[1, 2], 0xed, 1, 2, 0xfd],
    [[1, 2], 0xee, 1, 2, 0xfd],
    [[1, 2], 0xee, 1, 2],
    [[1], 0xc1, 0xe5, 1],
    [{ a: 1 }, 0xc0, 0xe6, ...text("a"), 1],
    [{ a: 1 }, 0xc0, 0xed, 0xca, 0xf7, ...text("a"), 1, 0xfd],
    ["db/id", 0xca, ...text("db"), ...text("id")],
    ["x", 0xc9, 0xf7, ...text("x")],
  ])("reads %o", (value, ...bytes) => {
    expect(read(...bytes)).toStrictEqual(value);
  });

  test("caches a keyword before its name string", () => {
    // The keyword :db/a takes slot 0, and the string "a" takes slot 1.
    expect(read(0xe7, 0xcd, 0xca, ...text("db"), 0xcd, ...text("a"), 0x80, 0x81)).toStrictEqual([
      "db/a",
      "db/a",
      "a",
    ]);
    expect(readAll(Uint8Array.from([0xcd, ...text("a"), 0xcc, 0x00]))).toStrictEqual(["a", "a"]);
  });

  test("reuses a struct type after its definition", () => {
    const bytes = [0xef, ...text("p"), 2, 1, 2, 0xa0, 3, 4, 0xf0, 0, 5, 6];
    expect(readAll(Uint8Array.from(bytes))).toStrictEqual([
      new Struct("p", [1, 2]),
      new Struct("p", [3, 4]),
      new Struct("p", [5, 6]),
    ]);
  });

  test("clears its cache at a reset", () => {
    const reader = new FressianReader(Uint8Array.from([0xcd, ...text("a"), 0xfe, 0x80]));
    reader.read();
    expect(() => reader.read()).toThrow("Fressian, byte 4: malformed");
  });
});

describe("the body of a wrong node's message", () => {
  const typeKey = [0xcd, 0xca, 0xf7, 0xcd, ...text("type")];

  test.each<[FressianValue, ...number[]]>([
    [{ kind: "ok" }, 0xc0, 0xe6, ...text("kind"), ...text("ok")],
    [["ok"], 0xe5, ...text("ok")],
    [64, 0x50, 0x40],
    [new Float(2), 0xfa, 0x40, 0, 0, 0, 0, 0, 0, 0],
  ])("may have the type %o, which Maelstrom caches", (type, ...bytes) => {
    const first = [0xc0, 0xed, ...typeKey, 0xcd, ...bytes, 0xfd];
    const second = [0xc0, 0xed, 0x80, 0x82, 0xfd];
    expect(readAll(Uint8Array.from([...first, ...second]))).toStrictEqual([{ type }, { type }]);
  });

  test('may be the list ["ok"], of which Maelstrom keeps a nil key and a character', () => {
    expect(read(0xc0, 0xed, 0xf7, 0xef, ...text("char"), 1, 0x50, 0x6b, 0xfd)).toStrictEqual({ "": "k" });
  });

  test("may be nested as deeply as Maelstrom's parser allows", () => {
    const json = `${'{"a":'.repeat(1_000)}1${"}".repeat(1_000)}`;
    const writer = new FressianWriter();
    writer.struct("ev", 1, () => writer.struct("msg", 1, () => writer.datum(JSON.parse(json))));
    expect(JSON.stringify(new FressianReader(writer.bytes).read())).toContain(json);
  });
});

describe("malformed Fressian", () => {
  test.each<[string, ...number[]]>([
    ["byte 0: the file ends within a value"],
    ["byte 2: the file ends within a value", 0x7e, 0x04],
    ["byte 3: the file ends within a value", 0xe6, 0x01, 0xe5],
    ["byte 2: the file ends within a value", 0xed, 0x01],
    ["byte 0: malformed", 0xfd],
    ["byte 0: malformed", 0xc3, 0xd0],
    ["byte 0: malformed", 0xd1, 0x00],
    ["byte 0: malformed", 0xc0, 0xe5, 0x01],
    ["byte 0: malformed", 0xc0, 0x01],
    ["byte 0: malformed", 0xdc, 0x61, 0xff],
    ["byte 0: malformed", 0xdb, 0xc3],
    ["byte 0: malformed", 0xe2, 0x01, 0x61, 0x00],
    ["byte 0: malformed", 0x80],
    ["byte 0: malformed", 0xa0],
    ["byte 5: malformed", 0xe6, 0xcd, 0xe4, 0xcd, 0xe6, 0x80, 0x80],
    ["byte 3: malformed", 0xcd, 0xca, 0xf7, 0x80],
    ["byte 0: malformed", 0xca, 0xf7, 0x01],
    ["byte 0: malformed", 0xef, 0x01, 0x00],
    ["byte 1: malformed", 0xe5, 0xef, ...text("p"), 0],
    ["byte 1: malformed", 0xec, 0xff],
    ["byte 1010: values are nested more than 1010 deep", ...Array<number>(1011).fill(0xe5)],
  ])("is rejected at %s", (message, ...bytes) => {
    const reader = new FressianReader(Uint8Array.from(bytes));
    expect(() => reader.read()).toThrow(`Fressian, ${message}`);
  });

  test("is rejected without allocating a length that it declares", () => {
    const billion = [0x76, 0x40, 0, 0, 0];
    for (const code of [0xe3, 0xec, 0xe2]) {
      const reader = new FressianReader(Uint8Array.from([code, ...billion, 1, 2, 3]));
      expect(() => reader.read()).toThrow(FressianError);
    }
  });
});

const name = fc.string({ unit: "binary", maxLength: 40 });

const data: fc.Arbitrary<Datum> = fc.letrec<{ datum: Datum }>((tie) => ({
  datum: fc.oneof(
    { maxDepth: 4 },
    fc.constant(null),
    fc.boolean(),
    fc.maxSafeInteger(),
    fc.bigInt().filter((value) => !Number.isSafeInteger(Number(value))),
    fc.double({ noNaN: true }).map((value) => (Number.isInteger(value) ? new Float(value) : value)),
    name,
    name.map(keyword),
    name.map((content) => new EdnSymbol(content)),
    fc.array(tie("datum"), { maxLength: 12 }),
    fc.array(fc.integer(), { maxLength: 12 }).map((items) => new Set(items)),
    fc
      .array(fc.tuple(fc.integer(), tie("datum")), { minLength: 1, maxLength: 5 })
      .map((entries) => new Map(entries)),
    fc.dictionary(name, tie("datum"), { noNullPrototype: true }),
  ),
})).datum;

describe("a written value", () => {
  test("round-trips", async () => {
    await fc.assert(
      fc.property(fc.array(data, { maxLength: 5 }), fc.integer({ min: 1, max: 20 }), (values, chunk) => {
        const writer = new FressianWriter(chunk);
        for (const value of values) writer.datum(value);
        expect(readAll(writer.bytes)).toStrictEqual(values.map(wireJson));
      }),
    );
  });

  test("is rejected wherever it is truncated", async () => {
    await fc.assert(
      fc.property(data, fc.nat(), (value, at) => {
        const { bytes } = new FressianWriter().datum(new EdnList([value]));
        const cut = bytes.subarray(0, at % bytes.length);
        expect(() => new FressianReader(cut).read()).toThrow(FressianError);
      }),
    );
  });
});

describe("a damaged journal", () => {
  const path = join(import.meta.dirname, "../test/corpus/echo/015/net-journal/0.fressian");
  const journal = readFileSync(path);

  test("is read, or rejected with an offset inside the file", async () => {
    const damage = fc.array(fc.tuple(fc.nat(journal.length - 1), fc.nat(255)), {
      minLength: 1,
      maxLength: 8,
    });
    await fc.assert(
      fc.property(damage, (changes) => {
        const bytes = Uint8Array.from(journal);
        for (const [at, byte] of changes) bytes[at] = byte;
        expectValuesOrError(bytes);
      }),
      { numRuns: 2000 },
    );
  });

  test("is read or rejected even if all its bytes are random", async () => {
    await fc.assert(fc.property(fc.uint8Array({ maxLength: 200 }), expectValuesOrError), { numRuns: 2000 });
  });

  function expectValuesOrError(bytes: Uint8Array): void {
    try {
      expect(readAll(bytes).length).toBeLessThanOrEqual(bytes.length);
    } catch (error) {
      expect(error).toBeInstanceOf(FressianError);
      if (error instanceof FressianError) expect(error.offset).toBeLessThanOrEqual(bytes.length);
    }
  }
});

test("a list is no key of a map", () => {
  expect(() => read(0xc0, 0xe6, 0xe4, 1)).toThrow(FressianError);
});
