import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { operation } from "../../test/arbitraries.ts";
import { printEdn } from "../edn/print.ts";
import { InvalidTextError } from "../text.ts";
import { HistorySyntaxError } from "./errors.ts";
import { operationDatum } from "./operation-datum.ts";
import { locateField, type ParsedHistory, parseHistory } from "./parse-history.ts";

function parse(text: string): ParsedHistory {
  return parseHistory(Buffer.from(text));
}

const LINES = [
  "{:process 0, :type :invoke, :f :write, :value 3}",
  "{:process 0, :type :ok, :f :write, :value 3}",
];

const JSON_VECTOR = JSON.stringify(
  ["invoke", "ok"].map((type) => ({ process: 0, type, f: "write", value: 3 })),
  null,
  1,
);

const WRITE = [
  { index: 0, time: 0, type: "invoke", process: 0, f: "write", value: 3 },
  { index: 1, time: 1, type: "ok", process: 0, f: "write", value: 3 },
];

describe("a history", () => {
  test.each([
    ["with one operation per line", LINES.join("\n")],
    ["in a vector", `[${LINES.join("\n ")}]`],
    ["in a list", `(${LINES.join("\n ")})\n`],
    ["on one line", LINES.join(" ")],
    ["with comments", `; two operations\n${LINES.join(" ; the first\n#_{:process 1} ")} ; the end`],
    ["with an operation over several lines", LINES.join("\n").replaceAll(", ", ",\n  ")],
    [
      "of records",
      LINES.map((line) => `#knossos.op.Op${line.replace("}", ", :time nil, :index -1}")}`).join("\n"),
    ],
    [
      "in JSON",
      '[{"process": 0, "type": "invoke", "f": "write", "value": 3},\n{"process":0,"type":"ok","f":"write","value":3}]',
    ],
    [
      "in JSON, with floats for integers",
      '[{"process": 0.0, "type": "invoke", "f": "write", "value": 3, "index": 0.0}, {"process": 0.0, "type": "ok", "f": "write", "value": 3}]',
    ],
    [
      "in JSON, with one object per line",
      '{"type":"invoke","process":0,"f":"write","value":3}\n{"type":"ok","process":0,"f":"write","value":3}\n',
    ],
    ["with a comment, and carriage returns as line ends", LINES.join(" ; comment\r")],
    ["with no-break spaces", LINES.join("\n").replaceAll(" ", "\u00a0")],
    ["with a byte order mark between concatenated files", LINES.join("\n\ufeff")],
    ["in JSON with comments", `// exported\n# today\n/* by a/b */ ${JSON_VECTOR.replace("{", "{ // first")}`],
    ["in a JSON wrapper", `{"name": "test", "history": ${JSON_VECTOR}, "nodes": [{"id": 1}]}`],
    ["in an EDN wrapper", `{:history [${LINES.join(" ")}]}`],
    ["as history.txt", "0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n"],
  ])("%s is read", (_, text) => {
    expect(parse(text)).toStrictEqual({ history: WRITE, timed: false, ignoredFields: [] });
  });

  test("in Jepsen's format round-trips, as lines and as a vector", async () => {
    await fc.assert(
      fc.property(fc.array(operation, { minLength: 2 }), (ops) => {
        const timed = ops.map((op, index) => ({ ...op, time: index }));
        const texts = timed.map((op) => printEdn(operationDatum(op)));
        expect(parse(texts.join("\n"))).toStrictEqual({ history: timed, timed: true, ignoredFields: [] });
        expect(parse(`[${texts.join(" ")}]`).history).toStrictEqual(timed);
      }),
    );
  });

  test("with Unix timestamps is shifted to start at 0", () => {
    const [first, second] = LINES.map((line, index) =>
      line.replace("}", `, :time 17${index}0000000000000000}`),
    );
    expect(parse(`${first}${second}`)).toMatchObject({
      timed: true,
      history: [{ time: 0 }, { time: 1e16 }],
    });
  });

  test("with the same time on all operations counts as untimed", () => {
    expect(parse(LINES.join("").replaceAll("}", ", :time 0}"))).toStrictEqual({
      history: WRITE,
      timed: false,
      ignoredFields: [],
    });
  });

  test("keeps Unicode spaces inside strings, and other characters inside keywords", () => {
    const { history } = parse(
      '{:process 0, :type :ok, :f :écho, :value ["a\u00a0b"\u00a01\u202f:é\u00a0nil]}',
    );
    expect(history).toMatchObject([{ f: "écho", value: ["a\u00a0b", 1, { name: "é" }, null] }]);
  });

  test("in a code page is refused, because its non-ASCII keys would all be equal", () => {
    const bytes = Buffer.from('{:process 0, :type :ok, :f :read, :value ["é"\u00a0"è"]}', "latin1");
    expect(() => parseHistory(bytes)).toThrow(InvalidTextError);
  });

  test("in JSON keeps numbers that a double cannot hold", () => {
    const text =
      '[{"type":"invoke","process":0,"f":"echo","value":[9007199254740993, null, {"a\\/b": true}]}]';
    expect(parse(text).history[0]?.value).toStrictEqual([9007199254740993n, null, new Map([["a/b", true]])]);
  });
});

