/** A signal ends `glomers challenges` while its parts run in real time. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createTempDirectory, fixture, isAlive, spawnGlomers, waitFor } from "../utils/glomers.ts";

describe("interrupting the challenges", () => {
  it.each(["SIGINT", "SIGKILL"] as const)(
    "with %s kills all nodes, and leaves readable stores",
    async (signal) => {
      const project = createTempDirectory();
      onTestFinished(() => project.remove());
      const pids = join(project.path, "pids");
      mkdirSync(pids);
      const args = ["never", "--pids", pids];
      const parts = { 1: { module: "packages/echo", args }, 2: { module: "packages/unique-ids", args } };
      writeFileSync(join(project.path, "glomers.json"), JSON.stringify({ solutions: true, parts }));
      for (const challenge of ["echo", "unique-ids"]) {
        const folder = join(project.path, "packages", challenge);
        mkdirSync(folder, { recursive: true });
        writeFileSync(join(folder, "package.json"), JSON.stringify({ bin: "./node.mjs" }));
        writeFileSync(join(folder, "node.mjs"), readFileSync(fixture("misbehave.mjs")), { mode: 0o755 });
      }
      const run = spawnGlomers(project.path, ["challenges", "1", "2"]);
      const nodes = (): readonly number[] => readdirSync(pids).map(Number);
      await waitFor(() => expect(nodes()).toHaveLength(4));
      run.kill(signal);
      const { code, out } = await run.finished;
      if (signal === "SIGINT") {
        expect(code).toBe(130);
        expect(out).toMatch(/^1 +echo: no verdict, interrupted while running$/m);
        expect(out).toMatch(/– 1 +echo +\d+\.\d s {3}interrupted/);
        expect(out).toContain("0 parts passed, 2 not run.");
        expect(out).not.toMatch(/FAIL|✗|Analysis|looks good/);
      }
      await waitFor(() => expect(nodes().filter(isAlive)).toEqual([]));
      for (const workload of ["echo", "unique-ids"]) {
        const results = join(project.path, "store", workload, "latest", "results.edn");
        await waitFor(() => expect(readFileSync(results, "utf8")).toContain(":interrupted"));
      }
    },
  );
});
