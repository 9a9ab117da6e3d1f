/** Tests when a challenge run moves from virtual to real time, and how the move is reported. */
import { copyFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withoutTargets } from "@gossip-glomers/challenges";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { createProgram } from "@gossip-glomers/programs/program";
import { makeRuns } from "@gossip-glomers/runner/parts/make-runs";
import type { PartTask } from "@gossip-glomers/runner/parts/task";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { notifyOnStderr } from "../../src/program/surroundings.ts";
import { fixture, glomers } from "../utils/glomers.ts";
import {
  createContext,
  createTask,
  forbidRealTime,
  runBesideStandIn,
  runEcho,
  SHORT_ECHO,
  STARTS_HEAVILY,
  USES_LOCKS,
  writeEcho,
  writeServer,
} from "../utils/move-to-real-time.ts";

describe("a program that uses what virtual time lacks", () => {
  it("moves the whole part if the first run needs it, and says why once", async () => {
    expect(await runEcho(createProject({ "node.mjs": USES_LOCKS }))).toMatchObject({
      outcome: "passed",
      moves: ["smoke: lack", "official: lack"],
      notices: [
        "This part is rerun in real time. n0 uses navigator at node.mjs:5, which cannot work in virtual time.",
      ],
    });
  });

  it("moves only the later run that needs it", async () => {
    const node = writeEcho("if (count === 50) process.resourceUsage();");
    expect(await runEcho(createProject({ "node.mjs": node }))).toMatchObject({
      outcome: "passed",
      moves: ["official: lack"],
      notices: [
        expect.stringMatching(/^The official test is rerun in real time\. n0 uses process\.resourceUsage/),
      ],
    });
  });

  it("is a bin in --json if it was our guess", async () => {
    const folder = createProject({
      "echo.mjs": writeEcho('new Headers([]); echo = "wrong"; /* "init_ok" */'),
    });
    const { out } = await glomers(folder, "challenges", "1", "--json");
    expect(JSON.parse(out).tests[0].program).toMatchObject({
      kind: "bin",
      name: "node echo.mjs",
      origin: "guessed",
    });
  });

  it("is not judged if it does not start as a process", async () => {
    const node = writeEcho("new Headers([]);", "if (process.env.PATH) process.exit(1);");
    expect(await runEcho(createProject({ "node.mjs": node }))).toMatchObject({
      outcome: "not judged",
      moves: [],
    });
  });

  it("moves if it is a server that waits for real I/O", async () => {
    const operation = 'crypto.subtle.digest("SHA-256", new Uint8Array())';
    const folder = createProject({
      "server.mjs": writeServer(`await ${operation}; return { echo: request.echo };`),
    });
    const result = await runEcho(folder, "server.mjs", { isOfficialOnly: true });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: lack"] });
  });

  it("runs as a process in TypeScript that Node alone cannot run", async () => {
    const files = {
      "node.ts": writeEcho("new Headers({ kind: Kind.A });", 'import { Kind } from "./kind";'),
    };
    const folder = createProject({ ...files, "kind.ts": 'export enum Kind { A = "a" }' });
    const result = await runEcho(folder, "node.ts", { isOfficialOnly: true });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: lack"] });
  });

  it.skipIf(!hasGo)(
    "runs natively in Go that does not compile to WebAssembly",
    { timeout: GO_BUILD_TIMEOUT_MS },
    async () => {
      const folder = createProject({});
      await glomers(folder, "new", "mine", "--lang", "go", "-w", "echo");
      writeFileSync(join(folder, "mine/lock.go"), 'package main\nimport "syscall"\nvar _ = syscall.Flock\n');
      expect(await runEcho(folder, "mine", { isOfficialOnly: true })).toMatchObject({
        outcome: "passed",
        moves: ["official: lack"],
        notices: [expect.stringContaining("not for WebAssembly")],
      });
    },
  );
});