describe("operations with omitted fields", () => {
  const processesOf = (text: string) => parse(text).history.map(({ process }) => process);

  test("are transactions if they have no :f", () => {
    const text = "{:type :invoke, :process 0, :value [[:r 1 nil]]}{:type :info, :process 0}";
    expect(parse(text).history).toMatchObject([{ f: "txn" }, { f: "txn" }]);
  });

  test("are paired by function and value if they have no :process", () => {
    const text = `
      {:type :invoke, :f :txn, :value [[:r 1 nil] [:append 2 1]]}
      {:type :invoke, :f :txn, :value [[:r 2 nil] [:append 1 2]]}
      {:type :info, :f :start, :process :nemesis}
      {:type :ok, :f :txn, :value [[:r 2 []] [:append 1 2]]}
      {:type :invoke, :f :txn, :value [[:r 1 nil]]}
      {:type :ok, :f :txn, :value [[:r 1 [2]] [:append 2 1]]}`;
    expect(processesOf(text)).toStrictEqual([0, 1, "nemesis", 1, 2, 0]);
  });

  test.each([
    [
      "may complete operation 0 or operation 1",
      "{:type :invoke, :f :read}{:type :invoke, :f :read}\n{:type :ok, :f :read, :value 1}",
    ],
    ["matches no invocation", "{:type :invoke, :f :write, :value 1}\n{:type :ok, :f :write, :value 2}"],
    [
      "given for every operation or for none",
      "{:type :invoke, :f :read}\n{:type :invoke, :f :read, :process 1}",
    ],
    [
      "given for every operation or for none",
      "{:type :invoke, :f :read, :process 1}\n{:type :invoke, :f :read}",
    ],
  ])("are refused if they cannot be paired: %s", (problem, text) => {
    expect(() => parse(text)).toThrow(problem);
    expect(() => parse(text)).toThrow(expect.objectContaining({ constructor: HistorySyntaxError, line: 2 }));
  });
});

describe("a malformed history", () => {
  test.each([
    [1, 1, "the text ends before the ] that should close this", "[{:type :invoke, :process 0, :f :read}"],
    [2, 1, "the text continues after the value", "[]\n{:type :ok}"],
    [
      2,
      17,
      "an operation's :type should be :invoke",
      '[{"process": 0, "type": "invoke", "f": "read"},\n {"process": 0, "type": "done", "f": "read"}]',
    ],
    [1, 15, "an operation's :f should be a keyword", "{:process 0,  :f 7, :type :ok}"],
    [1, 1, "an operation's :f should be a keyword", "{:process 0, :type :ok, :value 7}"],
    [
      1,
      2,
      "an operation's :time should be an integer, in nanoseconds, or left out",
      '{"time": 1.5, "process": 0, "type": "invoke", "f": "read"}',
    ],
    [1, 11, "None is not valid JSON", '{"value": None}'],
    [
      1,
      2,
      ":process should be an integer or :nemesis, but is ##NaN",
      '{"process":NaN,"type":"ok","f":"read"}',
    ],
    [1, 2, "a string in double quotes, but found: 'type': 'ok'}", "{'type': 'ok'}"],
    [1, 1, "an operation should be a map, but found: index,type,process", "index,type,process\n0,ok,1"],
    [1, 1, "an operation should be a map, but found: 2024-01-01 {:type :ok}", "2024-01-01 {:type :ok}"],
    [1, 22, "this operation has a second :type", "{:type :ok, :f :read :type :fail}"],
    [1, 35, "null is not EDN for a missing value", "{:process 0, :type :ok, :f :read, :value [1 null]}"],
    [1, 2, "invocations are required", "{:type :ok, :value [[:append 1 1]]}"],
    [1, 1, "this is binary or compressed data", "\u001f\u008b\u0008\0\0"],
    [1, 1, "the text ends before the */", "/*/ {:type :ok}"],
    [
      1,
      1,
      ":type should be :invoke, :ok, :fail or :info, but is missing",
      `{"a": ${JSON_VECTOR}, "b": ${JSON_VECTOR}}`,
    ],
    [1, 2, "a field's name should be a keyword", "{1 2}"],
  ])("is refused at line %i, column %i: %s", (line, column, problem, text) => {
    expect(() => parse(text)).toThrow(
      expect.objectContaining({
        constructor: HistorySyntaxError,
        line,
        column,
        message: expect.stringContaining(problem),
      }),
    );
  });
});

