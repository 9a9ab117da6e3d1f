/**
 * `crashed-maelstrom-runs/` contains runs that Maelstrom 0.2.4 stored for broken nodes and wrong commands.
 * The logs omit the test options and most stack frames. In `out-of-memory`, the 80 KB ids are truncated and
 * the journal is omitted.
 */

import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import type { Phrase } from "@gossip-glomers/diagnostics";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { NO_OVERRIDES, readJudgedRun } from "@gossip-glomers/engine/stored";
import { findLatestRun } from "@gossip-glomers/runner/store/find-runs";
import { renderRunPage } from "@gossip-glomers/runner/store/write-page";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { disk } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { checkCommand } from "../../src/commands/check-runs.ts";
import { createRecordedOutput } from "../../src/terminal/recorded-output.fixture.ts";
import { ANY_NUMBER, ANY_TEXT, ANY_TIME, ANY_WORD, expectShown, regex, toPattern } from "../utils/wording.ts";

const RUNS = join(import.meta.dirname, "crashed-maelstrom-runs");

async function check(directory: string, path: string, json = false) {
  const output = createRecordedOutput();
  const options = { paths: [path], settings: NO_OVERRIDES, page: false, json };
  const code = await checkCommand(options, { output, directory });
  const out = output.printed.join("\n");
  return { code, out, unwrapped: out.replace(/\s+/g, " "), err: output.errors.join("\n") };
}

/** Returns a folder with a copy of a run in `store/echo/2`. */
function createStore(name: string): string {
  const directory = createProject({});
  copyFolder(join(RUNS, name), join(directory, "store/echo/2"));
  return directory;
}

function edit(directory: string, file: string, change: (text: string) => string): void {
  const path = join(directory, "store/echo/2", file);
  writeFileSync(path, change(readFileSync(path, "utf8")));
}

const ON_EXIT = "maelstrom-crashed-on-exit";
const LOGGED_KEY_ERROR = phrase("error-logged", {
  nodes: ["n0"],
  text: `KeyError${ANY_TEXT}`,
  count: 1,
  frame: { file: "node.py", line: 8 },
});

