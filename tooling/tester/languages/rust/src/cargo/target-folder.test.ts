import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { findCargoBinary } from "./find-binary.ts";
import { planProcessLaunch, planVirtualBuild } from "./plan-build.ts";
import { claimTargetFolder, findLatestVersion, keepVersion, locateTargetFolder } from "./target-folder.ts";
import { writeWrapper } from "./wrapper.ts";

beforeEach(() => void vi.stubEnv("XDG_CACHE_HOME", createProject({})));
afterEach(() => void vi.unstubAllEnvs());

function createBinary() {
  const folder = createProject({ "Cargo.toml": '[package]\nname = "node"', "src/main.rs": "" });
  return findCargoBinary(folder, folder);
}

it("deletes the target folder of a workspace that is gone, and no other", () => {
  const gone = { workspace: mkdtempSync(join(tmpdir(), "glomers-gone-")) };
  const present = createBinary();
  claimTargetFolder(gone);
  claimTargetFolder(present);
  rmSync(gone.workspace, { recursive: true });
  claimTargetFolder(createBinary());
  expect(existsSync(locateTargetFolder(gone))).toBe(false);
  expect(existsSync(locateTargetFolder(present))).toBe(true);
});

it("keeps the executable of a running command through the next build", () => {
  const binary = createBinary();
  const executable = join(binary.folder, "node");
  writeFileSync(executable, "first");
  const first = keepVersion(binary, executable);
  writeFileSync(executable, "second");
  expect(readFileSync(keepVersion(binary, executable), "utf8")).toBe("second");
  expect(readFileSync(first, "utf8")).toBe("first");
});

it("treats an empty executable or wrapper as missing, and writes it again", () => {
  const binary = createBinary();
  const executable = join(binary.folder, "node");
  writeFileSync(executable, "code");
  const writeBoth = () => [keepVersion(binary, executable), writeWrapper(binary, [], {})];
  for (const path of writeBoth()) writeFileSync(path, "");
  expect(findLatestVersion(binary)).toBeNull();
  for (const path of writeBoth()) expect(readFileSync(path, "utf8")).not.toBe("");
});

it("gives both clocks the user's profile, which a later debug build does not change", () => {
  const binary = createBinary();
  const { folder } = binary;
  const listUsesOfRelease = () =>
    [planVirtualBuild(binary, folder), planProcessLaunch(binary, folder).build].map(({ words }) =>
      words.includes("--release"),
    );
  expect(listUsesOfRelease()).toEqual([true, true]);
  mkdirSync(join(folder, "target/debug"), { recursive: true });
  expect(listUsesOfRelease()).toEqual([false, false]);
  mkdirSync(join(locateTargetFolder(binary), "release"), { recursive: true });
  expect(listUsesOfRelease()).toEqual([true, true]);
});
