import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { CHECKER_CORPUS } from "@gossip-glomers/checkers/testing";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { ANY_TEXT, regex, toPattern } from "../../test/utils/wording.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { createRecordedOutput } from "../terminal/recorded-output.fixture.ts";
import { type CheckOptions, checkCommand } from "./check-runs.ts";

const MODELS = { consistencyModels: ["read-uncommitted"], availability: "total" } as const;

let store = "";
beforeEach(() => {
  store = mkdtempSync(join(tmpdir(), "glomers-check-"));
});
afterEach(() => rmSync(store, { recursive: true }));

/** Runs `check`. Paths are relative to `directory`, which defaults to the sample of Maelstrom's runs. */
async function check(
  paths: readonly string[],
  settings: Partial<CheckOptions["settings"]> = {},
  json = false,
  directory = MAELSTROM_RUNS,
) {
  const output = createRecordedOutput();
  const code = await checkCommand(
    { paths, settings: { ...NO_OVERRIDES, ...settings }, page: false, json },
    { output, directory },
  );
  return { code, out: output.printed.join("\n"), err: output.errors.join("\n") };
}

function edit(file: string, change: (text: string) => string): void {
  const path = join(store, file);
  writeFileSync(path, change(readFileSync(path, "utf8")));
}

describe("checking one run", () => {
  test.each([
    ["add", { workload: "g-set", consistencyModels: ["read-committed"] }, "--consistency-models"],
    ["enqueue", { workload: "queue", maelstromCompat: true }, "--maelstrom-compat"],
  ])("of %s notes an option without effect, and judges without it", async (f, settings, flag) => {
    const lines = ["invoke", "ok"].map((type) => `{:process 0, :type :${type}, :f :${f}, :value 1}`);
    const read = ["{:process 0, :type :invoke, :f :read}", "{:process 0, :type :ok, :f :read, :value [1]}"];
    writeFileSync(join(store, "one.edn"), [...lines, ...(f === "add" ? read : [])].join("\n"));
    const { code, err } = await check(["one.edn"], settings, false, store);
    expect(err).toContain(`note: one.edn: ${flag} does not apply: `);
    expect(code).toBe(exitCode.valid);
  });

  test("reports agreement with Maelstrom's verdict", async () => {
    const { code, out } = await check(["echo/015"]);
    expect(code).toBe(exitCode.invalid);
    const headline = phrase("echo-refused", { node: "n0", text: { edn: '"Please echo 101"' } });
    expect(out).toMatch(regex`^INVALID {2}${headline}\n`);
    expect(out).toMatch(
      /\n\nStored {6}The run was saved as INVALID\. Checking it again gives the same verdict$/,
    );
  });

  test("lists the fields in which the stored results differ", async () => {
    cpSync(join(MAELSTROM_RUNS, "echo/015"), join(store, "run"), { recursive: true });
    edit("run/results.edn", (text) => text.replace(":ok-count 8", ":ok-count 9"));
    expect((await check(["run"], {}, false, store)).out).toMatch(
      /\nStored {6}INVALID: differs in 1 field\n {12}stats\.ok-count: ours 8, stored 9$/,
    );
  });

  const start =
    "2026-01-01 00:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n";

  test.each(["echo/012", "lin-kv/016"])(
    "warns of a muted node in the log of %s, with or without a journal",
    async (run) => {
      cpSync(join(MAELSTROM_RUNS, run), join(store, "run"), { recursive: true });
      writeFileSync(
        join(store, "run/jepsen.log"),
        `${start}2026-01-01 00:00:01,250{GMT}\tWARN\t[n0 stdout] maelstrom.process: Error!\nclojure.lang.ExceptionInfo: Node n0 printed a line to STDOUT which was not well-formed JSON:\nhello\nDid you mean to encode this line as JSON?\n`,
      );
      const workload = run === "echo/012" ? "echo" : "lin-kv";
      const { code, out } = await check(["run"], { workload }, false, store);
      expect(code).toBe((await check([run], { workload })).code);
      expect(out).toMatch(regex`(warning|WARNING) {2}${phrase("stdout-has-text", { node: "n0" })}`);
      expect(out).toContain("the same verdict");
    },
  );

  test("exits with 255 if Maelstrom crashed, and shows why", async () => {
    cpSync(join(MAELSTROM_RUNS, "defects/echo--exits-3"), join(store, "run"), { recursive: true });
    writeFileSync(
      join(store, "run/jepsen.log"),
      `${start}2026-01-01 00:00:09,000{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!\nclojure.lang.ExceptionInfo: Node n1 crashed with exit status 3. Before crashing, it wrote to STDOUT:\n\n{}\n\nAnd to STDERR:\n\nbye\n\nFull STDERR logs are available in x\n`,
    );
    const { code, out } = await check(["run"], {}, false, store);
    expect(code).toBe(exitCode.crashed);
    expect(out).toMatch(
      regex`^UNKNOWN {2}${phrase("maelstrom-crashed-on-exit", { node: "n1", status: "3" })}`,
    );
    expect(out).toContain("stderr: bye");
    expect(out).toMatch(/Stored {6}no verdict: there is no results.edn, because the test crashed/);
  });

  describe("that glomers did not finish", () => {
    const header = {
      kind: "run",
      version: 1,
      workload: "echo",
      nodes: ["n0"],
      clock: "wall",
      seed: 1,
      options: {},
    };
    const op = { index: 0, time: 10, process: 0, f: "echo", value: "hi" };
    const events = [
      { kind: "op", at: 10, op: { ...op, type: "invoke" }, client: "c1", node: "n0", request: 0 },
      {
        kind: "op",
        at: 20,
        op: { ...op, index: 1, time: 20, type: "ok", value: { type: "echo_ok", echo: "hi", in_reply_to: 1 } },
        client: "c1",
        node: "n0",
        request: 0,
        reply: 1,
      },
    ];

    /** @param results - null if it was killed before there were any */
    function storeRun(results: string | null, furtherEvents: readonly object[] = []): void {
      mkdirSync(join(store, "echo/run"), { recursive: true });
      const lines = [header, ...events, ...furtherEvents].map((line) => `${JSON.stringify(line)}\n`);
      writeFileSync(join(store, "echo/run/trace.jsonl"), lines.join(""));
      if (results !== null) writeFileSync(join(store, "echo/run/results.edn"), results);
    }

    test("is unknown if it was interrupted", async () => {
      storeRun(
        '{:stats {:valid? true, :count 1, :ok-count 1, :fail-count 0, :info-count 0, :by-f {:echo {:valid? true, :count 1, :ok-count 1, :fail-count 0, :info-count 0}}}, :interrupted "interrupted by SIGINT (Ctrl-C)", :valid? :unknown}',
      );
      const { code, out } = await check(["echo/run"], {}, false, store);
      expect(code).toBe(exitCode.unknown);
      expect(out).toMatch(/^UNKNOWN {2}The run was interrupted by SIGINT/);
      expect(out).toMatch(/\nStored {6}UNKNOWN: no verdict to compare with, because the run did not finish$/);
      expect(JSON.parse((await check(["echo/run"], {}, true, store)).out)).toMatchObject({
        valid: "unknown",
        agrees: null,
      });
      expect((await check(["echo", "echo"], {}, false, store)).out).toMatch(
        / UNKNOWN +UNKNOWN +– +The run was interrupted .*\n[\s\S]*\n2 runs have no verdict to compare\.$/,
      );
    });

    test.each([
      ["SIGINT", exitCode.unknown],
      ["SIGSEGV", exitCode.crashed],
    ])("and in which %s ended a node exits with %i after Ctrl-C", async (signal, expectedCode) => {
      const fault = { fault: "exited", code: null, signal, stderr: [], stdout: [] };
      storeRun('{:interrupted "interrupted by SIGINT (Ctrl-C)", :valid? :unknown}', [
        { kind: "fault", at: 30, node: "n0", fault },
      ]);
      const { code, out } = await check(["echo/run"], {}, false, store);
      expect(code).toBe(expectedCode);
      expect(out.includes("n0 was terminated")).toBe(expectedCode === exitCode.crashed);
    });

    test("exits with 255 and the stored cause if the test crashed", async () => {
      storeRun(
        '{:error "n0 did not reply to init within 10 s\\nIt wrote nothing to stderr.", :valid? :unknown}',
      );
      const { code, out } = await check(["echo/run"], {}, false, store);
      expect(code).toBe(exitCode.crashed);
      expect(out).toMatch(
        regex`^UNKNOWN {2}${phrase("test-crashed")}\n {9}n0 did not reply to init within 10 s\.\n\n {2}It wrote nothing to stderr\.\n`,
      );
      expect(out).toMatch(/\nStored {6}UNKNOWN: no verdict to compare with, because the run did not finish$/);
    });

    test("says that it is incomplete if the process was killed", async () => {
      storeRun(null);
      const { code, out } = await check(["echo/run"], {}, false, store);
      expect(code).toBe(exitCode.unknown);
      expect(out).toMatch(regex`^UNKNOWN {2}${phrase("run-incomplete")}\n {9}${phrase("no-results-file")}`);
    });

    test("disagrees if the stored results contradict the partial history", async () => {
      storeRun(
        '{:availability {:valid? true, :ok-fraction 0.5}, :interrupted "interrupted by SIGTERM", :valid? :unknown}',
      );
      const { out } = await check(["echo/run"], {}, true, store);
      expect(JSON.parse(out)).toMatchObject({ valid: "unknown", agrees: false });
    });
  });

  test("warns if partitions were requested but none occurred", async () => {
    cpSync(join(MAELSTROM_RUNS, "unique-ids/004"), join(store, "run"), { recursive: true });
    edit("run/history.edn", (text) =>
      text
        .split("\n")
        .filter((line) => !line.includes("partition"))
        .join("\n"),
    );
    writeFileSync(
      join(store, "run/meta.json"),
      '{"arguments":["test","-w","unique-ids","--nemesis","partition"]}',
    );
    const warning = phrase("no-partition-started");
    // The run is invalid, so better partitions would add nothing.
    expect((await check(["run"], {}, false, store)).out).not.toMatch(toPattern(warning));
    const operation = (type: string) => `{:process 0, :type :${type}, :f :generate, :value 1, :time 1}`;
    writeFileSync(join(store, "run/history.edn"), `${operation("invoke")}\n${operation("ok")}`);
    expect((await check(["run"], {}, false, store)).out).toMatch(
      regex`WARNING {2}${warning}\s+${phrase("advice-partition-starts-with-first-operation")}`,
    );
    expect((await check(["unique-ids/004"])).out).not.toMatch(toPattern(warning));
  });

  test("shows the end of each node's stderr if the run is not valid", async () => {
    cpSync(join(MAELSTROM_RUNS, "echo/015"), join(store, "run"), { recursive: true });
    mkdirSync(join(store, "run/node-logs"));
    writeFileSync(join(store, "run/node-logs/n0.log"), "starting\nno space left\u0007\n\n");
    const { out } = await check(["run"], {}, false, store);
    expect(out).toMatch("\n\nStderr      n0, the last of 3 lines: no space left\\u0007\n\nStored");
  });

  test("prints exactly the documented fields with --json", async () => {
    const { code, out } = await check(["txn-rw-register/001"], { ...MODELS, maelstromCompat: true }, true);
    expect(code).toBe(exitCode.invalid);
    expect(JSON.parse(out)).toStrictEqual({
      valid: false,
      summary: {
        outcome: "invalid",
        part: null,
        headline: expect.stringContaining("in_reply_to"),
        because: expect.stringContaining("msg_id"),
        maelstrom: { valid: false, note: "" },
        busy: null,
      },
      measures: { "msgs/op": 0, "server messages": 0, "server bytes": 0, availability: 0 },
      workload: {
        "valid?": false,
        "anomaly-types": ["empty-transaction-graph"],
        anomalies: { "empty-transaction-graph": true },
        not: [],
        "also-not": [],
      },
      findings: expect.arrayContaining([expect.objectContaining({ severity: "error" })]),
      agrees: true,
      differences: [],
    });
  });

  test("gives no verdict on a run that Maelstrom aborted, and sets agrees to null", async () => {
    const { code, out } = await check(["defects/echo--exits-3"], {}, true);
    expect(code).toBe(exitCode.unknown);
    expect(JSON.parse(out)).toMatchObject({ valid: "unknown", agrees: null, differences: [] });
  });

  test("warns that times are missing if there is only a history.txt", async () => {
    const { code, out } = await check(["pn-counter/001"], {}, true);
    expect(code).toBe(exitCode.valid);
    expect(JSON.parse(out)).toMatchObject({
      agrees: true,
      workload: { "final-reads": expect.anything() },
      findings: [{ kind: "no-times", severity: "warning" }],
    });
  });

  test("disagrees if it is checked with other settings than the original ones", async () => {
    const { out } = await check(["txn-rw-register/001"], { ...MODELS, availability: 0 }, true);
    expect(JSON.parse(out)).toMatchObject({
      agrees: false,
      differences: [{ field: "availability.valid?", ours: true, stored: false }],
    });
  });
});

