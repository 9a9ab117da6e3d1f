import { existsSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  type EnvOverrides,
  fixture,
  glomersWithEnv,
  useTempDirectories,
} from "../../../test/utils/glomers.ts";

const createDirectory = useTempDirectories();

const launcher = fixture("stand-in-maelstrom.mjs");
const INSTALLED = { GLOMERS_MAELSTROM: launcher };
const echo = ["-w", "echo", "--bin", fixture("misbehave.mjs")];

async function run(env: EnvOverrides, ...args: readonly string[]) {
  const directory = createDirectory();
  return { ...(await glomersWithEnv(env, directory.path, "maelstrom", "test", ...args)), directory };
}

describe("nothing is started, and the exit code is 254,", () => {
  it("without Maelstrom", async () => {
    const { code, err, directory } = await run({ GLOMERS_MAELSTROM: "nowhere" }, ...echo);
    expect(code).toBe(254);
    expect(err).toMatch(/^GLOMERS_MAELSTROM=nowhere does not exist: /);
    const absent = await glomersWithEnv(
      { GLOMERS_MAELSTROM: "", XDG_CACHE_HOME: join(directory.path, "cache"), HOME: directory.path },
      directory.path,
      ...["maelstrom", "test", ...echo],
    );
    expect([absent.code, absent.err]).toEqual([254, expect.stringContaining("glomers maelstrom install")]);
    expect(existsSync(join(directory.path, "store"))).toBe(false);
  });

  it("without Java", async () => {
    const directory = createDirectory();
    mkdirSync(join(directory.path, "lib"));
    writeFileSync(join(directory.path, "lib", "maelstrom.jar"), "");
    symlinkSync(launcher, join(directory.path, "maelstrom"));
    const { code, err } = await run({ GLOMERS_MAELSTROM: directory.path, PATH: directory.path }, ...echo);
    expect([code, err]).toEqual([254, expect.stringMatching(/^Maelstrom needs Java 11 .* maelstrom doctor/)]);
  });

  it("if the store or the summary is not writable", async () => {
    const directory = createDirectory();
    writeFileSync(join(directory.path, "taken"), "");
    const refused = (...args: readonly string[]) =>
      glomersWithEnv(INSTALLED, directory.path, "maelstrom", "test", ...echo, ...args);
    for (const store of ["taken", "taken/below"]) {
      const { code, err } = await refused("--store", store);
      expect(code).toBe(254);
      expect(err).toMatch(/^--store taken\S* is not writable: .*; choose another folder\n$/);
    }
    const { code, err } = await refused("--summary", "taken/summary.md");
    expect([code, err]).toEqual([254, expect.stringMatching(/^--summary /)]);
  });

  it("if --bin is missing or does not exist", async () => {
    const missing = await run(INSTALLED, "-w", "echo", "--bin", "./nowhere");
    expect([missing.code, missing.err]).toEqual([254, expect.stringContaining("./nowhere")]);
    const none = await run(INSTALLED, "-w", "echo");
    expect([none.code, none.err]).toEqual([254, "Expected a --bin BINARY to test\n"]);
  });
});

it("says so if the launcher exits without storing a run", async () => {
  const mute = join(createDirectory().path, "launcher");
  writeFileSync(mute, "#!/bin/sh\nexit 0\n", { mode: 0o755 });
  const { code, out } = await run({ GLOMERS_MAELSTROM: mute }, ...echo);
  expect([code, out]).toEqual([
    0,
    expect.stringContaining("Stored   nothing: Maelstrom has left no run in "),
  ]);
  writeFileSync(mute, "#!/bin/sh\nexit 9\n", { mode: 0o755 });
  const failed = await run({ GLOMERS_MAELSTROM: mute }, ...echo);
  expect([failed.code, failed.out]).toEqual([255, expect.stringMatching(/code 9 .*printed nothing/)]);
});
