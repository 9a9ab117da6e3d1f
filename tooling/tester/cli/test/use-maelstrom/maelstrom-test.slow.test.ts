/** `glomers maelstrom test` on a stand-in for Maelstrom: verdicts, crashes, missing tools and Ctrl-C. */

import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { describe, expect, it } from "vitest";
import { writeRunWithoutGraphs } from "../utils/corpus.ts";
import {
  type EnvOverrides,
  fixture,
  glomers,
  glomersWithEnv,
  isAlive,
  spawnGlomers,
  useTempDirectories,
  waitFor,
} from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_WORD, expectShown, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

const launcher = fixture("stand-in-maelstrom.mjs");
const valid = join(MAELSTROM_RUNS, "echo/012");
const invalid = join(MAELSTROM_RUNS, "echo/015");
const echo = ["-w", "echo", "--node-count", "2", "--time-limit", "1", "--bin", fixture("misbehave.mjs")];

function replayEnv(folder: string, more: EnvOverrides = {}): EnvOverrides {
  return {
    GLOMERS_MAELSTROM: launcher,
    STAND_IN_REPLAY: folder,
    STAND_IN_SECONDS: "0.1",
    STAND_IN_TIMEOUT: String(HANG_TIMEOUT_MS / 1000),
    ...more,
  };
}

async function run(env: EnvOverrides, ...args: readonly string[]) {
  const directory = createDirectory();
  const finished = await glomersWithEnv(env, directory.path, "maelstrom", "test", ...args);
  const latest = join(directory.path, "store", "latest");
  return { ...finished, directory, latest };
}

/** Returns what `glomers check` says of the run that Maelstrom has stored. */
async function check(directory: string) {
  return JSON.parse((await glomers(directory, "check", "store/latest", "--json")).out);
}

