/** When a run of a challenge moves from virtual to real time, and when it must not. */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { type Challenge, OptionError, planRuns, withoutTargets } from "@gossip-glomers/engine";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { getChallenge } from "../src/challenges/results.fixture.ts";
import { createExecutor } from "../src/challenges/run/create-executor.ts";
import { createRunner, executePlan, type Runner } from "../src/challenges/run/execute-plan.ts";
import { runChallenge } from "../src/challenges/run/run-challenge.ts";
import type { ChallengeTask } from "../src/challenges/run/task.ts";
import { createTwoClockRunner } from "../src/challenges/run/two-clocks.ts";
import { Interruption } from "../src/cli/interruption.ts";
import { resolveSubject } from "../src/program/resolve-subject.ts";
import { fixture, glomers, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

/** Challenge 1 in a tenth of the time. Its smoke run has about 20 requests, and its official run about 100. */
const SHORT_ECHO: Challenge = {
  ...withoutTargets(getChallenge("1")),
  args: "-w echo --node-count 1 --time-limit 1 --rate 100 --recovery 0",
};

const TEST_ECHO = "test -w echo --node-count 1 --time-limit 1 --seed 1 --module node.mjs".split(" ");

function createFolder(files: Readonly<Record<string, string>>): string {
  const { path } = createDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
  return path;
}

/** @param onEcho - statements on line 5, which may use `count` and change `echo` */
function writeEcho(onEcho: string, setup = ""): string {
  return `import { createInterface } from "node:readline"; ${setup}
let count = 0;
createInterface({ input: process.stdin }).on("line", async (line) => {
  let { src, dest, body: { type, msg_id, echo } } = JSON.parse(line);
  if (type === "echo") { count += 1; ${onEcho} }
  if (!src.startsWith("c")) return;
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + "_ok", in_reply_to: msg_id, echo } }));
});`;
}

/** @param onEcho - the body of the handler, which gets `request` */
function writeServer(onEcho: string): string {
  return `const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
    export function server(node) { node.on(echo, async (request) => { ${onEcho} }); }`;
}

function createTask(row: Challenge, file: string, changes: Partial<ChallengeTask> = {}): ChallengeTask {
  return {
    row,
    subject: { kind: "module", file, args: [] },
    isGuess: false,
    seed: 1,
    testArguments: [],
    isOfficialOnly: false,
    isVirtualOnly: false,
    overlapsWith: "none",
    store: "store",
    storesPassingRuns: false,
    presentation: {
      colours: false,
      columns: 100,
      interactive: false,
      isVerbose: false,
      isOwnProgram: true,
      offersHint: false,
    },
    ...changes,
  };
}

function createContext(directory: string) {
  return {
    directory,
    interruption: new Interruption(() => {}),
    version: "0",
    isWorthShrinking: async () => false,
  };
}

async function runEcho(directory: string, file = "node.mjs", changes: Partial<ChallengeTask> = {}) {
  const notices: string[] = [];
  const result = await runChallenge(
    createTask(SHORT_ECHO, file, changes),
    createContext(directory),
    (progress) => {
      if (progress.notice !== undefined) notices.push(progress.notice);
    },
  );
  if (result.kind !== "decided") throw new Error(`the row has ended as ${result.kind}`);
  const moves = (result.movedRuns ?? []).map(({ run, cause }) => `${run}: ${cause}`);
  return { outcome: result.verdict.outcome, moves, notices, report: result.report };
}

/** Makes a row's runs in virtual time. `openRealTime` stands in for the other clock. */
async function runBesideStandIn(task: ChallengeTask, directory: string, openRealTime: () => Promise<Runner>) {
  const context = createContext(directory);
  const { signal } = context.interruption;
  const plan = planRuns(task.row, { isOfficialOnly: task.isOfficialOnly });
  const executor = createExecutor(task, await resolveSubject(task.subject, directory), context, () => {});
  const virtual = createRunner(task.row, plan, executor);
  const runner = createTwoClockRunner({ virtual, openRealTime, directory, signal, notify: () => {} });
  return executePlan(plan, runner, signal);
}

const forbidRealTime = () => Promise.reject(new Error("asked for real time"));

describe("a program that uses what virtual time lacks", () => {
  const USES_LOCKS = writeEcho('await navigator.locks.request("count", () => {});');

  it("moves the whole row if the first run needs it, and says why once", async () => {
    expect(await runEcho(createFolder({ "node.mjs": USES_LOCKS }))).toMatchObject({
      outcome: "passed",
      moves: ["smoke: lack", "official: lack"],
      notices: [
        "This part moves to real time. n0 uses navigator at node.mjs:5, which cannot work in virtual time.",
      ],
    });
  });

  it("moves only the later run that needs it", async () => {
    const node = writeEcho("if (count === 50) process.resourceUsage();");
    expect(await runEcho(createFolder({ "node.mjs": node }))).toMatchObject({
      outcome: "passed",
      moves: ["official: lack"],
      notices: [
        expect.stringMatching(/^The official run moves to real time\. n0 uses process\.resourceUsage/),
      ],
    });
  });

  it("still fails for a wrong reply, and --json names the move", async () => {
    const folder = createFolder({
      "node.mjs": writeEcho('try { new Blob([]); echo = "wrong"; } catch { return; }'),
    });
    const { code, out } = await glomers(folder, "challenges", "1", "--module", "node.mjs", "--json");
    const [test] = JSON.parse(out).tests;
    expect(test.movedRuns).toEqual([
      { run: "smoke", cause: "lack", reason: expect.stringContaining("Blob") },
    ]);
    expect(test.findings[0].headline).toContain("wrong");
    expect(test.again).toContain("--bin");
    expect(code).toBe(1);
  });

  it("is a bin in --json if it was our guess", async () => {
    const folder = createFolder({ "echo.mjs": writeEcho('new Blob([]); echo = "wrong"; /* "init_ok" */') });
    const { out } = await glomers(folder, "challenges", "1", "--json");
    expect(JSON.parse(out).tests[0].program).toMatchObject({
      kind: "bin",
      name: "node echo.mjs",
      origin: "guessed",
    });
  });

  it("is not judged under --virtual", async () => {
    const folder = createFolder({ "node.mjs": USES_LOCKS });
    const { code, out } = await glomers(folder, "challenges", "1", "--module", "node.mjs", "--virtual");
    expect([code, out]).toEqual([2, expect.stringMatching(/uses navigator.*--bin/s)]);
  });

  it("is not judged if it does not start as a process", async () => {
    const node = writeEcho("new Blob([]);", "if (process.env.PATH) process.exit(1);");
    expect(await runEcho(createFolder({ "node.mjs": node }))).toMatchObject({
      outcome: "not judged",
      moves: [],
    });
  });

  it("stays in virtual time under test, which names the other flag", async () => {
    const { code, err } = await glomers(createFolder({ "node.mjs": USES_LOCKS }), ...TEST_ECHO);
    expect([code, err]).toEqual([255, expect.stringMatching(/uses navigator at node\.mjs:5.*--bin/s)]);
  });

  it.each([
    'typeof navigator === "undefined"',
    '!("navigator" in globalThis)',
    "globalThis.navigator?.locks === undefined",
    "!process.resourceUsage",
  ])("finds it absent, without a warning, if it asks first: %s", async (isAbsent) => {
    const folder = createFolder({ "node.mjs": writeEcho(`if (!(${isAbsent})) navigator.crash();`) });
    const { code, out } = await glomers(folder, ...TEST_ECHO);
    expect([code, out]).toEqual([0, expect.not.stringContaining("WARNING")]);
  });

  it.each([
    'import("node:fs/promises").then((fs) => fs.stat("."))',
    'crypto.subtle.digest("SHA-256", new Uint8Array())',
  ])("moves if it is a server that waits for real I/O: %s", async (operation) => {
    const folder = createFolder({
      "server.mjs": writeServer(`await ${operation}; return { echo: request.echo };`),
    });
    const result = await runEcho(folder, "server.mjs", { isOfficialOnly: true });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: lack"] });
  });

  it("is not a server that only forgets to reply", async () => {
    const folder = createFolder({
      "server.mjs": writeServer("await node.sleep(5); await new Promise(() => {});"),
    });
    expect(await runEcho(folder, "server.mjs")).toMatchObject({ outcome: "failed", moves: [], notices: [] });
  });

  it("runs as a process in TypeScript that Node alone cannot run", async () => {
    const files = { "node.ts": writeEcho("new Blob([Kind.A]);", 'import { Kind } from "./kind";') };
    const folder = createFolder({ ...files, "kind.ts": 'export enum Kind { A = "a" }' });
    const result = await runEcho(folder, "node.ts", { isOfficialOnly: true });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: lack"] });
  });

  it.skipIf(!hasGo)(
    "runs natively in Go that does not compile to WebAssembly",
    { timeout: GO_BUILD_TIMEOUT_MS },
    async () => {
      const folder = createDirectory().path;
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
      await runEcho(createFolder({ "node.mjs": node }), "node.mjs", { isOfficialOnly: true }),
    ).toMatchObject({
      outcome: "passed",
      moves: ["official: crash"],
      notices: [expect.stringMatching(/^This part moves to real time\. Only in virtual time: n0 /)],
    });
  });

  it("keeps its report from virtual time if it crashes as a process too", async () => {
    const { report, ...result } = await runEcho(createFolder({ "node.mjs": writeEcho("echo.no.such;") }));
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.again).toContain("--module");
  });

  it("fails if only the official run is long enough for its bug", async () => {
    const folder = createFolder({ "node.mjs": writeEcho("if (count === 50) echo.no.such;") });
    // On a busy machine, one second of real time may have fewer than 50 requests. The crash ends a longer run early.
    const row = { ...SHORT_ECHO, args: "-w echo --node-count 1 --time-limit 10 --rate 100 --recovery 0" };
    const { report, ...result } = await runEcho(folder, "node.mjs", { row });
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.again).toContain("--time-limit 10");
  });

  it("gets no second chance if only some seeds make it crash", async () => {
    // The first number is 0.36 with seed 3, and 0.71 with seed 1.
    const folder = createFolder({
      "node.mjs": writeEcho("if (count === 1 && Math.random() < 0.5) echo.no.such;"),
    });
    const task = createTask(SHORT_ECHO, "node.mjs", { isOfficialOnly: true, seed: 3 });
    const runs = await runBesideStandIn(task, folder, forbidRealTime);
    expect(runs.map(({ evidence }) => evidence.problem)).toEqual(["crash"]);
  });

  it("keeps the line of an endless loop, which only silences a process", async () => {
    vi.stubEnv("GLOMERS_STEP_SECONDS", "0.5");
    onTestFinished(() => void vi.unstubAllEnvs());
    // As a process, the node sleeps, and so leaves the processor to other tests.
    const folder = createFolder({ "node.mjs": writeEcho("if (process.env.PATH) return; for (;;);") });
    const { report, ...result } = await runEcho(folder, "node.mjs", { isOfficialOnly: true });
    expect(result).toEqual({ outcome: "failed", moves: [], notices: [] });
    expect(report.text).toContain("node.mjs:5");
  });

  it("gets no second chance if only a fault makes it crash", async () => {
    // n0 exits if it hears nothing from n1 for a second.
    const heartbeats = `let timer;
      function onPeer() { clearTimeout(timer); timer = setTimeout(() => process.exit(1), 1000); }
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (src === "n1") onPeer();
        if (dest === "n1" && body.type === "init") setInterval(() => console.log('{"src":"n1","dest":"n0","body":{"type":"beat"}}'), 100);
      });`;
    const folder = createFolder({ "node.mjs": writeEcho("", heartbeats) });
    const row = {
      ...SHORT_ECHO,
      args: "-w echo --node-count 2 --time-limit 5 --nemesis partition --nemesis-interval 2",
    };
    const runs = await runBesideStandIn(
      createTask(row, "node.mjs", { isOfficialOnly: true }),
      folder,
      forbidRealTime,
    );
    expect(runs.map(({ evidence }) => evidence.problem)).toEqual(["crash"]);
  });
});

