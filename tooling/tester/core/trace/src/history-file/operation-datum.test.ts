import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { operation } from "../../test/arbitraries.ts";
import { isRecord, keyword } from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import { readEdn } from "../edn/read.ts";
import type { Operation } from "../operation.ts";
import { printHistoryTextLine } from "./history-text.ts";
import { operationDatum, parseOperation } from "./operation-datum.ts";

const TIMEOUT: Operation = {
  index: 13,
  time: 2901853567,
  type: "info",
  process: 0,
  f: "read",
  value: null,
  error: keyword("net-timeout"),
};

function parse(text: string): Operation {
  const fields = readEdn(text);
  if (!isRecord(fields)) throw new Error("Expected a map with keyword keys");
  return parseOperation(fields, 0);
}

describe("an operation in history.edn", () => {
  test("is a map with Jepsen's keys in Jepsen's order", () => {
    expect(printEdn(operationDatum({ ...TIMEOUT, final: true }))).toBe(
      "{:index 13, :time 2901853567, :type :info, :process 0, :f :read, :value nil, :final? true, :error :net-timeout}",
    );
  });

  test("has the message of an exception under both :via and :cause", () => {
    const exception = { class: "clojure.lang.ExceptionInfo", message: "Malformed RPC response." };
    expect(printEdn(operationDatum({ ...TIMEOUT, exception }))).toContain(
      ':exception {:via [{:type clojure.lang.ExceptionInfo, :message "Malformed RPC response."}], :cause "Malformed RPC response."}',
    );
  });

  test("round-trips", async () => {
    await fc.assert(
      fc.property(operation, (op) => {
        expect(parse(printEdn(operationDatum(op)))).toStrictEqual(op);
      }),
    );
  });

  test("gets its position as its index if it has none", () => {
    const fields = { ...operationDatum(TIMEOUT), index: undefined };
    expect(parseOperation(fields, 4)).toStrictEqual({ ...TIMEOUT, index: 4 });
  });

  test.each([
    ["{:time 1.5N}", "1.5N is not a valid number"],
    ['{:time "soon", :type :ok, :process 0, :f :read}', "an operation's :time should be an integer"],
    ["{:time 1, :type :okay, :process 0, :f :read}", ":type should be :invoke, :ok, :fail or :info"],
    ["{:time 1, :type :ok, :process :other, :f :read}", ":process should be an integer or :nemesis"],
    ["{:time 1, :type :ok, :process 0, :f 7}", "an operation's :f should be a keyword"],
  ])("is rejected if it is %s", (text, message) => {
    expect(() => parse(text)).toThrow(message);
  });
});

describe("an operation in history.txt", () => {
  test("has process, type, function, value and error in columns", () => {
    const error = [keyword("crash"), "two\tcolumns"];
    expect(printHistoryTextLine({ ...TIMEOUT, error })).toBe(
      '0\t:info\t:read\tnil\t[:crash "two\\tcolumns"]',
    );
  });

  test("names the nemesis by its keyword", () => {
    const isolated = [keyword("isolated"), new Map([["n0", new Set(["n1"])]])];
    expect(
      printHistoryTextLine({
        index: 0,
        time: 0,
        type: "info",
        process: "nemesis",
        f: "start-partition",
        value: isolated,
      }),
    ).toBe(':nemesis\t:info\t:start-partition\t[:isolated {"n0" #{"n1"}}]');
  });
});