test.each([
  [1, 36, "{:process 0, :type :ok, :f :write, :value 3}"],
  [3, 2, "[{:process 0, :type :ok, :f :write,\n\n :value 3}]"],
  [1, 14, '{"type":"ok","value":1}'],
  [1, 31, "#a.Op{:error {:value 1}, :f 1 :value 3}"],
])("locateField finds the value at line %i, column %i", (line, column, text) => {
  expect(locateField(Buffer.from(text), 0, "value")).toStrictEqual({ line, column });
});

test.each([
  ["a vector as its function", "{:process :nemesis, :type :info, :f [:clock :bump]}", "[:clock :bump]"],
  ["NaN in its value", '{:process :nemesis, :type :info, :f :offsets, :value {"n1" ##NaN}}', "offsets"],
  ["a regex and a var", `{:process :nemesis, :type :info, :f :kill, :value [#"a\\d" #'db/stop]}`, "kill"],
])("a nemesis operation may have %s", (_, line, f) => {
  expect(parse([line, ...LINES].join("\n")).history).toMatchObject([{ f }, { f: "write" }, { f: "write" }]);
});

describe("a :key field", () => {
  const values = (...lines: string[]) => parse(lines.join("\n")).history.map(({ value }) => printEdn(value));

  test("names the register, and a completion may omit it", () => {
    expect(
      values(
        '{:process 0, :type :invoke, :f :write, :key "a", :value 1}',
        "{:process 1, :type :invoke, :f :cas, :key 1, :value [1 2]}",
        "{:process 0, :type :ok, :f :write, :value 1}",
      ),
    ).toStrictEqual(['["a" 1]', "[1 [1 2]]", '["a" 1]']);
  });

  test("names the key of a get, put or append, as in Porcupine's histories", () => {
    expect(
      values(
        '{:process 0, :type :invoke, :f :append, :key "0", :value "x"}',
        '{:process 1, :type :invoke, :f :get, :key "4", :value nil}',
      ),
    ).toStrictEqual(['["0" "x"]', '["4" nil]']);
  });

  test("pairs concurrent reads that have no :process", () => {
    const text = `{:type :invoke, :f :read, :key 1} {:type :invoke, :f :read, :key 2}
      {:type :ok, :f :read, :key 2, :value 5}`;
    expect(parse(text).history.map(({ process }) => process)).toStrictEqual([0, 1, 1]);
  });

  test.each([
    ["repeats the key in the value", ":f :write, :key 1, :value [1 3]", "[1 3]"],
    ["is on a transaction", ":f :txn, :key 1, :value [[:r 1 nil]]", "[[:r 1 nil]]"],
    ["is the same on all operations of a set", ":f :add, :key 1, :value 3", "3"],
  ])("changes nothing if it %s", (_, fields, value) => {
    expect(values(`{:process 0, :type :invoke, ${fields}}`)).toStrictEqual([value]);
  });

  test.each([
    ["this operation has no :key", ":f :read"],
    ["sets and counters by key are not supported", ":f :add, :key 2, :value 1"],
  ])("is refused with its line: %s", (problem, fields) => {
    const lines = ["{:process 0, :type :invoke, :f :read, :key 1}", `{:process 1, :type :invoke, ${fields}}`];
    expect(() => values(...lines)).toThrow(
      expect.objectContaining({ line: 2, message: expect.stringContaining(problem) }),
    );
  });
});

test("the unknown fields of client operations are listed", () => {
  const text = `{:process 0, :type :ok, :f :read, :register "a", :node "n1", :result 3, :unset nil}
    {:process :nemesis, :type :info, :f :bump, :clock-offsets {}}`;
  expect(parse(text).ignoredFields).toStrictEqual(["register", "result"]);
});

describe("timestamps that go backwards", () => {
  const line = (process: number, type: string, time: number) =>
    `{:process ${process}, :type :${type}, :f :read, :time ${time}}\n`;

  test("are refused if overlapping calls are listed one after the other", () => {
    const text = line(0, "invoke", 1) + line(0, "ok", 5) + line(1, "invoke", 2) + line(1, "ok", 6);
    expect(() => parse(text)).toThrow(
      expect.objectContaining({ line: 3, advice: expect.stringContaining("sort the lines by :time") }),
    );
  });

  test("are accepted as jitter if the lines show concurrency", () => {
    const text = line(0, "invoke", 1) + line(0, "ok", 5) + line(1, "invoke", 4) + line(0, "invoke", 6);
    expect(parse(text).history).toHaveLength(4);
  });
});