describe("a history file", () => {
  /** Writes a file into the store, and checks it. */
  function checkFile(
    file: string,
    text: string,
    settings: Partial<CheckOptions["settings"]> = {},
    json = false,
  ) {
    mkdirSync(join(store, file, ".."), { recursive: true });
    writeFileSync(join(store, file), text);
    return check([file], settings, json, store);
  }

  const REGISTER = `; 3 was never written
    [{:process 0, :type :invoke, :f :write, :value 1}
     {:process 0, :type :ok, :f :write, :value 1}
     {:process 1, :type :invoke, :f :read, :value nil}
     {:process 1, :type :ok, :f :read, :value 3}]`;

  test("is judged, and the report shows the contradicting operations", async () => {
    const { code, out } = await checkFile("register.edn", REGISTER);
    expect(code).toBe(exitCode.invalid);
    const { findings } = JSON.parse((await check(["register.edn"], {}, true, store)).out);
    const { headline, phrases } = findings[0].story;
    expect(phrases.headline.params).toMatchObject({
      node: "process 1",
      f: "read",
      key: "0",
      isKeyless: true,
      outcome: { output: "3" },
    });
    const write = phrase("request-other", { f: "write", value: { edn: "1" }, isThirdPerson: true });
    const read = phrase("request-other", { f: "read", value: null, isThirdPerson: true });
    const reply = phrase("reply-value", { value: "3" });
    expect(out).toBe(
      [
        `INVALID  ${headline}`,
        `         ${render(phrase("model-state-after", { call: "write(1)", state: "1" }))}`,
        "",
        `  ${render(phrase("step-invokes", { client: "process 0", request: write }))}  (operation 0)`,
        `  ${render(phrase("step-confirms", { node: "process 0", isClient: true }))}  (operation 1)`,
        `  ${render(phrase("step-invokes", { client: "process 1", request: read }))}  (operation 2)`,
        `▶ ${render(phrase("step-replies", { node: "process 1", isClient: true, reply }))}  (operation 3)`,
        "",
        "Run         lin-kv in register.edn: all 2 operations returned ok.",
      ].join("\n"),
    );
  });

  test("is found in a folder, where other EDN and JSON files are ignored", async () => {
    expect((await checkFile("run/history.edn", REGISTER)).code).toBe(exitCode.invalid);
    expect((await check(["run"], {}, false, store)).code).toBe(exitCode.invalid);
    await checkFile("data/bad/1.edn", REGISTER);
    await checkFile(
      "data/2.json",
      JSON.stringify(["invoke", "ok"].map((type) => ({ type, process: 0, f: "write", value: 1 }))),
    );
    writeFileSync(join(store, "data/deps.edn"), "{:paths []}");
    const { out } = await check(["data"], {}, false, store);
    expect(out).toMatch(/data\/2\.json +lin-kv +VALID [\s\S]*data\/bad\/1\.edn +lin-kv +INVALID/);
    expect(out).not.toContain("deps.edn");
    expect(out).toMatch(/\n1 of 2 histories are valid\.$/);
  });

  test("gets a page next to it, with all its operations", async () => {
    await checkFile("register.edn", REGISTER);
    const settings = NO_OVERRIDES;
    const options: CheckOptions = { paths: ["register.edn"], settings, page: true, json: false };
    await checkCommand(options, { output: createRecordedOutput(), directory: store });
    const page = readFileSync(join(store, "register.edn.html"), "utf8");
    const [, trace = ""] = /id="trace">([^<]*)/.exec(page) ?? [];
    const lines = gunzipSync(Buffer.from(trace, "base64")).toString("utf8").split("\n");
    expect(lines.filter((line) => line.includes('"kind":"op"'))).toHaveLength(4);
  });

  test("in which nothing succeeded is unknown for that reason", async () => {
    const text = REGISTER.replaceAll(":type :ok", ":type :fail");
    const { code, out } = await checkFile("register.edn", text);
    expect(code).toBe(exitCode.unknown);
    expect(out).toMatch(regex`^UNKNOWN {2}${phrase("never-succeeded", { type: "write", attemptCount: 1 })}`);
    expect(out).toMatch(regex`warning {2}${phrase("never-succeeded", { type: "read", attemptCount: 1 })}`);
  });

  test("of a counter is judged by its bounds if it has no final read, which Maelstrom's verdict needs", async () => {
    const text = `{:process 0, :type :invoke, :f :add, :value 1}
      {:process 0, :type :ok, :f :add, :value 1}
      {:process 0, :type :invoke, :f :read, :final? true}
      {:process 0, :type :ok, :f :read, :value 2, :final? true}`;
    expect((await checkFile("counter.edn", text)).code).toBe(exitCode.invalid);
    const unmarked = text.replaceAll(", :final? true", "");
    expect((await checkFile("counter.edn", unmarked.replace(":value 2", ":value 1"))).code).toBe(
      exitCode.valid,
    );
    expect((await checkFile("counter.edn", unmarked.replace(":value 2", ":value 0"))).code).toBe(
      exitCode.invalid,
    );
    const { code, err } = await checkFile("counter.edn", unmarked, { maelstromCompat: true });
    expect(code).toBe(exitCode.badArguments);
    expect(err).toMatch(/Add :final\? true to the reads that started after the last add/);
  });

  test("under a model that Elle does not check is unknown, and valid with a warning only for Maelstrom", async () => {
    const text = `{:type :invoke, :value [[:append 1 1] [:r 1 nil]]}
      {:type :ok, :value [[:append 1 1] [:r 1 []]]}
      {:type :invoke, :value [[:r 1 nil]]}
      {:type :ok, :value [[:r 1 [1]]]}`;
    const models = (...consistencyModels: readonly string[]) =>
      checkFile("txn.edn", text, { consistencyModels });
    expect((await models("strict-serializable")).code).toBe(exitCode.invalid);
    const consistencyModels = ["read-your-writes", "PRAM"];
    expect((await models(...consistencyModels)).out).toMatch(/^UNKNOWN/);
    const { code, out } = await checkFile("txn.edn", text, { consistencyModels, maelstromCompat: true });
    expect(code).toBe(exitCode.valid);
    expect(out).toMatch(
      regex`WARNING {2}${phrase("models-unchecked", { models: ["read-your-writes", "PRAM"] })}`,
    );
    expect(out).not.toContain("allows");
    expect((await models("read-committed")).out).not.toMatch(
      toPattern(phrase("models-unchecked", { models: [ANY_TEXT] })),
    );
  });

  test.each([
    [
      /locks\.edn: none of Maelstrom's workloads has the function acquire.* mutex/,
      "locks.edn",
      "{:type :invoke, :process 0, :f :acquire}",
      null,
    ],
    [
      /locks\.edn, line 1, column 29: clients of lin-kv do not acquire, only read, write, cas/,
      "locks.edn",
      "{:type :invoke, :process 0, :f :acquire}",
      "lin-kv",
    ],
    [
      /set\.edn, line 2, column 31: .*sets by key are not supported/,
      "set.edn",
      "\n{:type :invoke,     :f :read, :value [0 nil]}\n{:type :ok, :f :read, :value [0 [1]]}",
      "g-set",
    ],
    [
      /rows\.edn: the workload is unknown: set it with -w/,
      "rows.edn",
      "{:type :invoke, :f :write, :value 1}{:type :invoke, :f :read}{:type :ok, :f :read, :value #{1}}",
      null,
    ],
    [/empty\.edn contains no operations/, "empty.edn", "[]", null],
  ] as const)("is rejected with the cause: %s", async (message, file, text, workload) => {
    const { code, out, err } = await checkFile(file, text, { workload });
    expect([code, out]).toEqual([exitCode.badArguments, ""]);
    expect(err).toMatch(message);
  });
});