describe("the budget", () => {
  const KAFKA = withoutTargets(getChallenge("5b"));

  it("ends the official run of a naive log in JavaScript, and no hard run", async () => {
    const task = createTask(KAFKA, fixture("one-key-log/node.mjs"));
    expect(await findFirstMovedRun(task, createDirectory().path)).toBe("official");
  });

  it.skipIf(!hasGo)("does the same in Go", { timeout: GO_BUILD_TIMEOUT_MS }, async () => {
    const folder = createDirectory().path;
    await glomers(folder, "new", "mine", "--lang", "go", "-w", "kafka");
    copyFileSync(fixture("one-key-log/main.go"), join(folder, "mine/main.go"));
    expect(await findFirstMovedRun(createTask(KAFKA, "mine"), folder)).toBe("official");
  });

  /** A real run would take half a minute, so the row ends where it would begin. */
  function findFirstMovedRun(task: ChallengeTask, directory: string): Promise<unknown> {
    const realTime: Runner = { execute: ({ name }) => Promise.reject(name), close: async () => {} };
    return runBesideStandIn(task, directory, async () => realTime).catch((name: unknown) => name);
  }

  /** Only its first message is large, so that the projection is over the budget, and the run is not. */
  const STARTS_HEAVILY = writeEcho(
    'if (count === 1) console.log(JSON.stringify({ src: dest, dest, body: { type: "pad", pad: "x".repeat(2 ** 24) } }));',
  );

  it("moves a run, which then passes in real time", async () => {
    const result = await runEcho(createFolder({ "node.mjs": STARTS_HEAVILY }), "node.mjs", {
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
    const result = await runEcho(createFolder({ "server.mjs": server }), "", {
      subject,
      isOfficialOnly: true,
    });
    expect(result).toMatchObject({ outcome: "passed", moves: ["official: budget"] });
  });

  it("does not apply under --virtual", async () => {
    const changes = { isOfficialOnly: true, isVirtualOnly: true };
    const result = await runEcho(createFolder({ "node.mjs": STARTS_HEAVILY }), "node.mjs", changes);
    expect(result).toMatchObject({ outcome: "passed", moves: [] });
  });

  it("leaves a row not judged under --virtual if its run outgrows the limit on stdout", async () => {
    const folder = createFolder({ "node.mjs": writeEcho('process.stdout.write(" ".repeat(2 ** 22));') });
    const row = { ...SHORT_ECHO, args: "-w echo --node-count 1 --time-limit 20 --rate 5" };
    const result = await runEcho(folder, "node.mjs", { row, isOfficialOnly: true, isVirtualOnly: true });
    expect(result).toMatchObject({
      outcome: "not judged",
      report: { text: expect.stringContaining("256 MB") },
    });
  });

  it("does not apply to a program that cannot be built as a process", async () => {
    const task = createTask(SHORT_ECHO, "node.mjs", { isOfficialOnly: true });
    const folder = createFolder({ "node.mjs": STARTS_HEAVILY });
    const runs = await runBesideStandIn(task, folder, () =>
      Promise.reject(new OptionError("does not compile")),
    );
    expect(runs.map(({ evidence }) => evidence.status)).toEqual(["valid"]);
  });

  it.each([
    ["3b", "ping-pong"],
    ["3b", "flood"],
  ])("leaves a storm in the official run of %s to virtual time: %s", async (id, mode) => {
    const subject = { kind: "module", file: fixture("subtle-nodes.mjs"), args: [mode] } as const;
    const task = createTask(withoutTargets(getChallenge(id)), "", { subject, isOfficialOnly: true });
    const [run] = await runBesideStandIn(task, createDirectory().path, forbidRealTime);
    expect(run?.run.outcome).toMatchObject({ judged: { interrupted: expect.stringContaining("storm") } });
  });
});
