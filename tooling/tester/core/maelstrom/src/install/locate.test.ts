import { createHash } from "node:crypto";
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { defaultRelease } from "../release.ts";
import { inspect } from "./installed.ts";
import { cacheFolder, type HostEnvironment, homeFolder, locateMaelstrom } from "./locate.ts";

let home: string;
beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), "glomers-locate-")));
});
afterEach(() => {
  rmSync(home, { recursive: true });
});

/** Creates an empty installation under the home, and returns its paths. */
function install(...folder: readonly string[]) {
  const root = join(home, ...folder);
  mkdirSync(join(root, "lib"), { recursive: true });
  const launcher = join(root, "maelstrom");
  const jar = join(root, "lib", "maelstrom.jar");
  for (const file of [launcher, jar]) writeFileSync(file, "");
  return { root, launcher, jar };
}

function locate(env: NodeJS.ProcessEnv = {}) {
  return locateMaelstrom({ env, platform: "linux", home, directory: home });
}

const cached = [".cache", "glomers", "maelstrom"] as const;

describe("locateMaelstrom, in the cache", () => {
  it("says how to install Maelstrom if the cache is empty", () => {
    expect(locate()).toEqual({
      found: false,
      reason: "absent",
      what: `Maelstrom is not installed in ${join(home, ...cached)}`,
      message: `Maelstrom is not installed in ${join(home, ...cached)}: run \`glomers maelstrom install\`, or set GLOMERS_MAELSTROM to the folder of an existing installation`,
    });
  });

  it("takes the default version before newer and older ones", () => {
    for (const version of ["0.2.3", "0.2.10", "0.2.4"]) install(...cached, version);
    expect(locate()).toMatchObject({ found: true, installation: { version: "0.2.4", origin: "cache" } });
  });

  it("takes the newest version if the default is not installed", () => {
    for (const version of ["0.2.3", "0.2.9", "0.2.10"]) install(...cached, version);
    const { launcher, jar } = install(...cached, "0.2.10");
    const installation = { launcher, jar, version: "0.2.10", origin: "cache" };
    expect(locate({ GLOMERS_MAELSTROM: "" })).toEqual({ found: true, installation });
  });

  it("finds nothing if the cache is a file", () => {
    writeFileSync(join(home, ".cache"), "");
    expect(locate()).toMatchObject({ found: false, reason: "absent" });
  });

  it("skips staging folders and installations without a jar", () => {
    install(...cached, ".unpacking-0.2.4");
    rmSync(install(...cached, "0.2.4").jar);
    expect(locate()).toMatchObject({ found: false, reason: "absent" });
  });
});

