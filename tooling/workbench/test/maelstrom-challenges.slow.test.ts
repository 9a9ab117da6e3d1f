/** `glomers maelstrom challenges` on a stand-in for Maelstrom, in a temporary workspace. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  type EnvOverrides,
  fixture,
  glomersWithEnv,
  isAlive,
  repeatWhileBusy,
  spawnGlomers,
  type TempDirectory,
  useTempDirectories,
  waitFor,
} from "./glomers.ts";
import { SAMPLE } from "./stored-runs.ts";

const createDirectory = useTempDirectories();

/** Creates a workspace that solves echo and unique-ids. Each node records its process id in `pids`. */
function createWorkspace(): { readonly directory: TempDirectory; readonly pids: string } {
  const directory = createDirectory();
  const pids = join(directory.path, "pids");
  mkdirSync(pids);
  for (const challenge of ["echo", "unique-ids"]) {
    const folder = join(directory.path, "packages", challenge);
    mkdirSync(folder, { recursive: true });
    const args = ["never", "--pids", pids];
    const rows = { [challenge === "echo" ? "1" : "2"]: { args } };
    writeFileSync(join(folder, "package.json"), JSON.stringify({ bin: "bin.sh", glomers: { rows } }));
    const program = `#!/bin/sh\nexec ${process.execPath} ${fixture("misbehave.mjs")} "$@"\n`;
    writeFileSync(join(folder, "bin.sh"), program, { mode: 0o755 });
  }
  return { directory, pids };
}

function replayEnv(runs: Readonly<Record<string, string>>, more: EnvOverrides = {}): EnvOverrides {
  const folders = Object.fromEntries(Object.entries(runs).map(([name, run]) => [name, join(SAMPLE, run)]));
  return {
    GLOMERS_MAELSTROM: fixture("stand-in-maelstrom.mjs"),
    STAND_IN_REPLAY: JSON.stringify(folders),
    STAND_IN_SECONDS: "0.1",
    ...more,
  };
}

describe.concurrent("glomers maelstrom challenges", () => {
  it("reports verdicts, metrics and our findings, in the terminal and in files", async () => {
    const { directory } = createWorkspace();
    const env = replayEnv({ echo: "echo/012", "unique-ids": "unique-ids/004" });
    const outputOptions = ["--json", "out/results.json", "--summary", "out/summary.md"];
    // This command exits with 2 only if the machine was too busy for a part.
    const { code, out, err } = await repeatWhileBusy(
      () => glomersWithEnv(env, directory.path, "maelstrom", "challenges", "1", "2", ...outputOptions),
      (result) => result.code === 2,
    );
    expect([code, err]).toEqual([1, ""]);
    expect(out).toMatch(
      /✓ 1 {5}[\d.]+ s {3}no messages between nodes {3}store\/maelstrom\/1\/store\/echo\/\S+\n.* {2}warning: n0 sent nothing more after 1\./s,
    );
    expect(out).toMatch(/✗ 2 {5}[\d.]+ s {3}incorrect behaviour/);
    expect(out).toContain("INVALID  Maelstrom's verdict is invalid (exit code 1).");
    expect(out).toContain("INVALID  No generate ever succeeded");
    expect(out).toContain("Output   store/maelstrom/2/output.log");
    expect(out).toContain("1 part passed, 1 failed.");
    for (const row of ["1", "2"]) {
      const folder = join(directory.path, "store/maelstrom", row);
      expect(readFileSync(join(folder, "output.log"), "utf8")).toContain("Command line:\nlein run test -w ");
      expect(existsSync(join(folder, "store/latest/results.edn"))).toBe(true);
    }
    expect(JSON.parse(readFileSync(join(directory.path, "out/results.json"), "utf8"))).toMatchObject({
      rows: [
        {
          id: "1",
          outcome: "passed",
          shortfalls: [],
          notes: [expect.stringMatching(/^warning: n0 sent nothing more after/)],
        },
        {
          id: "2",
          outcome: "failed",
          shortfalls: expect.arrayContaining(["invalid"]),
          measures: { "server messages": 0 },
        },
      ],
      summary: "1 row passed, 1 failed.",
    });
    const markdown = readFileSync(join(directory.path, "out/summary.md"), "utf8");
    expect(markdown).toMatch(
      /^### Gossip Glomers on Maelstrom\n\n\| row \| what \|.*\n\| --- \|.*\n\| 1 \| echo \| valid \| valid \| msgs\/op 0<br>warning: n0 sent .* \| passed \|/,
    );
    expect(markdown).toContain("valid, available, server messages ≤ 0");
    expect(markdown).toMatch(/^\| 1 \| echo \|.*\| packages\/echo\/\S+ \|$/m);
    expect(readdirSync(join(directory.path, "out")).sort()).toEqual(["results.json", "summary.md"]);
  });

  it("needs no Maelstrom to list the rows or to report a missing solution", async () => {
    const { directory } = createWorkspace();
    const env = { GLOMERS_MAELSTROM: "nowhere" };
    const none = await glomersWithEnv(env, directory.path, "maelstrom", "challenges", "kafka");
    expect([none.code, none.err]).toEqual([254, expect.stringContaining("no packages/kafka")]);
    const list = await glomersWithEnv(env, directory.path, "maelstrom", "challenges", "--list");
    expect([list.code, list.out]).toEqual([0, expect.stringContaining("efficient log")]);
    const missing = await glomersWithEnv(env, directory.path, "maelstrom", "challenges", "echo");
    expect([missing.code, missing.err]).toEqual([254, expect.stringMatching(/^GLOMERS_MAELSTROM=nowhere /)]);
  });

  it("reports a crash of Maelstrom as such, not as an invalid run", async () => {
    const { directory } = createWorkspace();
    const env = replayEnv({ echo: "echo/012" }, { STAND_IN_DIES: "3" });
    const { code, out } = await glomersWithEnv(env, directory.path, "maelstrom", "challenges", "1");
    expect(code).toBe(1);
    expect(out).toContain("validity unknown");
    expect(out).toMatch(/FAILED {3}Maelstrom exited with code 3 [\s\S]*OutOfMemoryError/);
  });

  it("rejects an unwritable store before any row starts", async () => {
    const { directory } = createWorkspace();
    writeFileSync(join(directory.path, "taken"), "");
    const { code, out, err } = await glomersWithEnv(
      replayEnv({ echo: "echo/012" }),
      directory.path,
      ...["maelstrom", "challenges", "1", "--store", "taken/below"],
    );
    expect([code, out]).toEqual([254, ""]);
    expect(err).toMatch(/^--store taken\/below is not writable: .*; choose another folder\n$/);
  });

  it("rejects an unwritable output file before any row starts", async () => {
    const { directory } = createWorkspace();
    writeFileSync(join(directory.path, "taken"), "");
    const { code, err } = await glomersWithEnv(
      replayEnv({ echo: "echo/012" }),
      directory.path,
      ...["maelstrom", "challenges", "1", "--json", "taken/results.json"],
    );
    expect([code, err]).toEqual([
      254,
      expect.stringMatching(/^--json .*taken\/results.json is not writable: /),
    ]);
    expect(existsSync(join(directory.path, "store"))).toBe(false);
  });
});

