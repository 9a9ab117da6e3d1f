/**
 * Fuzzes the parsers with damaged files. A parser may only throw its own error type. It must not overflow the
 * stack, hang, allocate excessively, or return more values than the input has bytes.
 *
 * To try more and different inputs:
 * `FUZZ_CASES=1000000 FC_SEED=7 GLOMERS_CORPUS=… npx vitest run test/fuzz --testTimeout=0`.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { expect, test } from "vitest";
import { type Datum, EdnList, isRecord, isVector, Tagged } from "../../src/datum.ts";
import { printEdn } from "../../src/edn/print.ts";
import { EdnSyntaxError, readEdn } from "../../src/edn/read.ts";
import { FressianError, FressianReader, type FressianValue, Struct } from "../../src/fressian.ts";
import { parseStripe } from "../../src/run-store/read-journal.ts";
import { StoreError } from "../../src/run-store/store-error.ts";
import { findRuns, readHistory, readResults } from "../../src/store.ts";
import { eachInput } from "./each-input.ts";
import { mutate, SeededRandom } from "./mutate.ts";

const CASES = Number(process.env.FUZZ_CASES ?? 1_000);
const SEED = Number(process.env.FC_SEED ?? 1);
const SAMPLE = join(import.meta.dirname, "../corpus");

/** Long enough for some events, short enough for thousands of inputs. */
const MAX_INPUT_LENGTH = 2_048;

/**
 * If set, the beginning of each run in this corpus is fuzzed too. If unset, a seed gives the same inputs on
 * every machine.
 */
const CORPUS = process.env.GLOMERS_CORPUS;
const runs = CORPUS === undefined ? [] : findRuns(CORPUS);

const journals = [join(SAMPLE, "echo/015"), ...runs]
  .flatMap((run) => listFiles(join(run, "net-journal")))
  .map((path) => readFileSync(path).subarray(0, MAX_INPUT_LENGTH));
/** All lines of the sample, and the first lines of the longer runs in the corpus. */
const historyLines = [
  ...readLines(join(SAMPLE, "echo/015/history.edn")),
  ...runs.flatMap((run) => readLines(join(run, "history.edn")).slice(0, 20)),
];
const results = [
  ...["echo/015", "unique-ids/003", "lin-kv/028", "g-counter/016"].map((run) => join(SAMPLE, run)),
  ...runs,
]
  .map((run) => join(run, "results.edn"))
  .filter((path) => existsSync(path))
  .map((path) => readFileSync(path, "utf8").slice(0, MAX_INPUT_LENGTH));

/** Every type code, false lengths, and deep nesting. */
const fressianDictionary: readonly Uint8Array[] = [
  ...Array.from({ length: 128 }, (_, index) => Uint8Array.of(0x80 + index)),
  // The codes that take a length or index, followed by 2^63 − 1, −2^63 and 2^31.
  ...[0xe3, 0xe2, 0xec, 0xd9, 0xd8, 0xcc, 0xf0, 0xef].flatMap((code) => [
    Uint8Array.of(code, 0xf8, 0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff),
    Uint8Array.of(code, 0xf8, 0x80, 0, 0, 0, 0, 0, 0, 0),
    Uint8Array.of(code, 0x76, 0x80, 0, 0, 0),
  ]),
  ...[0xe5, 0xc0, 0xc1, 0xcd, 0xed, 0xee, 0xfe, 0xca, 0xef].map((code) => new Uint8Array(20_000).fill(code)),
];

const ednDictionary: readonly Uint8Array[] = [
  ...'[ ] ( ) { } #{ " \\ # #_ ## ##NaN ##Inf ; : , \n \\u12 \\newline #inst #a -1 1/0 1e999 0x10 1N 2.5M ^'.split(
    " ",
  ),
  "9".repeat(5_000),
  "[".repeat(20_000),
  "{:a ".repeat(20_000),
  "#_ ".repeat(20_000),
  "#a ".repeat(20_000),
  "#{(".repeat(20_000),
  "\ud83d",
  "é",
].map((text) => new Uint8Array(Buffer.from(text)));

