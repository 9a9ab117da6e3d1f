/** A verdict depends on the program, the part and the seed. How the part is run changes nothing. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CommandResult } from "@gossip-glomers/report/terminal";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished } from "vitest";
import { fixture, glomers, glomersInChild, spawnGlomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

const PASSED = 0;
const FAILED = 1;
const NOT_JUDGED = 2;

function copySubtleNodes(): string {
  const { path } = createDirectory();
  copyFileSync(fixture("subtle-nodes.mjs"), join(path, "node.mjs"));
  return path;
}

function readVerdict(json: string, part: string) {
  const { tests }: CommandResult = JSON.parse(json);
  const test = tests.find(({ name }) => name === part);
  return { verdict: test?.verdict, kinds: test?.findings.map(({ kind }) => kind), measures: test?.measures };
}

describe.each([
  { part: "3b", mode: "slow-gossip", other: "3a", code: PASSED, officialCode: PASSED },
  { part: "3a", mode: "warms-up", other: "1", code: PASSED, officialCode: PASSED },
  { part: "3b", mode: "hangs-late", other: "3a", code: FAILED, officialCode: PASSED },
  { part: "3a", mode: "crashes-when-idle", other: "3b", code: FAILED, officialCode: FAILED },
  { part: "3c", mode: "no-retry", other: "3a", code: FAILED, officialCode: FAILED },
  { part: "4", mode: "lost-update", other: "1", code: FAILED, officialCode: FAILED },
])("$mode in $part", ({ part, mode, other, code, officialCode }) => {
  const listArguments = (...options: string[]) => [
    "challenges",
    part,
    ...options,
    "--module",
    "node.mjs",
    "--seed",
    "1",
    "--",
    mode,
  ];
  const run = (...options: string[]) => glomers(copySubtleNodes(), ...listArguments(...options));

  it("fails if --maelstrom-compat does, with or without shrinking", async () => {
    expect((await run("--maelstrom-compat", "--json")).code).toBe(officialCode);
    expect((await run()).code).toBe(code);
  });

  it("has the same verdict, findings and figures among other parts, with any --jobs", async () => {
    const alone = await run("--json");
    expect(alone.code).toBe(code);
    for (const jobs of ["1", "2"]) {
      const { out } = await glomersInChild(
        {},
        copySubtleNodes(),
        ...listArguments(other, "--jobs", jobs, "--json"),
      );
      expect(readVerdict(out, part)).toEqual(readVerdict(alone.out, part));
    }
  });

  it("has the same verdict under --watch", async () => {
    const watch = spawnGlomers(copySubtleNodes(), listArguments("--watch"));
    onTestFinished(() => watch.kill("SIGKILL"));
    const out = await watch.waitForOutput("Ctrl-C");
    expect(out).toContain(code === PASSED ? `\n✓ ${part} ` : `Challenge ${part} failed`);
  });
});

it("a backup, notes and a script in the folder change nothing", async () => {
  const { path } = createDirectory();
  const run = async () =>
    readVerdict((await glomers(path, "challenges", "4", "--seed", "1", "--json")).out, "4");
  copyFileSync(fixture("newest-total.mjs"), join(path, "node.mjs"));
  const before = await run();
  expect(before.verdict).toBe("failed");
  mkdirSync(join(path, "notes"));
  writeFileSync(join(path, "notes", "counter.md"), "Send add_ok after the write.\n");
  writeFileSync(join(path, "clean.sh"), "#!/bin/sh\nrm -r store\n", { mode: 0o755 });
  copyFileSync(fixture("subtle-nodes.mjs"), join(path, "node.mjs.bak"));
  expect(await run()).toEqual(before);
});

it.each(["1", "3"])("only the failure that is shown is shrunk: --jobs %s", async (jobs) => {
  const path = copySubtleNodes();
  const options = ["--module", "node.mjs", "--seed", "1", "--jobs", jobs];
  const { code } = await glomersInChild({}, path, "challenges", "6", ...options, "--", "invents-value");
  expect(code).toBe(FAILED);
  const files = readdirSync(join(path, "store"), { recursive: true, encoding: "utf8" });
  expect(files.filter((file) => /^txn-rw-register.\d[^/]*.shrunk$/.test(file))).toHaveLength(1);
});

describe.concurrent("in real time", () => {
  const run = (path: string, mode: string, ...options: string[]) =>
    glomersInChild(
      {},
      path,
      "challenges",
      "3a",
      "--bin",
      "node node.mjs",
      "--seed",
      "1",
      ...options,
      "--",
      mode,
    );

  it.each([["--maelstrom-compat"], ["--jobs", "1"]])(
    "a crash late in the recovery fails the part: %s",
    async (...options) => {
      const { code, out } = await run(copySubtleNodes(), "crashes-when-idle", ...options);
      expect(out).toContain("n0 exits");
      expect(code).toBe(FAILED);
    },
  );

  it.each([
    { mode: "unwritten", kinds: ["never-ok"] },
    { mode: "malformed-and-slow", kinds: ["malformed-reply"] },
  ])("a run ends once its part is decided, and calls no value lost: $mode", async ({ mode, kinds }) => {
    const path = copySubtleNodes();
    const { code, out } = await run(path, mode, "--json");
    expect(code).toBe(FAILED);
    expect(readVerdict(out, "3a").kinds).toEqual(kinds);
    expect(readFileSync(join(path, "store/latest/history.edn"), "utf8")).not.toContain(":final?");

    const checked = await glomers(path, "check", "store/latest", "--json");
    expect(checked.out).not.toContain("lost-element");
    expect(checked.code).toBe(FAILED);
  });

  it.each(["1", "2"])("no run inherits an earlier run's journal: --jobs %s", async (jobs) => {
    const path = copySubtleNodes();
    expect((await run(path, "keeps-journal", "--jobs", jobs)).code).toBe(PASSED);
    expect(readdirSync(path)).not.toContain("journal");
  });

  it.each(["1", "2"])(
    "a stale journal in the folder fails the part, and stays intact: --jobs %s",
    async (jobs) => {
      const path = copySubtleNodes();
      writeFileSync(join(path, "journal"), "777\n");
      const { code, out } = await run(path, "keeps-journal", "--jobs", jobs, "--json");
      expect(readVerdict(out, "3a").kinds).toContain("value-nobody-sent");
      expect(code).toBe(FAILED);
      expect(readFileSync(join(path, "journal"), "utf8")).toBe("777\n");
    },
  );

  it.each([{}, { "debug.log": "" }])(
    "a log does not excuse a wrong answer that never recurs: %j",
    async (files) => {
      const wrongOnce = `appendFileSync("debug.log", "echo\\n");
      if (body.type === "echo" && mkdirSync(process.env.MARKER, { recursive: true })) body.echo = "wrong";`;
      const node = `import { appendFileSync, mkdirSync } from "node:fs";
      import { createInterface } from "node:readline";
      for await (const line of createInterface({ input: process.stdin })) {
        const { src, dest, body } = JSON.parse(line);
        ${wrongOnce}
        const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      }`;
      const env = { MARKER: join(createDirectory().path, "seen") };
      const path = createProject({ ...files, "node.mjs": node });
      expect((await glomersInChild(env, path, "challenges", "1", "--bin", "env node node.mjs")).code).toBe(
        FAILED,
      );
    },
  );

  async function runWithTemporaryFile(mode: string) {
    const { path } = createDirectory();
    const env = { TMPDIR: path, JOURNAL: join(path, "n0.journal") };
    const options = ["--bin", "node node.mjs", "--seed", "1", "--jobs", "1"];
    return glomersInChild(env, copySubtleNodes(), "challenges", "3a", ...options, "--", mode);
  }

  it("a journal at an absolute path is named, and its node is not judged", async () => {
    const { code, out } = await runWithTemporaryFile("keeps-journal");
    expect(out).toContain("n0.journal");
    expect(code).toBe(NOT_JUDGED);
  });

  it("a file that the failed run has created excuses nothing", async () => {
    expect((await runWithTemporaryFile("garbles-journal")).code).toBe(FAILED);
  });

  it("a log that no node reads excuses nothing", async () => {
    expect((await runWithTemporaryFile("only-logs")).code).toBe(FAILED);
  });
});
