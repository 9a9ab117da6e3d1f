import { type Files, printEdn } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkRun } from "./check-run.ts";
import { type CheckSettings, NO_OVERRIDES } from "./check-settings.ts";
import type { CheckedRun } from "./checked-run.ts";

/** Checks a history file with these lines. */
function check(lines: readonly string[], overrides: Partial<CheckSettings> = {}): CheckedRun {
  const files: Files = {
    read: () => new TextEncoder().encode(lines.join("\n")),
    isFile: (path) => path === "history.edn",
    list: () => null,
  };
  return checkRun("history.edn", { ...NO_OVERRIDES, ...overrides }, files);
}

/** Returns the two lines of a successful call. */
function call(f: string, invoked: string, completed = invoked, extraFields = ""): string {
  const line = (type: string, value: string) =>
    `{:process 0, :type :${type}, :f :${f}, :value ${value} ${extraFields}}`;
  return `${line("invoke", invoked)}\n${line("ok", completed)}`;
}

function headlineIds({ findings }: CheckedRun): readonly string[] {
  return findings.map(({ story }) => story.phrases.headline.id);
}

test("the results of a history without times include its findings", () => {
  const checked = check([call("write", "1"), call("read", "nil", "2")]);
  expect(checked.results).toMatchObject({ "valid?": false, findings: expect.any(Array) });
});

describe("a history whose registers seem to start at 0", () => {
  const register = [call("read", "nil", "0"), call("cas", "[0 3]"), call("read", "nil", "3")];

  test.each([
    ["one register", register],
    [
      "registers by key",
      [call("write", "[1 5]"), call("cas", "[2 [0 3]]"), call("read", "[3 nil]", "[3 0]")],
    ],
    ["transactions", [call("txn", "[[:r 1 nil] [:w 1 5]]", "[[:r 1 0] [:w 1 5]]")]],
  ])("is unknown, with that as the only error: %s", (_, lines) => {
    const checked = check(lines);
    expect(checked.valid).toBe("unknown");
    expect(headlineIds(checked)).toContain("depends-on-start");
    expect(checked.findings.filter(({ severity }) => severity === "error")).toEqual([]);
  });

  test("is valid after the advised write", () => {
    expect(check([call("write", "0"), ...register]).valid).toBe(true);
  });

  test("is invalid if that start does not explain it either", () => {
    const checked = check([...register, call("read", "nil", "0")]);
    expect(checked.valid).toBe(false);
    expect(headlineIds(checked)).toContain("invalid-from-either-start");
  });

  test("is invalid with --maelstrom-compat", () => {
    expect(check(register, { maelstromCompat: true }).valid).toBe(false);
  });
});

test.each([
  ["another value than 0", [call("read", "nil", "3"), call("write", "1")]],
  [
    "0, and nil from another register",
    [call("read", "[1 nil]", "[1 0]"), call("read", "[2 nil]"), call("write", "[2 1]")],
  ],
  ["another value than 0 in a transaction", [call("txn", "[[:r 1 nil] [:w 1 5]]", "[[:r 1 3] [:w 1 5]]")]],
])("a history that begins by reading %s is invalid, and the report names the remedy", (_, lines) => {
  const checked = check(lines);
  expect(checked.valid).toBe(false);
  const hint = checked.findings.find(({ kind }) => kind === "initial-value");
  expect(hint?.story.phrases.because).toMatchObject([{ id: "advice-write-initial-value" }]);
});

test.each([
  ["0 after reading nil", [call("read", "nil"), call("read", "nil", "0"), call("write", "1")]],
  ["0 after a write", [call("write", "1"), call("read", "nil", "0")]],
])("a history that reads %s, which no client wrote, is plainly invalid", (_, lines) => {
  const checked = check(lines);
  expect(checked.valid).toBe(false);
  expect(checked.findings.map(({ kind }) => kind)).not.toContain("initial-value");
});

test("registers that are named by :key are checked separately", () => {
  const writes = [call("write", "1", "1", ':key "a"'), call("write", "2", "2", ':key "b"')];
  expect(check([...writes, call("read", "nil", "1", ':key "a"')]).valid).toBe(true);
  expect(check([...writes, call("read", "nil", "1", ':key "b"')]).valid).toBe(false);
});