describe.concurrent("a finished run", () => {
  it("exits with Maelstrom's code, and keeps its store, links and output", async () => {
    const { code, out, err, latest, directory } = await run(replayEnv(valid), ...echo, "--", "never");
    expect([code, err]).toEqual([0, ""]);
    expect(out).toMatch(/^(Maelstrom {3}.*\n){2}Maelstrom {3}.*\b0 s\b.*\b1 s/);
    expect(out).toMatch(/^VALID +Maelstrom/m);
    expect(out).toMatch(/^Stored +The run was saved as VALID\./m);
    expect(await check(directory.path)).toMatchObject({ valid: true, agrees: true });
    expect(out).not.toContain("Relative time begins now");
    expect(readlinkSync(latest)).toMatch(/^echo\/\d{8}T/);
    expect(readFileSync(join(latest, "output.log"), "utf8")).toMatch(
      /WARNING: abs[\s\S]*Everything looks good!/,
    );
    expect(readdirSync(join(directory.path, "store")).sort()).toEqual([
      ".gitignore",
      "current",
      "echo",
      "latest",
    ]);
  });

  it("shows our findings if it is invalid", async () => {
    const { code, out, directory } = await run(replayEnv(invalid), ...echo, "--", "never");
    expect(code).toBe(1);
    expect(out).toMatch(/^INVALID +Maelstrom/m);
    const [lead = ""] = /\n\nINVALID .*/.exec(out) ?? [];
    expectShown(lead, await check(directory.path), "echo-refused");
  });

  it("explains an unknown verdict that a missing gnuplot caused", async () => {
    const folder = join(createDirectory().path, "replayed");
    writeRunWithoutGraphs(folder);
    const { code, out } = await run(replayEnv(folder), ...echo, "--", "never");
    expect(code).toBe(2);
    expect(out).toMatch(/^UNKNOWN +Maelstrom .*gnuplot/m);
    expect(out).toMatch(/\nVALID {4}echo .*store\//);
    expect(out).toMatch(/^Stored +UNKNOWN: no verdict to compare with/m);
    expect(out).toMatch(toPattern(phrase("excuse-no-graphs")));
  });

  it("warns of a muted node and quotes its line, even if it is valid", async () => {
    const directory = createDirectory();
    const log = join(directory.path, "muted.log");
    writeFileSync(
      log,
      "2026-01-01 00:00:00,000{GMT}\tWARN\t[n1 stdout] maelstrom.process: Error!\nclojure.lang.ExceptionInfo: Node n1 printed a line to STDOUT which was not well-formed JSON:\ngot an echo\nDid you mean to encode this line as JSON?\n\tat maelstrom.process$parse_msg.invoke(process.clj:1)\n",
    );
    const { code, out } = await run(replayEnv(valid, { STAND_IN_LOG: log }), ...echo, "--", "never");
    expect(code).toBe(0);
    expect(out).toMatch(/WARNING {2}n1 .*stdout/);
    expect(out).toMatch(toPattern(phrase("step-prints", { node: "n1", excerpt: '"got an echo"' })));
    expect(out).toMatch(toPattern(phrase("advice-maelstrom-mutes-node")));
  });

  it("prints all output with --verbose, and creates only the folder that --store names", async () => {
    const { code, out, directory } = await run(
      replayEnv(valid),
      ...echo,
      "--verbose",
      "--store",
      "runs",
      "--",
      "never",
    );
    expect(code).toBe(0);
    expect(out).toContain("jepsen.core Relative time begins now");
    expect(readdirSync(directory.path)).toEqual(["runs"]);
    expect(existsSync(join(directory.path, "runs", "latest", "results.edn"))).toBe(true);
  });
});

describe.concurrent("--summary", () => {
  async function runWithSummary(env: EnvOverrides, ...args: readonly string[]) {
    const { code, directory } = await run(env, ...echo, "--summary", "out/summary.md", ...args);
    return {
      code,
      path: directory.path,
      text: readFileSync(join(directory.path, "out", "summary.md"), "utf8"),
    };
  }

  it("has the command line, the verdict, and our findings", async () => {
    const { code, path, text } = await runWithSummary(replayEnv(invalid), "--", "never", "a b");
    expect(code).toBe(1);
    expect(text).toMatch(/^### Maelstrom\n\n```text\nmaelstrom test -w echo .* -- never 'a b'\n```\n/);
    expect(text).toMatch(/^INVALID +Maelstrom/m);
    expectShown(text, await check(path), "echo-refused");
  });

  it("is written even if Maelstrom reaches no verdict", async () => {
    const { code, text } = await runWithSummary(replayEnv(valid, { STAND_IN_DIES: "134" }));
    expect(code).toBe(255);
    expect(text).toContain("OutOfMemoryError: Java heap space");
  });
});

describe.concurrent("a node's child process", () => {
  it("is killed after the run, although Maelstrom kills only the node", async () => {
    const directory = createDirectory();
    const pid = join(directory.path, "pid");
    const script = join(directory.path, "node.sh");
    writeFileSync(
      script,
      `#!/bin/sh\nsleep 600 &\necho $! > ${pid}\nexec ${process.execPath} ${fixture("misbehave.mjs")} never\n`,
      { mode: 0o755 },
    );
    const { code } = await run(replayEnv(valid), "-w", "echo", "--node-count", "1", "--bin", script);
    expect(code).toBe(0);
    const left = Number(readFileSync(pid, "utf8"));
    await waitFor(() => expect(isAlive(left)).toBe(false));
  });
});

describe.concurrent("a run without a verdict", () => {
  it("exits with 255 and shows the output of a node that exited", async () => {
    const { code, out } = await run(
      replayEnv(join(MAELSTROM_RUNS, "defects/echo--exits-3")),
      ...echo,
      "--",
      "exit",
    );
    expect(code).toBe(255);
    const crash = render(phrase("maelstrom-crashed-on-exit", { node: ANY_WORD, status: String(ANY_NUMBER) }));
    expect(out).toMatch(toPattern(`FAILED ${crash}`, `UNKNOWN ${crash}`, "stderr: cannot go on"));
    expect(out).toMatch(/^Stored .*results\.edn/m);
  });

  it("names a node that did not reply to init", async () => {
    const directory = createDirectory();
    const silent = join(directory.path, "silent.sh");
    writeFileSync(silent, "#!/bin/sh\nexec cat > /dev/null\n", { mode: 0o755 });
    const env = replayEnv(valid, { STAND_IN_TIMEOUT: "1" });
    const { code, out } = await run(env, "-w", "echo", "--node-count", "1", "--bin", silent);
    expect(code).toBe(255);
    expect(out).toMatch(toPattern(phrase("maelstrom-crashed-on-init", { node: "n0" })));
    expect(out).toMatch(/^Run +echo in store\/echo\/\S+: /m);
  });

  it("shows the stderr of a node that could not start", async () => {
    const directory = createDirectory();
    const broken = join(directory.path, "broken.sh");
    writeFileSync(broken, "#!/bin/sh\nexec no-such-interpreter\n", { mode: 0o755 });
    // The stand-in ends this run only when its wait for the reply to init times out.
    const env = replayEnv(valid, { STAND_IN_TIMEOUT: "10" });
    const { code, out } = await run(env, "-w", "echo", "--node-count", "1", "--bin", broken);
    expect(code).toBe(255);
    expect(out).toMatch(/\n\nStderr {6}n0: .*no-such-interpreter/);
  });

  it("exits with 254 and quotes Maelstrom if it rejects the arguments", async () => {
    const { code, out } = await run(replayEnv(valid), ...echo, "--brand-new", "3", "-w", "nosuch");
    expect(code).toBe(254);
    expect(out).toMatch(/^FAILED .*\b254\b/m);
    expect(out).toContain('Unknown option: "--brand-new"');
    expect(out).toContain('Failed to validate "-w nosuch": Must be one of broadcast, echo');
  });

  it("quotes and keeps the output of a JVM that crashed", async () => {
    const { code, out, directory } = await run(replayEnv(valid, { STAND_IN_DIES: "134" }), ...echo);
    expect(code).toBe(255);
    expect(out).toMatch(/FAILED {3}.*\b134\b[\s\S]*OutOfMemoryError: Java heap space/);
    const [file = ""] = readdirSync(join(directory.path, "store")).filter((name) => name !== ".gitignore");
    expect(out).toContain(`Output   store/${file}`);
    expect(readFileSync(join(directory.path, "store", file), "utf8")).toContain("Java heap space");
  });
});

describe.concurrent("an interrupted run", () => {
  async function startLongRun(mode: string) {
    const directory = createDirectory();
    const pids = join(directory.path, "pids");
    const jvms = join(directory.path, "jvms");
    for (const folder of [pids, jvms]) mkdirSync(folder);
    const env = replayEnv(valid, { STAND_IN_SECONDS: "600", STAND_IN_STARTS: jvms });
    const args = ["maelstrom", "test", ...echo, "--", mode, "--pids", pids];
    const running = spawnGlomers(directory.path, args, undefined, env);
    const started = () => [...readdirSync(pids), ...readdirSync(jvms)].map(Number);
    await waitFor(() => expect(started()).toHaveLength(3));
    const log = join(directory.path, "store", "current", "jepsen.log");
    await waitFor(() => expect(readFileSync(log, "utf8")).toContain("Relative time"));
    return { directory, running, all: started() };
  }

  it.each<[NodeJS.Signals, number]>([
    ["SIGINT", 130],
    ...includeIfNightly<[NodeJS.Signals, number]>(["SIGTERM", 143]),
  ])("kills all processes on %s, and keeps the output", async (signal, code) => {
    const { running, all, directory } = await startLongRun("never");
    running.kill(signal);
    const finished = await running.finished;
    expect(finished.code).toBe(code);
    expect(finished.out).toMatch(new RegExp(`^UNKNOWN .*${signal}`, "m"));
    await waitFor(() => expect(all.filter(isAlive)).toEqual([]));
    const kept = /Output {3}(\S+)/.exec(finished.out)?.[1] ?? "";
    expect(readFileSync(join(directory.path, kept), "utf8")).toContain("Relative time begins now");
  });

  it("kills processes that ignore SIGTERM", async () => {
    const directory = createDirectory();
    const pid = join(directory.path, "pid");
    const script = join(directory.path, "node.sh");
    writeFileSync(
      script,
      `#!/bin/sh\ntrap "" TERM\nsleep 600 &\necho $! > ${pid}\nexec ${process.execPath} ${fixture("misbehave.mjs")} never\n`,
      { mode: 0o755 },
    );
    const args = ["maelstrom", "test", "-w", "echo", "--node-count", "1", "--bin", script];
    const running = spawnGlomers(
      directory.path,
      args,
      undefined,
      replayEnv(valid, { STAND_IN_SECONDS: "600" }),
    );
    await waitFor(() => expect(readFileSync(pid, "utf8")).toMatch(/\d\n/));
    running.kill("SIGTERM");
    expect((await running.finished).code).toBe(143);
    await waitFor(() => expect(isAlive(Number(readFileSync(pid, "utf8")))).toBe(false));
  });

  it("kills all processes on a repeated SIGINT, too", async () => {
    const { running, all } = await startLongRun("never");
    running.kill("SIGINT");
    running.kill("SIGINT");
    expect((await running.finished).code).toBe(130);
    await waitFor(() => expect(all.filter(isAlive)).toEqual([]));
  });
});
