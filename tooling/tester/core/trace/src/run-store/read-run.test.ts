import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { readEdn } from "../edn/read.ts";
import { disk, findRuns, readStoredRun } from "../store.ts";
import { operationError } from "./read-run.ts";

const SAMPLE = join(import.meta.dirname, "../../test/corpus/echo/015");

let root = "";
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "glomers-stored-"));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Creates a folder with these files below the temporary root. */
function createFolder(name: string, files: { readonly [file: string]: string }): string {
  const directory = join(root, name);
  mkdirSync(directory, { recursive: true });
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(join(directory, file, ".."), { recursive: true });
    writeFileSync(join(directory, file), content);
  }
  return directory;
}

describe("a stored run", () => {
  test("from Maelstrom is read with its journal and results", () => {
    const run = readStoredRun(SAMPLE);
    expect(run).toMatchObject({ timed: true, trace: null, arguments: null });
    expect([run.history.length, run.journal?.length, run.results?.["valid?"]]).toStrictEqual([32, 68, false]);
  });

  test("has the same history after it is copied to another folder", () => {
    cpSync(SAMPLE, join(root, "copy"), { recursive: true });
    expect(readStoredRun(join(root, "copy")).history).toStrictEqual(readStoredRun(SAMPLE).history);
  });

  test("with only a history.txt is untimed", () => {
    const run = readStoredRun(createFolder("run", { "history.txt": "0\t:invoke\t:echo\t1\n" }));
    expect(run).toMatchObject({ timed: false, results: null, journal: null, trace: null });
    expect(run.history).toHaveLength(1);
  });

  describe("whose history.edn lacks the results of its final polls", () => {
    const edn = `
      {:time 10, :type :invoke, :process 0, :f :poll, :value [[:poll]]}
      {:time 20, :type :ok, :process 0, :f :poll, :value [[:poll]]}`;
    const text = '0\t:invoke\t:poll\t[[:poll]]\n0\t:ok\t:poll\t[[:poll {"3" [[0 8]]}]]\n';
    const readPoll = (historyText: string) =>
      readStoredRun(createFolder("run", { "history.edn": edn, "history.txt": historyText })).history[1];

    test("takes them from history.txt, and keeps its times", () => {
      expect(readPoll(text)).toMatchObject({ time: 20, value: readEdn('[[:poll {"3" [[0 8]]}]]') });
    });

    test.each([
      ["of another run", text.replaceAll("0\t", "1\t")],
      ["cut off", text.slice(0, -6)],
    ])("ignores a history.txt that is %s", (_, other) => {
      expect(readPoll(other)?.value).toStrictEqual(readEdn("[[:poll]]"));
    });
  });

  test("is untimed if any operation lacks a time", () => {
    const lines = [
      "{:type :invoke, :process 0, :f :txn, :value []}",
      "{:type :ok, :process 0, :f :txn, :time 9}",
    ];
    const run = readStoredRun(createFolder("run", { "history.edn": lines.join("\n") }));
    expect(run).toMatchObject({
      timed: false,
      history: [
        { index: 0, time: 0 },
        { index: 1, time: 1 },
      ],
    });
  });

  test.each<[description: string, encode: (text: string) => Buffer]>([
    ["a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
    ["UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
    ["big-endian UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
    ["CRLF and blank lines", (text) => Buffer.from(` \r\n${text.replaceAll("\n", "\r\n")}\t\r\n`)],
  ])("that was saved with %s is read correctly", (_, encode) => {
    const text =
      '{:type :invoke, :process 0, :f :echo, :value "é", :time 1}\n{:type :ok, :process 0, :f :echo, :time 2}\n';
    const directory = createFolder("run", { "history.edn": "" });
    writeFileSync(join(directory, "history.edn"), encode(text));
    expect(readStoredRun(directory).history).toMatchObject([{ value: "é", time: 1 }, { time: 2 }]);
  });

  test.each(["latin1", "utf16le"] as const)("that was saved as %s is refused with the cause", (encoding) => {
    const directory = createFolder("run", { "history.edn": "" });
    writeFileSync(join(directory, "history.edn"), '{:type :ok, :process 0, :f :read, :value "é"}', encoding);
    expect(() => readStoredRun(directory)).toThrow(
      /history\.edn cannot be read: it is neither UTF-8, nor UTF-16 with a byte order mark; save it as UTF-8/,
    );
  });

  test("ignores the hidden files of macOS and Emacs among its logs and its journal", () => {
    const directory = createFolder("run", {
      "history.edn": "",
      "node-logs/._n0.log": "x",
      "node-logs/.#n0.log": "x",
      "net-journal/._0.fressian": "x",
    });
    const { nodeLogs, journal } = readStoredRun(directory);
    expect(nodeLogs.size).toBe(0);
    expect(journal).toBeNull();
  });

  test("has the lines of each node's stderr", () => {
    const directory = createFolder("run", { "history.edn": "", "node-logs/n0.log": "one\n\ntwo\n" });
    expect(readStoredRun(directory).nodeLogs).toStrictEqual(new Map([["n0", ["one", "", "two"]]]));
  });

  test.each<[string, string, string, readonly string[] | null]>([
    [
      "jepsen.log",
      "jepsen.log",
      'INFO [main] jepsen.core - Command line:\nlein run test -w echo --bin "/a \\"b\\"/node" --node-count 1\n',
      ["-w", "echo", "--bin", '/a "b"/node', "--node-count", "1"],
    ],
    ["a list in meta.json", "meta.json", '{"arguments":["test","-w","kafka"]}', ["-w", "kafka"]],
    ["a meta.json without a list", "meta.json", '{"arguments":"test -w kafka"}', null],
    ["a malformed meta.json", "meta.json", "{", null],
    ["a log without a command line", "jepsen.log", "INFO lein run\n", null],
  ])("has the expected arguments with %s", (_, file, content, expected) => {
    expect(
      readStoredRun(createFolder("run", { "history.edn": "", [file]: content })).arguments,
    ).toStrictEqual(expected);
  });
});

describe("findRuns", () => {
  test("returns the sorted runs below a folder without links, or the folder itself", () => {
    const second = createFolder("echo/2", { "history.txt": "" });
    const first = createFolder("echo/1", { "history.edn": "", "independent/0/history.edn": "" });
    createFolder("notes", { "readme.txt": "" });
    symlinkSync(first, join(root, "latest"));
    expect(findRuns(root)).toStrictEqual([first, second]);
    expect(findRuns(join(root, "latest"))).toStrictEqual([join(root, "latest")]);
  });

  test("throws if the folder does not exist", () => {
    expect(() => findRuns(join(root, "nosuch"))).toThrow(
      /nosuch cannot be read: .*; name the folder of a run/,
    );
  });
});

describe("a malformed history", () => {
  const good = "{:index 0, :time 1, :type :invoke, :process 0, :f :echo, :value 1}";

  test.each([
    ["line 2, column 1: the text ends", "{:index 1 "],
    ["line 2, column 12: an operation's :time should be an integer", "{:index 1, :time ##NaN}"],
    ["line 2, column 2: an operation's :index should be an integer", "{:index 1.5, :time 1}"],
    ["line 2, column 9: 1e400 is too large a number", "{:index 1e400, :time 1}"],
    ["line 2, column 9: 1/0 is not a valid number", "{:value 1/0, :time 1}"],
    ["line 2, column 1: an operation should be a map", "[1 2]"],
    [
      "line 2, column 58: an operation's :value should not contain NaN or an infinity",
      good.replace(":value 1", ':value [[:poll {"1" [[0 ##NaN]]}]]'),
    ],
    ["line 2, column 22: an operation's :type should be :invoke", "{:index 1, :time 1,  :type :okay}"],
  ])("is rejected: %s", (message, line) => {
    const directory = createFolder("run", { "history.edn": `${good}\n${line}\n` });
    expect(() => readStoredRun(directory)).toThrow(`${join(directory, "history.edn")}, ${message}`);
  });

  test("in history.txt is rejected with its line and column", () => {
    const directory = createFolder("run", { "history.txt": "0\t:invoke\t:echo\t[1\n" });
    expect(() => readStoredRun(directory)).toThrow(
      `${join(directory, "history.txt")}, line 1, column 17: the text ends before the ]`,
    );
  });

  test("is located by operationError after it was parsed", () => {
    const directory = createFolder("run", { "history.edn": `\n${good}\n` });
    expect(operationError(directory, 0, "value", "why", disk).message).toBe(
      `${join(directory, "history.edn")}, line 2, column 58: why; correct that line`,
    );
  });
});