describe.concurrent("--jobs", () => {
  /** Starts two challenges that would run for ten minutes. */
  function startBothChallenges(jobs: string) {
    const { directory, pids } = createWorkspace();
    const jvms = join(directory.path, "jvms");
    mkdirSync(jvms);
    const env = replayEnv(
      { echo: "echo/012", "unique-ids": "unique-ids/004" },
      { STAND_IN_SECONDS: "600", STAND_IN_STARTS: jvms },
    );
    const running = spawnGlomers(
      directory.path,
      ["maelstrom", "challenges", "1", "2", "--jobs", jobs],
      undefined,
      env,
    );
    return {
      directory,
      running,
      nodes: () => readdirSync(pids).map(Number),
      jvms: () => readdirSync(jvms).map(Number),
    };
  }

  it("2 runs two rows in separate folders, and Ctrl-C stops both and all nodes", async () => {
    const { directory, running, nodes, jvms } = startBothChallenges("2");
    await waitFor(() => expect([jvms().length, nodes().length]).toEqual([2, 4]));
    for (const row of ["1", "2"])
      expect(existsSync(join(directory.path, "store/maelstrom", row, "store/current"))).toBe(true);
    const all = [...nodes(), ...jvms()];
    running.kill("SIGINT");
    const { code, out } = await running.finished;
    expect(code).toBe(130);
    expect(out.match(/: no verdict, interrupted while running$/gm)).toHaveLength(2);
    await waitFor(() => expect(all.filter(isAlive)).toEqual([]));
  });

  it("1 runs one row at a time", async () => {
    const { running, nodes, jvms } = startBothChallenges("1");
    await waitFor(() => expect(nodes().length).toBeGreaterThan(0));
    expect(jvms()).toHaveLength(1);
    running.kill("SIGTERM");
    const { code, out } = await running.finished;
    expect(code).toBe(143);
    expect(out).toContain("interrupted before it started");
    expect(jvms().filter(isAlive)).toEqual([]);
  });
});