describe("locateMaelstrom, named by the environment", () => {
  it("accepts the folder, its parent, a relative path and the launcher", () => {
    const { launcher, jar, root } = install("tools", "maelstrom");
    const installation = { launcher, jar, version: null, origin: "environment" };
    for (const named of [root, join(home, "tools"), "tools/maelstrom", launcher]) {
      expect(locate({ GLOMERS_MAELSTROM: named })).toEqual({ found: true, installation });
    }
  });

  it("identifies a release only if its jar matches too, and calls no other build damaged", async () => {
    const { launcher, jar, root } = install("built");
    chmodSync(launcher, 0o755);
    const emptyFile = createHash("sha256").digest("hex");
    const releases = [{ ...defaultRelease, files: { launcher: emptyFile, jar: emptyFile } }];
    const host = { env: { GLOMERS_MAELSTROM: root }, platform: "linux", home, directory: home } as const;
    expect(locateMaelstrom(host, releases)).toMatchObject({
      installation: { version: defaultRelease.version },
    });

    writeFileSync(jar, "another build");
    const installation = { launcher, jar, version: null, origin: "environment" } as const;
    expect(locateMaelstrom(host, releases)).toEqual({ found: true, installation });
    expect(await inspect(installation)).toEqual({ problem: null, checked: false });
  });

  it("follows a symbolic link to the launcher", () => {
    const { launcher, jar } = install("opt");
    const link = join(home, "maelstrom");
    symlinkSync(launcher, link);
    expect(locate({ GLOMERS_MAELSTROM: link })).toMatchObject({ installation: { launcher, jar } });
  });

  it("supports a layout with separate bin and lib folders", () => {
    const { jar } = install("nix");
    const launcher = join(home, "nix", "bin", "maelstrom");
    mkdirSync(dirname(launcher));
    renameSync(join(home, "nix", "maelstrom"), launcher);
    for (const named of ["nix", launcher]) {
      expect(locate({ GLOMERS_MAELSTROM: named })).toMatchObject({ installation: { launcher, jar } });
    }
  });

  it("takes a wrapper that has its jar elsewhere", () => {
    const wrapper = join(home, "maelstrom");
    writeFileSync(wrapper, "");
    expect(locate({ GLOMERS_MAELSTROM: wrapper })).toMatchObject({
      installation: { launcher: wrapper, jar: null },
    });
  });

  it("rejects a path below a file, and a device", () => {
    const { launcher } = install("opt");
    const below = join(launcher, "maelstrom");
    expect(locate({ GLOMERS_MAELSTROM: below })).toMatchObject({
      what: expect.stringMatching(/does not exist$/),
    });
    expect(locate({ GLOMERS_MAELSTROM: "/dev/null" })).toMatchObject({
      found: false,
      what: "GLOMERS_MAELSTROM=/dev/null is neither a folder nor a program",
    });
  });

  it("rejects a wrong path instead of falling back to the cache", () => {
    install(...cached, "0.2.4");
    mkdirSync(join(home, "empty"));
    expect(locate({ GLOMERS_MAELSTROM: "gone" })).toMatchObject({
      found: false,
      reason: "misnamed",
      message: expect.stringMatching(/^GLOMERS_MAELSTROM=gone does not exist: set it to a folder/),
    });
    expect(locate({ GLOMERS_MAELSTROM: "empty" })).toMatchObject({
      message: expect.stringMatching(/^GLOMERS_MAELSTROM=empty does not contain Maelstrom: .*or unset it/),
    });
  });
});

describe("cacheFolder", () => {
  const linux = { env: {}, platform: "linux", home: "/home/ada" } as const;
  const windows = { env: {}, platform: "win32", home: "C:\\Users\\Ada" } as const;

  it.each<[what: string, folders: Omit<HostEnvironment, "directory">, folder: string]>([
    ["Linux", linux, "/home/ada/.cache/glomers/maelstrom"],
    ["XDG_CACHE_HOME", { ...linux, env: { XDG_CACHE_HOME: "/big/disk" } }, "/big/disk/glomers/maelstrom"],
    [
      "a relative XDG_CACHE_HOME, which is ignored",
      { ...linux, env: { XDG_CACHE_HOME: "x" } },
      "/home/ada/.cache/glomers/maelstrom",
    ],
    [
      "an empty XDG_CACHE_HOME",
      { ...linux, env: { XDG_CACHE_HOME: "" } },
      "/home/ada/.cache/glomers/maelstrom",
    ],
    [
      "macOS",
      { env: {}, platform: "darwin", home: "/Users/ada" },
      "/Users/ada/Library/Caches/glomers/maelstrom",
    ],
    [
      "XDG_CACHE_HOME on macOS",
      { env: { XDG_CACHE_HOME: "/big/disk" }, platform: "darwin", home: "/Users/ada" },
      "/big/disk/glomers/maelstrom",
    ],
    ["Windows", { ...windows, env: { LOCALAPPDATA: "D:\\Local" } }, "D:\\Local\\glomers\\maelstrom"],
    ["Windows without LOCALAPPDATA", windows, "C:\\Users\\Ada\\AppData\\Local\\glomers\\maelstrom"],
  ])("follows the convention for %s", (_, folders, folder) => {
    expect(cacheFolder(folders)).toBe(folder);
  });
});

describe("homeFolder", () => {
  const unknown = (): string => {
    throw new Error("uv_os_homedir returned ENOENT");
  };

  it.each<[what: string, candidates: readonly (() => string)[], home: string]>([
    ["HOME", [() => "/home/ada", unknown], "/home/ada"],
    ["the user database if HOME is empty", [() => "", () => "/home/ada"], "/home/ada"],
    ["the user database if HOME is relative", [() => "ada", () => "/home/ada"], "/home/ada"],
    ["the root folder for an unknown user", [unknown, unknown], "/"],
  ])("uses %s", (_, candidates, home) => {
    expect(homeFolder(candidates)).toBe(home);
  });

  it("defaults to the home of this process", () => {
    expect(homeFolder()).toBe(homedir());
  });
});