describe("a node that crashes in virtual time", () => {
  it("moves if it starts as a process", async () => {
    const node = writeEcho("", 'process.env.PATH.split(":");');
    expect(
      await runEcho(createProject({ "node.mjs": node }), "node.mjs", { isOfficialOnly: true }),
    ).toMatchObject({
      outcome: "passed",
      moves: ["official: crash"],
      notices: [expect.stringMatching(/^This part is rerun in real time\. Only in virtual time: n0 /)],
    });
  });

  it("keeps its report from virtual time if it crashes as a process too", async () => {
    const { report, ...result } = await runEcho(createProject({ "node.mjs": writeEcho("echo.no.such;") }));
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.again).toContain("--module");
  });

  it("fails if only the official test is long enough for its bug", async () => {
    const folder = createProject({ "node.mjs": writeEcho("if (count === 50) echo.no.such;") });
    const { report, ...result } = await runEcho(folder);
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.again).toContain("--rate 100");
  });

  it("is not judged if its process is too slow to get as far as the crash", async () => {
    const beSlowAsProcess = "if (process.env.PATH) await new Promise((resolve) => setTimeout(resolve, 100));";
    const folder = createProject({
      "node.mjs": writeEcho(`${beSlowAsProcess} if (count === 30) echo.no.such;`),
    });
    const result = await runEcho(folder, "node.mjs", { isOfficialOnly: true });
    expect(result).toMatchObject({ outcome: "not judged", moves: [], notices: [] });
  });

  it("moves if it crashes only in its recovery, although the process begins fewer operations", async () => {
    const beSlowAsProcess = "if (process.env.PATH) await new Promise((resolve) => setTimeout(resolve, 100));";
    // Only the official test sends that many requests.
    const crashLater = "setTimeout(() => count > 50 && process.env.PATH.length, 1_500);";
    const node = writeEcho(beSlowAsProcess, crashLater);
    const part = {
      ...SHORT_ECHO,
      args: "-w echo --node-count 1 --time-limit 1 --rate 100 --recovery 1",
    };
    const result = await runEcho(createProject({ "node.mjs": node }), "node.mjs", { part });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: crash"] });
  });

  it("keeps the line of an endless loop, which only silences a process", async () => {
    vi.stubEnv("GLOMERS_STEP_SECONDS", "0.5");
    onTestFinished(() => void vi.unstubAllEnvs());
    // As a process, the node idles instead of looping, to leave the CPU free for other tests.
    const folder = createProject({ "node.mjs": writeEcho("if (process.env.PATH) return; for (;;);") });
    const { report, ...result } = await runEcho(folder, "node.mjs", { isOfficialOnly: true });
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.text).toContain("node.mjs:5");
  });
});

describe("a pass in virtual time", () => {
  const asProcess = (statement: string): string => `if (process.env.PATH) ${statement}`;

  it.each([
    ["does not start", writeEcho("", asProcess("process.exit(1);"))],
    ["prints a malformed line", writeEcho(asProcess('console.log("debug");'))],
    ["gives a wrong answer", writeEcho(asProcess('echo = "wrong";'))],
    ["never answers", writeEcho(asProcess("return;"))],
  ])("is overturned by a process that %s", async (_, node) => {
    const { outcome, moves, report } = await runEcho(createProject({ "node.mjs": node }));
    expect([outcome, moves, report.again]).toEqual(["failed", [], expect.stringContaining("--bin")]);
  });

  it("stands if its process is merely slow", async () => {
    const node = writeEcho(asProcess("await new Promise((resolve) => setTimeout(resolve, 700));"));
    expect(await runEcho(createProject({ "node.mjs": node }))).toMatchObject({
      outcome: "passed",
      report: { notes: [] },
    });
  });

  it("stands, with a note, if it is our launcher that may have failed", async () => {
    const folder = createProject({ "node.ts": writeEcho("", asProcess("process.exit(1);")) });
    expect(await runEcho(folder, "node.ts")).toMatchObject({
      outcome: "passed",
      report: { notes: [expect.stringMatching(/^not tested: /)] },
    });
  });

  const lacksExtension = { "node.mjs": writeEcho("", 'import "./util";'), "util.mjs": "" };

  it.each([
    ["has no extension", lacksExtension],
    ["has no attribute", { "node.mjs": writeEcho("", 'import data from "./a.json";'), "a.json": "{}" }],
  ])("is overturned if nothing builds the program, and an import %s", async (_, files) => {
    expect(await runEcho(createProject(files))).toMatchObject({ outcome: "failed" });
  });

  it("is overturned by a process that only reads the files of its package", async () => {
    const setup = 'import { readFileSync } from "node:fs"; readFileSync(new URL("a.json", import.meta.url));';
    const node = writeEcho(asProcess('echo = "wrong";'), setup);
    expect(await runEcho(createProject({ "node.mjs": node, "a.json": "{}" }))).toMatchObject({
      outcome: "failed",
    });
  });

  describe("of nodes that gossip", () => {
    const part = {
      ...withoutTargets(getPart("3b")),
      args: "-w broadcast --node-count 2 --time-limit 1 --rate 20 --recovery 4",
    };

    function runGossip(periodMs: number, beforeGossip: string) {
      const node = `import { createInterface } from "node:readline";
        const values = new Set();
        const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
        function gossip(src) {
          ${beforeGossip}
          send(src, src === "n0" ? "n1" : "n0", { type: "gossip", values: [...values] });
        }
        createInterface({ input: process.stdin }).on("line", (line) => {
          const { src, dest, body } = JSON.parse(line);
          if (body.type === "gossip") return body.values.forEach((value) => values.add(value));
          if (body.type === "init") setInterval(gossip, ${periodMs}, dest);
          if (body.type === "broadcast") values.add(body.message);
          const messages = body.type === "read" ? [...values] : undefined;
          send(dest, src, { type: body.type + "_ok", in_reply_to: body.msg_id, messages });
        });`;
      return runEcho(createProject({ "node.mjs": node }), "node.mjs", { part });
    }

    it("is overturned by a process that loses values, and logs nothing", async () => {
      const { outcome, report } = await runGossip(500, asProcess("return;"));
      expect([outcome, report.again]).toEqual(["failed", expect.stringContaining("--bin")]);
    });

    it("stands if their period is longer than the short recovery", async () => {
      expect(await runGossip(3_000, "")).toMatchObject({ outcome: "passed", report: { notes: [] } });
    });
  });

  it("stands, with a note, if a bundler may be meant to load the program", async () => {
    const folder = createProject({
      ...lacksExtension,
      "package.json": '{"devDependencies":{"esbuild":"*"}}',
    });
    expect(await runEcho(folder)).toMatchObject({
      outcome: "passed",
      report: { notes: [expect.stringMatching(/^not tested: /)] },
    });
  });

  it("gets no process that would delete a file which its simulated disk lacks", async () => {
    const setup =
      'import { rmSync } from "node:fs"; rmSync(new URL("old.log", import.meta.url), { force: true });';
    const folder = createProject({ "node.mjs": writeEcho("", setup), "old.log": "" });
    expect(await runEcho(folder)).toMatchObject({
      outcome: "passed",
      report: { notes: [expect.stringMatching(/^not tested: /)] },
    });
    expect(readdirSync(folder)).toContain("old.log");
  });

  it("is confirmed by a process whose files stay out of the owner's folder", async () => {
    const node = writeEcho('appendFileSync("log", "x");', 'import { appendFileSync } from "node:fs";');
    const folder = createProject({ "node.mjs": node });
    expect(await runEcho(folder)).toMatchObject({ outcome: "passed", report: { notes: [] } });
    expect(readdirSync(folder)).toEqual(["node.mjs"]);
  });
});

