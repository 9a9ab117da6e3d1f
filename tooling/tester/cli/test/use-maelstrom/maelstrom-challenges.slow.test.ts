/** `glomers maelstrom challenges` on a stand-in for Maelstrom, in a temporary workspace. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { glomersWithEnv, isAlive, spawnGlomers, waitFor } from "../utils/glomers.ts";
import { createWorkspace, replayEnv } from "../utils/maelstrom-challenges.ts";

describe("glomers maelstrom challenges", () => {
  it("needs no Maelstrom to list the parts or to report a missing solution", async () => {
    const { path } = createWorkspace();
    const env = { GLOMERS_MAELSTROM: "nowhere" };
    const none = await glomersWithEnv(env, path, "maelstrom", "challenges", "kafka");
    expect([none.code, none.err]).toEqual([254, expect.stringContaining("no packages/kafka")]);
    const list = await glomersWithEnv(env, path, "maelstrom", "challenges", "--list");
    expect([list.code, list.out]).toEqual([0, expect.stringContaining("efficient log")]);
    const missing = await glomersWithEnv(env, path, "maelstrom", "challenges", "echo");
    expect([missing.code, missing.err]).toEqual([254, expect.stringMatching(/^GLOMERS_MAELSTROM=nowhere /)]);
  });

  it("reports a crash of Maelstrom as such, not as an invalid run", async () => {
    const { path } = createWorkspace();
    const env = replayEnv({ echo: "echo/012" }, { STAND_IN_DIES: "3" });
    const { code, out } = await glomersWithEnv(env, path, "maelstrom", "challenges", "1");
    expect(code).toBe(1);
    expect(out).toContain("validity unknown");
    expect(out).toMatch(/FAILED {3}Maelstrom exited with code 3 [\s\S]*OutOfMemoryError/);
  });

  it("rejects an unwritable store before any part starts", async () => {
    const { path } = createWorkspace();
    writeFileSync(join(path, "taken"), "");
    const { code, out, err } = await glomersWithEnv(
      replayEnv({ echo: "echo/012" }),
      path,
      ...["maelstrom", "challenges", "1", "--store", "taken/below"],
    );
    expect([code, out]).toEqual([254, ""]);
    expect(err).toMatch(/^--store taken\/below .*\n$/);
  });

  it("rejects an unwritable output file before any part starts", async () => {
    const { path } = createWorkspace();
    writeFileSync(join(path, "taken"), "");
    const { code, err } = await glomersWithEnv(
      replayEnv({ echo: "echo/012" }),
      path,
      ...["maelstrom", "challenges", "1", "--json", "taken/results.json"],
    );
    expect([code, err]).toEqual([254, expect.stringMatching(/^--json .*taken\/results.json /)]);
    expect(existsSync(join(path, "store"))).toBe(false);
  });
});

describe("--jobs", () => {
  /** Starts two challenges that would run for ten minutes. */
  function startBothChallenges(jobs: string) {
    const { path, pids } = createWorkspace();
    const jvms = join(path, "jvms");
    mkdirSync(jvms);
    const env = replayEnv(
      { echo: "echo/012", "unique-ids": "unique-ids/004" },
      { STAND_IN_SECONDS: "600", STAND_IN_STARTS: jvms },
    );
    const running = spawnGlomers(path, ["maelstrom", "challenges", "1", "2", "--jobs", jobs], undefined, env);
    return {
      path,
      running,
      nodes: () => readdirSync(pids).map(Number),
      jvms: () => readdirSync(jvms).map(Number),
    };
  }

  it("2 runs two parts in separate folders, and Ctrl-C stops both and all nodes", async () => {
    const { path, running, nodes, jvms } = startBothChallenges("2");
    await waitFor(() => expect([jvms().length, nodes().length]).toEqual([2, 4]));
    for (const part of ["1", "2"])
      expect(existsSync(join(path, "store/maelstrom", part, "store/current"))).toBe(true);
    const all = [...nodes(), ...jvms()];
    running.kill("SIGINT");
    const { code, out } = await running.finished;
    expect(code).toBe(130);
    expect(out.match(/while running$/gm)).toHaveLength(2);
    await waitFor(() => expect(all.filter(isAlive)).toEqual([]));
  });

  it("1 runs one part at a time", async () => {
    const { running, nodes, jvms } = startBothChallenges("1");
    await waitFor(() => expect(nodes().length).toBeGreaterThan(0));
    expect(jvms()).toHaveLength(1);
    running.kill("SIGTERM");
    const { code, out } = await running.finished;
    expect(code).toBe(143);
    expect(out).toContain("before it started");
    expect(jvms().filter(isAlive)).toEqual([]);
  });
});