test.each<[name: string, code: number, headline: string | undefined, ...texts: (string | Phrase)[]]>([
  [
    "exit-at-init",
    255,
    ON_EXIT,
    "KeyError: 'message_id'",
    "node.py:8",
    phrase("request-unanswered", { node: ANY_WORD, type: "init", client: ANY_WORD }),
  ],
  ["exit-after-init", 255, ON_EXIT, phrase(ON_EXIT, { node: ANY_WORD, status: ANY_WORD })],
  ["exit-in-the-middle", 255, ON_EXIT, "nil map", "main.go:36"],
  ["no-shebang", 255, ON_EXIT, phrase("advice-add-shebang")],
  ["crlf", 255, ON_EXIT, phrase("advice-unix-line-endings")],
  ["typescript", 255, ON_EXIT, phrase("advice-run-typescript")],
  ["not-executable", 255, "maelstrom-could-not-start", "chmod +x"],
  [
    "not-executable-java-25",
    255,
    "maelstrom-could-not-start",
    `Permission denied. ${render(phrase("advice-make-executable"))}`,
  ],
  ["relative-path", 255, ON_EXIT, "Unable to access jarfile", phrase("advice-working-directory")],
  [
    "body-as-text",
    255,
    "envelope-invalid",
    "`body` must be an object or null",
    phrase("line-unquoted", { unquoted: "body" }),
  ],
  ["null-src", 255, "envelope-invalid", "`src` must be a string, but is null", '"src":null'],
  ["no-such-program", 255, "maelstrom-could-not-start", phrase("advice-correct-bin-path")],
  [
    "text-on-stdout",
    255,
    "stdout-has-text",
    "Starting node...",
    phrase("maelstrom-crashed-on-init", { node: ANY_WORD }),
  ],
  ["indented-json", 255, "message-not-json", "on a single line"],
  ["wrong-envelope", 255, "envelope-invalid", '"dst":"c0"'],
  ["no-in-reply-to", 255, "in-reply-to-missing", phrase("request-has-msg-id", { msgId: ANY_NUMBER })],
  ["unknown-destination", 255, "destination-unknown", '"client"'],
  [
    "wrong-reply-type",
    255,
    "maelstrom-crashed",
    phrase("reply-has-wrong-type", { node: ANY_WORD, type: "init", found: { json: '"init"' } }),
  ],
  ["not-flushed", 255, "maelstrom-crashed-on-init", phrase("no-line-on-stdout")],
  ["missing-library", 255, ON_EXIT, "LoadError", "node.rb:3"],
  ["no-topology", 255, "maelstrom-crashed", phrase("replied-only-to-init", { node: "n0", type: "topology" })],
  ["unknown-peer", 1, "destination-unknown", '"n3"', phrase("advice-known-peers")],
  ["too-few-clients", 255, "maelstrom-crashed", phrase("advice-double-concurrency")],
  ["no-gnuplot", 0, undefined, "VALID", phrase("advice-install-tool", { tool: "gnuplot" })],
  ["out-of-memory", 0, undefined, "VALID", "OutOfMemoryError", phrase("advice-enlarge-heap")],
  ["killed-in-analysis", 0, undefined, "VALID", phrase("analysis-breaks-off")],
  ["no-git", 255, "maelstrom-crashed", phrase("advice-install-tool", { tool: "git" })],
  ["interrupted", 2, "run-interrupted", "Ctrl-C", "all 6 operations succeeded"],
  [
    "interrupted-extra-field",
    2,
    "malformed-reply-in-history",
    phrase("malformed-reply-in-history", {
      node: "n0",
      type: "broadcast",
      violation: { problem: "extra-field", field: "message" },
    }),
    '"type":"broadcast_ok"',
  ],
  [
    "checker-throws",
    0,
    "ids-have-no-order",
    "VALID",
    phrase("analysis-threw", { checker: "workload", text: `ClassCastException${ANY_TEXT}` }),
  ],
])("%s exits with %i, and is explained by %s", async (name, code, headline, ...texts) => {
  const report = await check(RUNS, name);
  expect(report.code).toBe(code);
  for (const text of texts) expect(report.unwrapped).toMatch(toPattern(text));
  expect(report.out).not.toMatch(/clojure|java\.|\{:|throw\+|:concurrency/);
  const { findings } = JSON.parse((await check(RUNS, name, true)).out);
  expect(findings[0]?.story.phrases.headline.id).toBe(headline);
});

test.each(["no-gnuplot", "checker-throws", "out-of-memory"])(
  "%s has no stored verdict to compare with, alone, in JSON and in a table",
  async (name) => {
    const { unwrapped } = await check(RUNS, name);
    expect(unwrapped).toContain("UNKNOWN: no verdict to compare with");
    expect(unwrapped).not.toMatch(/valid\?|To see its verdict/);
    expect(JSON.parse((await check(RUNS, name, true)).out)).toMatchObject({ agrees: null, differences: [] });
    const directory = createStore(name);
    copyFolder(join(RUNS, "no-git"), join(directory, "store/no-git"));
    const { out } = await check(directory, "store");
    expect(out).toMatch(/ VALID +UNKNOWN +– /);
    expect(out).toMatch(/^store\/no-git .* UNKNOWN +CRASHED +– /m);
    expect(out).toMatch(/\n2 runs have no verdict to compare\.$/);
  },
);

test.each(["exit-after-init", "exit-in-the-middle"])(
  "%s blames neither a request nor the launch",
  async (name) => {
    const [{ story }] = JSON.parse((await check(RUNS, name, true)).out).findings;
    expect(story.steps).toEqual([]);
    expect(JSON.stringify(story.phrases)).not.toMatch(
      /request-unanswered|advice-run-until-killed|advice-working-directory/,
    );
  },
);

test("a node's last valid message is not quoted as if it explained the exit", async () => {
  expect((await check(RUNS, "exit-after-init")).out).not.toContain("init_ok");
});

test("a history keeps its verdict if Maelstrom crashed while it analysed it", async () => {
  const directory = createStore("killed-in-analysis");
  const crash =
    "WARN\t[jepsen test runner] jepsen.core: Test crashed!\njava.io.IOException: No space left on device";
  edit(directory, "jepsen.log", (log) => `${log}${crash}\n`);
  const { code, unwrapped } = await check(directory, "store");
  expect(code).toBe(0);
  const failure = phrase("analysis-threw", { checker: null, text: `${ANY_TEXT}No space left on device` });
  expect(unwrapped).toMatch(regex`^VALID .* ${failure}`);
});

test("a reply to init that the journal has, although Maelstrom timed out, is called late", async () => {
  const directory = createStore("not-flushed");
  const journal = join(directory, "store/echo/2/net-journal");
  rmSync(journal, { recursive: true });
  copyFolder(join(RUNS, "no-topology/net-journal"), journal);
  expect((await check(directory, "store")).unwrapped).toContain(render(phrase("replied-after-timeout")));
});

test("a reply that Maelstrom found late is not excused, although its log has an earlier time", async () => {
  const directory = createStore("unknown-destination");
  edit(directory, "jepsen.log", (log) => log.replace(':dest "client"', ':dest "c0"'));
  const { unwrapped } = await check(directory, "store");
  expect(unwrapped).toContain(render(phrase("replied-after-timeout")));
  expect(unwrapped).not.toMatch(toPattern(phrase("machine-too-busy", { lateness: ANY_TIME })));
  expect(unwrapped).not.toMatch(toPattern(phrase("overload-machine")));
});

test("a node that Maelstrom has stopped reading is not said to have stopped answering", async () => {
  const directory = createProject({});
  copyFolder(join(MAELSTROM_RUNS, "defects/echo--answers-after-6s"), join(directory, "run"));
  const log = [
    "2027-01-01 00:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now",
    "2027-01-01 00:00:07,095{GMT}\tWARN\t[n1 stdout] maelstrom.process: Error!",
    'java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 1, :src "n1", :dest "c4", :body {:type "echo_ok", :in_reply_to 4}}',
  ];
  writeFileSync(join(directory, "run/jepsen.log"), log.join("\n"));
  const { findings } = JSON.parse((await check(directory, "run", true)).out);
  const kinds = findings.map(({ kind }: { kind: string }) => kind);
  expect(kinds).toContain("late-reply");
  expect(kinds).not.toContain("unresponsive");
});

test("an envelope is called wrong although Maelstrom quotes it ambiguously", async () => {
  const directory = createStore("wrong-envelope");
  edit(directory, "jepsen.log", (log) => log.replace(':dst "c0"', ':sent to "c0"'));
  expect((await check(directory, "store")).unwrapped).toContain(
    render(phrase("envelope-invalid", { node: "n0" })),
  );
});

function addTraceback(directory: string): void {
  const logs = join(directory, "store/echo/2/node-logs");
  copyFolder(join(RUNS, "exit-at-init/node-logs"), logs);
}

test.each(["not-flushed", "no-topology"])(
  "the %s run in JSON has the line of a logged error",
  async (name) => {
    const directory = createStore(name);
    addTraceback(directory);
    const { findings } = JSON.parse((await check(directory, "store", true)).out);
    expect(findings[0].story.failedAt).toEqual([{ file: "/home/user/echo/node.py", line: 8 }]);
  },
);

test.each<[name: string, hasTraceback: boolean, text: string | Phrase]>([
  ["exit-in-the-middle", false, "nil map"],
  ["not-flushed", false, phrase("advice-reply-to-setup", { type: "init", msgId: ANY_NUMBER })],
  ["not-flushed", true, LOGGED_KEY_ERROR],
  ["wrong-reply-type", false, "Expected an init_ok message"],
  ["too-few-clients", true, phrase("advice-double-concurrency")],
])("%s is explained without its journal, and without a claim about it", async (name, hasTraceback, text) => {
  const directory = createStore(name);
  rmSync(join(directory, "store/echo/2/net-journal"), { recursive: true });
  if (hasTraceback) addTraceback(directory);
  const { unwrapped } = await check(directory, "store");
  expect(unwrapped).toMatch(toPattern(text));
  const claims = [phrase("exited-before-any-message", { node: ANY_WORD }), phrase("no-line-on-stdout")];
  expect(unwrapped).not.toMatch(regex`${claims}|\{:`);
});

describe("an interrupted run", () => {
  test("does not blame a node for the KeyboardInterrupt that it got too", async () => {
    const logged = phrase("error-logged", {
      nodes: ["n0"],
      text: ANY_TEXT,
      count: 1,
      frame: { file: ANY_WORD, line: ANY_NUMBER },
    });
    expect((await check(RUNS, "interrupted")).out).not.toMatch(toPattern(logged));
    expect((await check(RUNS, "interrupted", true)).out).not.toContain(logged.id);
  });

  test("names the error of a node that had died before", async () => {
    const directory = createStore("interrupted");
    addTraceback(directory);
    const { unwrapped } = await check(directory, "store");
    expect(unwrapped).toMatch(toPattern(LOGGED_KEY_ERROR));
    expect(unwrapped).toContain("stderr: KeyError: 'message_id'");
    const { findings } = JSON.parse((await check(directory, "store", true)).out);
    expect(findings).toMatchObject([{ kind: "uncaught-error" }, { kind: "interrupted" }]);
  });

  test("says that no request succeeded, instead of advising to wait", async () => {
    const directory = createStore("interrupted");
    edit(directory, "jepsen.log", (log) =>
      log.replace(/:ok\t:echo\t.*/g, ':info\t:echo\t"Please"\t:net-timeout'),
    );
    const { unwrapped } = await check(directory, "store");
    expect(unwrapped).toContain(render(phrase("no-request-answered", { count: 6 })));
    expect(unwrapped).not.toContain(render(phrase("advice-let-run-finish")));
  });

  test("shows a wrong answer that its log has, but has no verdict", async () => {
    const directory = createStore("interrupted");
    edit(directory, "jepsen.log", (log) => log.replace(':echo "Please', ':echo "Pleased'));
    const { valid, findings } = JSON.parse((await check(directory, "store", true)).out);
    expect(valid).toBe("unknown");
    expect(findings).toMatchObject([{ kind: "echo-mismatch" }, { kind: "interrupted" }]);
  });

  const INVOCATION = 'INFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:echo\t"Please echo 7"\n';

  function addBeforeInterrupt(directory: string, entries: string): void {
    edit(directory, "jepsen.log", (log) => log.replace(/^.*shutdown hook/m, `${entries}$&`));
  }

  test("counts the operations that ended in an exception, and does not advise to wait", async () => {
    const { unwrapped } = await check(RUNS, "interrupted-extra-field");
    expect(unwrapped).toMatch(/\d succeeded, 0 failed, 4 with unknown outcome/);
    expect(unwrapped).toContain(render(phrase("step-malformed-reply", { node: "n0" })));
    expect(unwrapped).not.toContain(render(phrase("advice-let-run-finish")));
  });

  test("does not say that all operations succeeded while one is open", async () => {
    const directory = createStore("interrupted");
    addBeforeInterrupt(directory, INVOCATION);
    expect((await check(directory, "store")).unwrapped).toContain("6 of 7 operations succeeded");
  });

  test("shows an error reply as JSON, although only its log has it", async () => {
    const directory = createStore("interrupted");
    const error =
      '{:type :rpc-error, :code 13, :body {:type "error", :code 13, :text "oops", :in_reply_to 7}}';
    const warning = `WARN\t[jepsen worker 0] jepsen.generator.interpreter: Process 0 crashed\nclojure.lang.ExceptionInfo: throw+: ${error}\n`;
    addBeforeInterrupt(directory, INVOCATION + warning);
    const { unwrapped } = await check(directory, "store");
    const { findings } = JSON.parse((await check(directory, "store", true)).out);
    expectShown(unwrapped, findings, "replied-with-unexpected-error", {
      node: "n0",
      type: "echo",
      error: { code: "13", text: expect.stringContaining("oops") },
    });
    expect(unwrapped).not.toContain("{:");
  });

  test("is read although its journal is cut off", async () => {
    const directory = createStore("interrupted");
    const stripe = readFileSync(join(RUNS, "exit-at-init/net-journal/0.fressian"));
    copyFolder(join(RUNS, "exit-at-init/net-journal"), join(directory, "store/echo/2/net-journal"));
    writeFileSync(join(directory, "store/echo/2/net-journal/0.fressian"), stripe.subarray(0, 50));
    expect(await check(directory, "store")).toMatchObject({ code: 2, err: "" });
  });
});

describe("the folder of another test of Jepsen", () => {
  const OPERATIONS = [
    "0\t:invoke\t:read\tnil",
    "0\t:ok\t:read\t0",
    "0\t:invoke\t:write\t1",
    "0\t:ok\t:write\t1",
  ];
  const LOG = OPERATIONS.map((line) => `INFO\t[jepsen worker 0] jepsen.util: ${line}\n`).join("");
  const logCore = (text: string) => `INFO\t[jepsen test runner] jepsen.core: ${text}\n`;

  test.each<[string, Record<string, string>]>([
    ["breaks off", { "run/jepsen.log": LOG }],
    ["is interrupted", { "run/jepsen.log": `${LOG}INFO\t[Jepsen shutdown hook] jepsen.core: Downloading\n` }],
    ["crashes", { "run/jepsen.log": logCore("Test crashed!\njava.lang.AssertionError: raise :concurrency") }],
    [
      "has no results",
      { "run/jepsen.log": LOG + logCore("Analyzing"), "run/history.txt": OPERATIONS.join("\n") },
    ],
  ])("is not called Maelstrom's if it %s", async (_, files) => {
    const { out, err } = await check(createProject(files), "run");
    expect(err).toBe("");
    expect(out).toMatch(/^(UNKNOWN|INVALID)/);
    expect(out).not.toContain("Maelstrom");
  });

  test("names the remedy if its register seems to start at 0", async () => {
    const directory = createProject({ "run/jepsen.log": LOG, "run/history.txt": OPERATIONS.join("\n") });
    expect((await check(directory, "run")).unwrapped).toContain(
      render(phrase("advice-use-register-workload")),
    );
  });
});

test("an invalid run names the exception that a node has logged, with its line", async () => {
  const directory = createStore("unknown-peer");
  addTraceback(directory);
  expect((await check(directory, "store")).unwrapped).toMatch(toPattern(LOGGED_KEY_ERROR));
});

describe("a store with a finished run and a crashed one", () => {
  function createMixedStore(): string {
    const directory = createStore("exit-at-init");
    copyFolder(join(MAELSTROM_RUNS, "echo/012"), join(directory, "store/echo/1"));
    return directory;
  }

  test("lists both, and exits with the code of the finished one", async () => {
    const { code, out } = await check(createMixedStore(), "store");
    expect(code).toBe(0);
    expect(out).toMatch(/^store\/echo\/2 +echo +UNKNOWN +CRASHED +– .*n0 exited with status 1\./m);
    expect(out).toContain("1 of 1 stored verdicts agree with ours. 1 run has no verdict to compare.");
  });

  test("exits with the code of the crashed one, if that run is named", async () => {
    expect((await check(createMixedStore(), "store/echo/2")).code).toBe(255);
  });

  test("has both in JSON", async () => {
    const { code, out } = await check(createMixedStore(), "store", true);
    expect([code, JSON.parse(out)]).toMatchObject([0, [{ valid: true }, { valid: "unknown" }]]);
  });

  test("exits with the code of the finished one, although the other has damaged results", async () => {
    const directory = createMixedStore();
    writeFileSync(join(directory, "store/echo/2/results.edn"), "");
    expect(await check(directory, "store")).toMatchObject({ code: 0, err: "" });
  });

  test("warns if its link to the latest run is older than the crashed one", async () => {
    const directory = createMixedStore();
    symlinkSync("echo/1", join(directory, "store/latest"));
    symlinkSync("echo/2", join(directory, "store/current"));
    expect(await check(directory, "store/latest")).toMatchObject({
      code: 0,
      err: expect.stringContaining("store/current is newer"),
    });
  });

  test("is not hidden by a jepsen.log beside it", async () => {
    const directory = createMixedStore();
    writeFileSync(join(directory, "jepsen.log"), "");
    expect((await check(directory, ".")).out).toContain("1 of 1 stored verdicts agree");
  });
});

test("store/latest means the crashed run, if Maelstrom has not come to create that link", async () => {
  const directory = createStore("no-git");
  symlinkSync("echo/2", join(directory, "store/current"));
  expect((await check(directory, "store/latest")).code).toBe(255);
  expect(findLatestRun(join(directory, "store/latest"), "store/latest")).toMatch(/echo.2$/);
});

test("a finished run whose history was removed is not said to have been killed", async () => {
  const directory = createStore("no-gnuplot");
  rmSync(join(directory, "store/echo/2/history.edn"));
  const { code, unwrapped } = await check(directory, "store");
  expect(code).toBe(2);
  expect(unwrapped).toContain(render(phrase("history-removed")));
});

test("a run whose logs are missing is listed, and accuses no node", async () => {
  const directory = createStore("exit-at-init");
  rmSync(join(directory, "store/echo/2/jepsen.log"));
  rmSync(join(directory, "store/echo/2/node-logs"), { recursive: true });
  writeFileSync(join(directory, "store/echo/2/test.jepsen"), "");
  const { code, out } = await check(directory, "store", true);
  expect(code).toBe(2);
  expect(JSON.parse(out).findings).toMatchObject([{ kind: "interrupted" }]);
});

test.each([
  ["exit-at-init", "node-logs/n0.log", "KeyError: "],
  ["text-on-stdout", "jepsen.log", "Starting node"],
  ["no-such-program", "jepsen.log", "/home/user/node/"],
  ["no-git", "jepsen.log", "java.io.IOException: "],
  ["no-gnuplot", "results.edn", "Error rendering"],
])("escape sequences and HTML in the %s run's %s stay text", async (name, file, place) => {
  const directory = createStore(name);
  const markup = "\u001b]0;title\u0007\u001b[2J</script><img src=x>";
  edit(directory, file, (text) => text.replaceAll(place, place + markup));
  const report = await check(directory, "store");
  expect(report.out).toContain("</script>");
  copyFolder(join(directory, "store/echo/2"), join(directory, "store/echo/3"));
  const table = await check(directory, "store");
  expect(report.out + table.out).not.toMatch(/(?![\n\t])\p{Cc}/u);
  const run = join(directory, "store/echo/2");
  expect(renderRunPage(run, readJudgedRun(run, disk))).not.toContain("<img src=x>");
});

test("a silent node is the reason of a run that is invalid because nothing succeeded", async () => {
  const directory = createProject({});
  copyFolder(join(MAELSTROM_RUNS, "echo/012"), join(directory, "store/echo/2"));
  edit(directory, "history.edn", (text) => text.replaceAll(":type :ok", ":type :info"));
  const { summary, findings } = JSON.parse((await check(directory, "store/echo/2", true)).out);
  expect(findings[0]).toMatchObject({ kind: "silent-node", severity: "error" });
  expect(summary).toMatchObject({ outcome: "invalid", headline: findings[0].story.headline });
});

test("check suggests --page for further cases only while the run has no page", async () => {
  const directory = createProject({});
  copyFolder(join(MAELSTROM_RUNS, "txn-rw-register/001"), join(directory, "run"));
  expect((await check(directory, "run")).out).toContain("--page");
  const output = createRecordedOutput();
  await checkCommand(
    { paths: ["run"], settings: NO_OVERRIDES, page: true, json: false },
    { output, directory },
  );
  expect(output.printed.join("\n")).not.toContain("--page");
  expect((await check(directory, "run")).out).not.toContain("--page");
});