test(`${CASES} damaged journals throw only FressianError`, () => {
  const random = new SeededRandom(SEED);
  let refused = 0;
  eachInput(CASES, SEED, () => {
    const bytes = mutate(journals, fressianDictionary, random);
    try {
      parseStripe(bytes);
    } catch (error) {
      if (!(error instanceof FressianError)) throw error;
      refused++;
      if (error.offset > bytes.length) throw new Error(`offset ${error.offset} is beyond the file`);
    }
    expectAtMostOneValuePerByte(bytes);
  });
  // The mutations must actually reach the error paths.
  expect(refused).toBeGreaterThan(CASES / 2);
});

test(`${CASES} damaged EDN texts throw only EdnSyntaxError`, () => {
  const random = new SeededRandom(SEED);
  const inputs = [...historyLines, ...results].map((text) => new Uint8Array(Buffer.from(text)));
  let refused = 0;
  let accepted = 0;
  eachInput(CASES, SEED, () => {
    const text = Buffer.from(mutate(inputs, ednDictionary, random)).toString("utf8");
    try {
      const datum = readEdn(text);
      accepted++;
      if (countValues(datum) > text.length) throw new Error("there are more values than characters");
      // Whatever is accepted must round-trip.
      const printed = printEdn(datum);
      if (printEdn(readEdn(printed)) !== printed)
        throw new Error(`the value does not round-trip: ${printed}`);
    } catch (error) {
      if (!(error instanceof EdnSyntaxError)) throw error;
      refused++;
      if (error.message.length > 500) throw new Error("the error is as long as a file");
    }
  });
  expect(refused).toBeGreaterThan(CASES / 4);
  expect(accepted).toBeGreaterThan(CASES / 10);
});

test("damaged files of a run throw only StoreError", () => {
  const random = new SeededRandom(SEED);
  const folder = mkdtempSync(join(tmpdir(), "glomers-fuzz-"));
  try {
    const history = new Uint8Array(Buffer.from(`${historyLines.slice(0, 8).join("\n")}\n`));
    const text =
      '0\t:invoke\t:echo\t"a"\n0\t:info\t:echo\t"a"\t:net-timeout\n:nemesis\t:info\t:start-partition\t:one\n';
    const inputs: readonly (readonly [
      name: string,
      content: Uint8Array,
      read: (folder: string) => unknown,
    ])[] = [
      ["history.edn", history, readHistory],
      ["history.txt", new Uint8Array(Buffer.from(text)), readHistory],
      ["results.edn", new Uint8Array(Buffer.from(results[0] ?? "")), readResults],
    ];
    eachInput(Math.ceil(CASES / 10), SEED, () => {
      const [name, content, read] = random.pick(inputs);
      const run = join(folder, name);
      mkdirSync(run, { recursive: true });
      writeFileSync(join(run, name), mutate([content], ednDictionary, random));
      try {
        read(run);
      } catch (error) {
        if (!(error instanceof StoreError)) throw error;
      }
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
});

function listFiles(folder: string): readonly string[] {
  return existsSync(folder) ? listFolder(folder).map((name) => join(folder, name)) : [];
}

function readLines(path: string): readonly string[] {
  return existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : [];
}

/**
 * Catches a reader that trusts a corrupt length field. Counting values detects that as well as measuring
 * memory would, and is exact.
 */
function expectAtMostOneValuePerByte(bytes: Uint8Array): void {
  const reader = new FressianReader(bytes);
  try {
    while (!reader.atEnd) {
      const start = reader.offset;
      const count = countValues(reader.read());
      if (count > reader.offset - start) throw new Error(`${count} values of fewer bytes`);
    }
  } catch (error) {
    if (!(error instanceof FressianError)) throw error;
  }
}

/** Counts a value and all values nested in it. */
function countValues(value: Datum | FressianValue | undefined): number {
  if (value instanceof Struct) return 1 + countAll(value.fields);
  if (isVector(value)) return 1 + countAll(value);
  if (value instanceof EdnList) return 1 + countAll(value.items);
  if (value instanceof Set) return 1 + countAll([...value]);
  if (value instanceof Map) return 1 + countAll([...value.keys()]) + countAll([...value.values()]);
  if (value instanceof Tagged) return 1 + countValues(value.value);
  return isRecord(value) ? 1 + countAll(Object.values(value)) : 1;
}

function countAll(values: readonly (Datum | FressianValue | undefined)[]): number {
  return values.reduce<number>((total, value) => total + countValues(value), 0);
}
