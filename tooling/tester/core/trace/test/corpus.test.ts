/**
 * Checks that runs of the real Maelstrom are read without loss: every tag is known, every message of a
 * journal is present, and the fields of an operation survive, except as `expectedFields` and `printFields`
 * allow.
 *
 * The runs come from test/corpus, and from the folder `GLOMERS_CORPUS` if it is set. src/edn/corpus.test.ts
 * checks that they are also printed unchanged.
 */
import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { describe, expect, test } from "vitest";
import { type Datum, type DatumRecord, EdnList, isRecord, isVector, Tagged } from "../src/datum.ts";
import { printEdn } from "../src/edn/print.ts";
import { readEdn } from "../src/edn/read.ts";
import { operationDatum, parseOperation } from "../src/history-file/operation-datum.ts";
import { parseStripe } from "../src/run-store/read-journal.ts";
import { findRuns } from "../src/store.ts";

const PACKAGE = join(import.meta.dirname, "..");
const SAMPLE = join(PACKAGE, "test/corpus");
const CORPUS = process.env.GLOMERS_CORPUS ?? "";
const roots = [SAMPLE, CORPUS].filter((root) => existsSync(root));

const runs = roots.flatMap((root) =>
  findRuns(root).map((directory): [name: string, directory: string] => [
    relative(root, directory),
    directory,
  ]),
);

/** The operation record, and the two model states that Knossos prints. */
const KNOWN_TAGS: ReadonlySet<string> = new Set([
  "jepsen.history.Op",
  "knossos.model.CASRegister",
  "knossos.model.Inconsistent",
]);

test.skipIf(CORPUS === "")("GLOMERS_CORPUS names a folder that exists", () => {
  expect(existsSync(CORPUS), CORPUS).toBe(true);
});

// No operation in test/corpus has an exception.
test("an operation keeps the class and the message of its outermost exception", () => {
  const line = `{:index 0, :time 1, :type :info, :process 0, :f :read, :value nil, :exception
    {:via [{:type a.Outer, :message "outer"} {:type a.Inner, :message "inner"}], :trace [], :cause "inner"}}`;
  expect(parseOperation(toOperationMap(readEdn(line)), 0).exception).toEqual({
    class: "a.Outer",
    message: "outer",
  });
  expect(survivesParsing(line, 0)).toBe(true);
});

describe("a stored run", () => {
  test("with a journal is in the corpus", () => {
    expect(runs).not.toHaveLength(0);
    expect(runs.some(([, directory]) => existsSync(join(directory, "net-journal")))).toBe(true);
  });

  test.each(runs)("%s has only known tags", (_, directory) => {
    const historyLines = readIfExists(join(directory, "history.edn")).split("\n");
    const texts = [...historyLines, readIfExists(join(directory, "results.edn"))];
    const tags = new Set(
      texts.filter((text) => text.includes("#")).flatMap((text) => collectTags(readEdn(text))),
    );
    expect([...tags].filter((tag) => !KNOWN_TAGS.has(tag))).toEqual([]);
  });

  test.each(runs)("%s loses no field of an operation", (_, directory) => {
    const path = join(directory, "history.edn");
    if (!existsSync(path)) return;
    const lines = readFileSync(path, "utf8").split("\n").filter(Boolean);
    const changed = lines.filter((line, index) => !survivesParsing(line, index));
    expect(changed).toEqual([]);
  });
});

const journals = runs.filter(([, directory]) => existsSync(join(directory, "net-journal")));

describe("a journal", () => {
  test.each(journals)("of %s has no gaps, and as many events as results.edn counts", (_, directory) => {
    const folder = join(directory, "net-journal");
    const events = listFolder(folder).flatMap((name) => parseStripe(readFileSync(join(folder, name))));
    const numbers = events.map(({ sequence }) => sequence).sort((a, b) => a - b);
    expect(numbers).toEqual(numbers.map((_, index) => index + (numbers[0] ?? 0)));
    const results = join(directory, "results.edn");
    const all = existsSync(results) ? findMessageCounts(readEdn(readFileSync(results, "utf8"))) : null;
    if (all === null) return;
    const count = (type: "send" | "recv"): number => events.filter((event) => event.type === type).length;
    expect({ send: count("send"), recv: count("recv") }).toEqual({
      send: all["send-count"],
      recv: all["recv-count"],
    });
    expect(new Set(events.map(({ message }) => message.id)).size).toBe(all["msg-count"]);
  });
});

function survivesParsing(line: string, index: number): boolean {
  const map = toOperationMap(readEdn(line));
  return printFields(expectedFields(map, index)) === printFields(operationDatum(parseOperation(map, index)));
}

function toOperationMap(datum: Datum): DatumRecord {
  const map = datum instanceof Tagged ? datum.value : datum;
  if (!isRecord(map)) throw new Error("An operation should be a map");
  return map;
}

function readIfExists(path: string): string {
  return existsSync(path) ? readFileSync(path, "utf8") : "";
}

/** Returns `:net :all` of the results. Early Maelstrom releases and plain Jepsen do not have it. */
function findMessageCounts(results: Datum): DatumRecord | null {
  const net = isRecord(results) ? results.net : undefined;
  return isRecord(net) && isRecord(net.all) ? net.all : null;
}

function collectTags(datum: Datum): readonly string[] {
  if (datum instanceof Tagged) return [datum.tag, ...collectTags(datum.value)];
  if (isVector(datum)) return datum.flatMap(collectTags);
  if (datum instanceof EdnList) return datum.items.flatMap(collectTags);
  if (datum instanceof Set) return [...datum].flatMap(collectTags);
  if (datum instanceof Map) return [...datum].flat().flatMap(collectTags);
  return isRecord(datum) ? Object.values(datum).flatMap((value) => collectTags(value ?? null)) : [];
}

/** Returns the fields that a stored operation should still have after parsing. */
function expectedFields(map: DatumRecord, index: number): DatumRecord {
  const exception = isRecord(map.exception) ? expectedException(map.exception) : undefined;
  return { index, ...map, value: map.value ?? null, exception };
}

/**
 * Only the class and the message of the outermost exception are kept, because a stack trace means nothing
 * outside its JVM. An exception without a message gets that of its root cause.
 */
function expectedException({ via, cause }: DatumRecord): DatumRecord {
  const outermost = isVector(via) ? via[0] : undefined;
  if (!isRecord(outermost)) throw new Error("An exception should list its chain under :via");
  const message = outermost.message ?? cause ?? "";
  return { via: [{ type: outermost.type, message }], cause: message };
}

/**
 * Maelstrom's kafka generator keeps its own state in the final operations: the unpolled offsets, and how long
 * to poll. No checker reads these keys, so we drop them. Dropping any other key fails the test.
 */
const GENERATOR_STATE_KEYS: ReadonlySet<string> = new Set(["unseen", "poll-ms"]);

/** Prints the fields sorted, because their order differs between releases. False equals absent. */
function printFields(record: DatumRecord): string {
  const entries = Object.entries(record).filter(
    ([key, value]) => value !== undefined && value !== false && !GENERATOR_STATE_KEYS.has(key),
  );
  return entries
    .map(([key, value]) => `${key} ${printEdn(value ?? null)}`)
    .sort()
    .join(", ");
}
