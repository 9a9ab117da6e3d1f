import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { operation as arbitraryOperation } from "../../test/arbitraries.ts";
import { keyword } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import { HistorySyntaxError } from "./errors.ts";
import { isHistoryText, parseHistoryText, printHistoryTextLine } from "./history-text.ts";

function lines(...content: readonly string[]): Uint8Array {
  return Buffer.from(content.map((line) => `${line}\n`).join(""));
}

describe("history.txt", () => {
  test("is read with positions as indices and times", () => {
    const text = lines(
      ":nemesis\t:info\t:start-partition\t:majority",
      "0\t:invoke\t:read\tnil",
      '0\t:fail\t:read\tnil\t[:temporarily-unavailable "try later"]',
      '1\t:ok\t:echo\t{:echo "a\\tb"}',
      "2\t:info\t:add\t3\t:net-timeout",
    );
    expect(parseHistoryText(text)).toStrictEqual([
      {
        index: 0,
        time: 0,
        type: "info",
        process: "nemesis",
        f: "start-partition",
        value: keyword("majority"),
      },
      { index: 1, time: 1, type: "invoke", process: 0, f: "read", value: null },
      {
        index: 2,
        time: 2,
        type: "fail",
        process: 0,
        f: "read",
        value: null,
        error: [keyword("temporarily-unavailable"), "try later"],
      },
      { index: 3, time: 3, type: "ok", process: 1, f: "echo", value: { echo: "a\tb" } },
      { index: 4, time: 4, type: "info", process: 2, f: "add", value: 3, error: keyword("net-timeout") },
    ]);
  });

  test("may have an unquoted error text that spans several lines", () => {
    const text = lines(
      "0\t:info\t:echo\t1\tindeterminate: Malformed RPC response.",
      "",
      "And expected a response of the form",
      "1\t:invoke\t:echo\t2",
    );
    expect(parseHistoryText(text).map(({ process, error }) => [process, error])).toStrictEqual([
      [0, "indeterminate: Malformed RPC response."],
      [1, undefined],
    ]);
  });

  test("round-trips everything but times and the final flag", async () => {
    const plain = arbitraryOperation
      .map(({ type, process, f, value }) => ({ type, process, f, value }))
      .filter(({ value }) => !/##/.test(printEdn(value)));
    await fc.assert(
      fc.property(fc.array(plain, { maxLength: 5 }), (operations) => {
        const written = operations.map((operation, index) => ({ ...operation, index, time: index }));
        const read = parseHistoryText(lines(...written.map(printHistoryTextLine)));
        expect(read.map(({ final: _, ...operation }) => operation)).toStrictEqual(written);
      }),
    );
  });
});

describe("a malformed line of history.txt", () => {
  test.each([
    [2, 1, "a line should start with a process and a type", "what is this"],
    [2, 9, "the text ends where a value should be", "0\t:info\t"],
    [2, 9, "an operation's :f should be a keyword, such as :read, but is echo", "0\t:info\techo\t1"],
    [2, 14, "an operation's :value should not contain NaN or an infinity", "0\t:info\t:add\t##Inf"],
    [2, 15, "the text continues after the value", "0\t:ok\t:read\t1 2"],
    [2, 18, "the text ends before the ] that should close this", "0\t:info\t:echo\t[1 [2"],
  ])("is rejected at line %i, column %i: %s", (line, column, problem, content) => {
    const text = lines("0\t:invoke\t:echo\t1", content);
    expect(() => parseHistoryText(text)).toThrow(
      expect.objectContaining({ constructor: HistorySyntaxError, line, column, message: problem }),
    );
  });
});

describe("Jepsen's log", () => {
  const operations = ["0\t:invoke\t:cas\t[1 2]", "0\t:info\t:cas\t[1 2]\t:timeout"];
  const expected = parseHistoryText(lines(...operations));

  test.each([
    "INFO  jepsen.util - ",
    "INFO [2024-01-01 10:00:00,001] jepsen worker 0 - jepsen.util ",
    "2024-01-01 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
  ])("is read with the prefix %j, and its other lines are skipped", (prefix) => {
    const [invocation = "", completion = ""] = operations.map((operation) => prefix + operation);
    const log = lines(
      "INFO jepsen.core - Running test:",
      invocation,
      "WARN retrying",
      completion,
      "{:valid? true}",
    );
    expect(isHistoryText(log)).toBe(true);
    expect(parseHistoryText(log)).toStrictEqual(expected);
  });

  test("is read with spaces in place of tabs, and with CRLF", () => {
    const log = operations.map((operation) => `INFO jepsen.util - ${operation.replaceAll("\t", "   ")}\r`);
    expect(parseHistoryText(lines(...log))).toStrictEqual(expected);
  });

  test.each([
    ["a second test starts here", "INFO jepsen.core - Running test:"],
    [":process should be an integer or :nemesis", "INFO jepsen.util - client-1\t:ok\t:read\t1"],
    ["the text ends before the ]", "INFO jepsen.util - 0\t:ok\t:cas\t[1"],
  ])("is rejected rather than read in part: %s", (problem, line) => {
    expect(() => parseHistoryText(lines(`INFO jepsen.util - ${operations[0]}`, line))).toThrow(
      expect.objectContaining({ line: 2, message: expect.stringContaining(problem) }),
    );
  });

  test.each(["; INFO jepsen.util - 0 :ok :read 1", '{:error "INFO jepsen.util - 0 :ok :read 1"}'])(
    "is not detected in the EDN %s",
    (line) => {
      expect(isHistoryText(lines(line))).toBe(false);
    },
  );
});
