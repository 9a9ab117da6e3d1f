/** A temporary workspace for `glomers maelstrom challenges`, and a stand-in for Maelstrom. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { onTestFinished } from "vitest";
import { createTempDirectory, type EnvOverrides, fixture } from "./glomers.ts";

/** Creates a workspace that solves echo and unique-ids. Each node records its process id in `pids`. */
export function createWorkspace(): { readonly path: string; readonly pids: string } {
  const { path, remove } = createTempDirectory();
  onTestFinished(remove);
  const pids = join(path, "pids");
  mkdirSync(pids);
  for (const challenge of ["echo", "unique-ids"]) {
    const folder = join(path, "packages", challenge);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "package.json"), JSON.stringify({ bin: "bin.sh" }));
    const program = `#!/bin/sh\nexec ${process.execPath} ${fixture("misbehave.mjs")} "$@"\n`;
    writeFileSync(join(folder, "bin.sh"), program, { mode: 0o755 });
  }
  const args = ["never", "--pids", pids];
  const parts = {
    1: { module: "packages/echo", args },
    2: { module: "packages/unique-ids", args },
    5: { module: "packages/kafka" },
  };
  writeFileSync(join(path, "glomers.json"), JSON.stringify({ solutions: true, parts }));
  return { path, pids };
}

export function replayEnv(runs: Readonly<Record<string, string>>, more: EnvOverrides = {}): EnvOverrides {
  const folders = Object.fromEntries(
    Object.entries(runs).map(([name, run]) => [name, join(MAELSTROM_RUNS, run)]),
  );
  return {
    GLOMERS_MAELSTROM: fixture("stand-in-maelstrom.mjs"),
    STAND_IN_REPLAY: JSON.stringify(folders),
    STAND_IN_SECONDS: "0.1",
    STAND_IN_TIMEOUT: String(HANG_TIMEOUT_MS / 1000),
    ...more,
  };
}