test("an unknown field gets a warning, and leaves the history valid", () => {
  const checked = check([call("write", "1", "1", ':register "a"')]);
  expect(headlineIds(checked)).toEqual(["fields-ignored"]);
  expect(checked.valid).toBe(true);
});

test("an exception on an :info in a history file gets no warning", () => {
  const checked = check([
    "{:process 1, :type :invoke, :f :add, :value 1}",
    '{:process 1, :type :info, :f :add, :value 1, :exception {:via [{:type java.io.IOException, :message "x"}]}}',
    call("add", "2"),
    call("read", "nil", "#{2}"),
  ]);
  expect(checked).toMatchObject({ valid: true, config: { workload: "g-set" }, findings: [] });
});

test("a problem with an operation is reported with its line and advice", () => {
  expect(() => check(["; a comment", call("write", "[0 [nil 3]]", "[0 [1 3]]")])).toThrow(
    /history\.edn, line 3, column 36: this write was invoked .* pass its file with -w$/,
  );
});

describe("a history of logs", () => {
  test("is read from JSON, with integers for keys and with rebalances", () => {
    const lines = [
      { type: "invoke", f: "send", value: [1, 2, 3].map((message) => ["send", 7, message]) },
      { type: "ok", f: "send", value: [1, 2, 3].map((message) => ["send", 7, [message, message]]) },
      { type: "invoke", f: "poll", value: [["poll"], ["poll"]] },
      {
        type: "ok",
        f: "poll",
        value: [2, 1, 3].map((message) => ["poll", { 7: [[message, message]] }]),
        "rebalance-log": [{ keys: [7] }],
      },
    ].map((op) => JSON.stringify({ process: 0, ...op }));
    expect(check(lines)).toMatchObject({ valid: true, findings: [] });
  });

  test("has no times in its anomalies if it has none itself", () => {
    const sends = call("send", "[[:send :a 1] [:send :a 2]]", "[[:send :a [0 1]] [:send :a [1 2]]]");
    const { results } = check([sends, call("poll", "[[:poll]]", "[[:poll {:a [[1 2]]}]]")]);
    const workload = printEdn(results.workload ?? null);
    expect(workload).toContain(":bad-error-types (:lost-write :unseen)");
    expect(workload).not.toContain(":time");
  });
});

test("a history in which no operation succeeded is unknown", () => {
  const timeout = call("write", "1").replace(":ok", ":info");
  expect(check([timeout]).valid).toBe("unknown");
  expect(check([call("read", "nil"), timeout]).valid).toBe(true);
});

test.each(['["a" 1 2]', '["a" 2]'])("a cas of %s is an input error that names the right form", (value) => {
  expect(() => check([call("write", '["a" 1]'), call("cas", value)])).toThrow("[key [from to]]");
});

describe("a run's folder", () => {
  function checkFolder(contents: Readonly<Record<string, string>>): CheckedRun {
    const texts = new Map(Object.entries(contents).map(([name, text]) => [`run/${name}`, text]));
    const files: Files = {
      read: (path) => new TextEncoder().encode(texts.get(path)),
      isFile: (path) => texts.has(path),
      list(folder) {
        const paths = [...texts.keys()].filter((path) => path.startsWith(`${folder}/`));
        return paths.length === 0
          ? null
          : paths.map((path) => path.slice(folder.length + 1).replace(/\/.*/, ""));
      },
    };
    return checkRun("run", NO_OVERRIDES, files);
  }

  test("from Jepsen is unknown if its registers seem to start at 0", () => {
    const history = [call("read", "nil", "0"), call("write", "1")].join("\n");
    expect(checkFolder({ "history.edn": history, "results.edn": "{:valid? true}" }).valid).toBe("unknown");
  });

  test.each([
    ["unknown", "1", "unknown"],
    ["invalid if its history is", "2", false],
  ])("for which Maelstrom stored no results is %s", (_, read, valid) => {
    const history = [call("write", "1"), call("read", "nil", read)].join("\n");
    expect(checkFolder({ "history.edn": history, "node-logs/n0.log": "exiting" }).valid).toBe(valid);
  });
});