describe("the budget", () => {
  const KAFKA = withoutTargets(getPart("5b"));

  it("ends the official test of a naive log in JavaScript, and no extra test", async () => {
    const task = createTask(KAFKA, fixture("one-key-log/node.mjs"));
    expect(await findFirstMovedRun(task, createProject({}))).toBe("official test");
  });

  it.skipIf(!hasGo)("does the same in Go", { timeout: GO_BUILD_TIMEOUT_MS }, async () => {
    const folder = createProject({});
    await glomers(folder, "new", "mine", "--lang", "go", "-w", "kafka");
    copyFileSync(fixture("one-key-log/main.go"), join(folder, "mine/main.go"));
    expect(await findFirstMovedRun(createTask(KAFKA, "mine"), folder)).toBe("official test");
  });

  /** Stops the part just before its first run in real time, because that run would take half a minute. */
  async function findFirstMovedRun(task: PartTask, directory: string): Promise<string | undefined> {
    let stage: string | undefined;
    const program = {
      ...createProgram(task.subject, { directory, notify: notifyOnStderr }),
      loadProcess: forbidRealTime,
    };
    const execution = makeRuns(task, program, createContext(directory), (progress) => {
      stage = progress.stage;
    });
    await expect(execution).rejects.toThrow("asked for real time");
    return stage;
  }

  it("moves a run, which then passes in real time", async () => {
    const result = await runEcho(createProject({ "node.mjs": STARTS_HEAVILY }), "node.mjs", {
      isOfficialOnly: true,
    });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: budget"] });
  });

  it("moves a run of a module that exports a server, with its arguments", async () => {
    const server = `const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
      const pad = { ...echo, type: "pad", replyType: "pad_ok" };
      export const options = { works: { type: "boolean", default: false, description: "" } };
      export const createServer = ({ works }) => (node) => {
        let count = 0;
        node.on(pad, () => {});
        node.on(echo, (request) => {
          if (++count === 1) node.send(node.id, pad, { pad: "x".repeat(2 ** 24) });
          return { echo: works ? request.echo : "wrong" };
        });
      };
      export const server = createServer({ works: false });`;
    const subject = { kind: "module", file: "server.mjs", args: ["--works"] } as const;
    const result = await runEcho(createProject({ "server.mjs": server }), "", {
      subject,
      isOfficialOnly: true,
    });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: budget"] });
  });

  it("leaves a part not judged under --virtual if its run outgrows the limit on stdout", async () => {
    const folder = createProject({ "node.mjs": writeEcho('process.stdout.write(" ".repeat(2 ** 22));') });
    const part = { ...SHORT_ECHO, args: "-w echo --node-count 1 --time-limit 20 --rate 5" };
    const result = await runEcho(folder, "node.mjs", { part, isOfficialOnly: true, isVirtualOnly: true });
    expect(result).toMatchObject({
      outcome: "not judged",
      report: { text: expect.stringContaining("256 MB") },
    });
  });

  it.each([
    ["3b", "ping-pong"],
    ["3b", "flood"],
  ])("leaves a storm in the official test of %s to virtual time: %s", async (id, mode) => {
    const subject = { kind: "module", file: fixture("subtle-nodes.mjs"), args: [mode] } as const;
    const task = createTask(withoutTargets(getPart(id)), "", { subject, isOfficialOnly: true });
    const [run] = await runBesideStandIn(task, createProject({}), forbidRealTime);
    expect(run?.run.outcome).toMatchObject({ judged: { interrupted: expect.stringContaining("storm") } });
  });
});