describe("a history without times", () => {
  const runs = [
    "g-set/drops-every-tenth",
    "kafka/hides-every-fifth",
    "lin-kv/016",
    "txn-list-append/not-isolated",
    "unique-ids/counts-alone",
    "defects/pn-counter--lost-adds",
  ];

  test.each(runs)("gets a report without any: %s", async (run) => {
    cpSync(join(CHECKER_CORPUS, run, "history.edn"), join(store, "history.edn"));
    edit("history.edn", (text) => text.replaceAll(/:time \d+/g, ""));
    for (const json of [false, true]) {
      const { code, out } = await check(["history.edn"], {}, json, store);
      expect([exitCode.invalid, exitCode.unknown]).toContain(code);
      expect(out).not.toMatch(/\d (s|ms|µs|ns)\b|0\.000|"(at|time)":/);
    }
  });
});

describe("several runs", () => {
  test("each get the options that apply to them, with a note on the others", async () => {
    const { code, err } = await check(["echo/012", "lin-kv/016"], { consistencyModels: ["linearizable"] });
    expect(err).toMatch(/^note: echo\/012: --consistency-models does not apply: [^\n]*$/);
    expect(code).not.toBe(exitCode.badArguments);
  });

  test("get one note on an option that applies to none of them", async () => {
    const { code, err } = await check(["echo"], { total: 5 });
    expect(err).toMatch(/^note: 2 runs: --total does not apply: .*$/);
    expect(code).toBe((await check(["echo"])).code);
  });

  test("get a note on what was assumed for them", async () => {
    const lines = ["invoke", "ok"].map((type) => `{:process 0, :type :${type}, :f :read, :value [3 4]}`);
    for (const file of ["a.edn", "b.edn"]) writeFileSync(join(store, file), lines.join("\n"));
    const { err } = await check(["a.edn", "b.edn"], { workload: "bank" }, false, store);
    const assumed = phrase("assumed-total", {
      total: 7,
      agreeingCount: 1,
      readCount: 1,
      isBeforeTransfers: false,
    });
    expect(err).toMatch(regex`^note: 2 runs: ${assumed}`);
  });

  test("do not count as agreeing if only Maelstrom's rules give the stored verdict", async () => {
    for (const [name, read] of Object.entries({ complete: "[7]", lacking: "[]" })) {
      const history = [
        "{:time 0, :process 0, :type :invoke, :f :broadcast, :value 7}",
        "{:time 1000000, :process 0, :type :ok, :f :broadcast, :value 7}",
        "{:time 10000000000, :process 0, :type :invoke, :f :read, :final? true}",
        `{:time 10001000000, :process 0, :type :ok, :f :read, :value ${read}, :final? true}`,
        "{:time 10002000000, :process 1, :type :invoke, :f :read, :final? true}",
        "{:time 10003000000, :process 1, :type :ok, :f :read, :value [7], :final? true}",
      ];
      const folder = join(store, "broadcast", name);
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, "history.edn"), history.join("\n"));
      writeFileSync(join(folder, "results.edn"), "{:valid? true}");
    }
    const { out } = await check(["."], {}, false, store);
    expect(out).toMatch(/ INVALID +VALID +only with --maelstrom-compat +Value 7 /m);
    expect(out).toContain(
      "1 of 2 stored verdicts agree with ours. 1 run agrees only with --maelstrom-compat.",
    );
    const json = await check(["."], {}, true, store);
    expect(JSON.parse(json.out)).toMatchObject([{ agrees: true }, { agrees: true }]);
  });

  test("are printed as a table, and the worst decides the exit code", async () => {
    const { code, out } = await check(["echo", "broadcast"]);
    expect(code).toBe(exitCode.invalid);
    expect(out).toMatch(/^echo\/012 +echo +VALID +VALID +yes +Every echo /m);
    expect(out).toMatch(/^broadcast\/013 +broadcast +UNKNOWN +UNKNOWN +yes +Nothing could be checked/m);
    expect(out).toMatch(/\n3 of 3 stored verdicts agree with ours\.$/);
    expect((await check(["echo/012", "broadcast/013"])).code).toBe(exitCode.unknown);
  });

  test("are printed as a JSON array, each with its folder", async () => {
    const { out } = await check(["echo"], {}, true);
    expect(JSON.parse(out)).toMatchObject([
      { directory: "echo/012", valid: true, agrees: true },
      { directory: "echo/015", valid: false, agrees: true },
    ]);
  });

  test("are judged even if one of them is corrupt", async () => {
    cpSync(join(MAELSTROM_RUNS, "echo"), join(store, "echo"), { recursive: true });
    edit("echo/012/history.edn", (text) => text.slice(0, -20));
    const { code, out, err } = await check(["echo"], {}, false, store);
    expect(code).toBe(exitCode.badArguments);
    expect(out).toMatch(/echo\/015/);
    expect(err).toMatch(/echo\/012\/history\.edn, line 8, column 91: /);
  });
});

describe("unreadable input gets a one-line error", () => {
  test.each<[RegExp, string, string, (text: string) => string]>([
    [
      /history\.edn, line 2, column 2: an operation's :index should be an integer/,
      "echo/012",
      "history.edn",
      (text) => text.replace(":index 1,", ":index ##NaN,"),
    ],
    [
      /history\.edn, line 2, column 45: process 0 had not finished its previous operation/,
      "echo/012",
      "history.edn",
      (text) => text.replace(/\n.*:ok.*/, ""),
    ],
    [
      /history\.edn, line 3, column \d+: operation 2 \(ok read\): .*\[key value\]/,
      "lin-kv/016",
      "history.edn",
      (text) => text.replace(":value [0 0]", ":value 7"),
    ],
    [
      /0\.fressian is not a valid journal: Fressian, byte \d+: /,
      "echo/012",
      "net-journal/0.fressian",
      () => "{}",
    ],
    [/results\.edn is malformed: EDN, line 1, column 1: /, "echo/012", "results.edn", () => "{"],
  ])("%s", async (message, sample, file, change) => {
    cpSync(join(MAELSTROM_RUNS, sample), join(store, sample), { recursive: true });
    edit(`${sample}/${file}`, change);
    const { code, out, err } = await check([sample], {}, false, store);
    expect([code, out]).toEqual([exitCode.badArguments, ""]);
    expect(err).toMatch(message);
    expect(err.split("\n")).toHaveLength(1);
  });

  const operation = "{:type :info, :f :read, :value nil, :process 0}";

  test.each([
    [".", "results.edn", `{:example ${operation}, :valid? false}`],
    ["results.edn", "results.edn", `{:example ${operation}, :valid? false}`],
    [".", "analysis.json", '{"valid?": false, "op": {"type": "invoke", "f": "read", "process": 0}}'],
  ])("for %s with only the results in %s, which quote an operation", async (path, name, text) => {
    writeFileSync(join(store, name), text);
    expect(await check([path], {}, false, store)).toMatchObject({
      code: exitCode.badArguments,
      err: expect.stringMatching(/contains no run: /),
    });
  });

  test("for a folder that is empty or does not exist", async () => {
    expect(await check(["."], {}, true, store)).toMatchObject({
      code: exitCode.badArguments,
      out: "",
      err: expect.stringMatching(/contains no run: pass a folder with a history\.edn/),
    });
    expect((await check(["nosuch"])).err).toMatch(/nosuch cannot be read: /);
  });
});
