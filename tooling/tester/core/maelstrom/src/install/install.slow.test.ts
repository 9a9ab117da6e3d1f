import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type ArchiveEntry, launcherText, releaseEntries, sha256 } from "../../test/archive.ts";
import { send } from "../../test/archive-server.ts";
import { createSandbox, type Sandbox } from "../../test/sandbox.ts";
import { defaultRelease } from "../release.ts";
import { InstallError } from "./install-error.ts";
import { locateMaelstrom } from "./locate.ts";

let sandbox: Sandbox;
beforeEach(async () => {
  sandbox = await createSandbox();
});
afterEach(() => sandbox.remove());

describe("a good archive", () => {
  it("is downloaded, verified and unpacked, leaving no temporary files", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    const { kind, installation } = await sandbox.install({ from: server.url });
    const folder = join(sandbox.cache, "9.9.9");
    expect(kind).toBe("installed");
    expect(installation).toEqual({
      launcher: join(folder, "maelstrom"),
      jar: join(folder, "lib", "maelstrom.jar"),
      version: "9.9.9",
      origin: "cache",
    });
    expect(readFileSync(join(folder, "lib", "maelstrom.jar")).equals(sandbox.sample.jar)).toBe(true);
    expect(readFileSync(join(folder, "maelstrom"), "utf8")).toBe(launcherText);
    expect(statSync(join(folder, "maelstrom")).mode & 0o777).toBe(0o755);
    expect(readlinkSync(join(folder, "demo", "echo"))).toBe("ruby/echo.rb");
    expect(readFileSync(join(folder, "demo", "again.rb"), "utf8")).toBe("#!/usr/bin/env ruby\n");
    expect(sandbox.cached()).toEqual(["9.9.9"]);
    expect(sandbox.notes).toEqual([]);
  });

  it("reports the progress of each step", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    await sandbox.install({ from: server.url });
    const length = sandbox.sample.archive.length;
    expect(new Set(sandbox.progress.map(({ step }) => step))).toEqual(
      new Set(["downloading", "checking", "unpacking"]),
    );
    expect(sandbox.progress).toContainEqual({ step: "downloading", done: length, total: length });
    expect(sandbox.progress.at(-1)).toEqual({ step: "unpacking", done: length, total: length });
  });

  it("is not fetched a second time", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    await sandbox.install({ from: server.url });
    expect((await sandbox.install({ from: server.url })).kind).toBe("present");
    expect(server.requests).toHaveLength(1);
  });

  it("is fetched again with --force", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    await sandbox.install({ from: server.url });
    expect((await sandbox.install({ from: server.url, force: true })).kind).toBe("installed");
    expect(server.requests).toHaveLength(2);
    expect(sandbox.cached()).toEqual(["9.9.9"]);
  });

  it.each([
    ["an absolute path", (path: string) => path],
    ["a relative path", () => "archive.tar.bz2"],
    ["a file URL", (path: string) => pathToFileURL(path).href],
  ])("is taken from a file named by %s", async (_, name) => {
    const path = join(sandbox.home, "archive.tar.bz2");
    writeFileSync(path, sandbox.sample.archive);
    expect((await sandbox.install({ from: name(path) })).kind).toBe("installed");
    expect(existsSync(path)).toBe(true);
    expect(sandbox.cached()).toEqual(["9.9.9"]);
  });

  it("is taken from the mirror that the environment names", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    const mirror = server.url.replace("maelstrom.tar.bz2", "releases/");
    await sandbox.install({}, { ...sandbox.context, env: { GLOMERS_MAELSTROM_MIRROR: mirror } });
    expect(server.requests.map(({ url }) => url)).toEqual(["/releases/v9.9.9/maelstrom.tar.bz2"]);
  });
});

describe("an existing installation", () => {
  it.each([
    ["whose jar was changed", (folder: string) => writeFileSync(join(folder, "lib", "maelstrom.jar"), "x")],
    ["whose launcher was changed", (folder: string) => writeFileSync(join(folder, "maelstrom"), "x")],
    ["whose launcher cannot be run", (folder: string) => chmodSync(join(folder, "maelstrom"), 0o644)],
  ])("%s is replaced", async (_, damage) => {
    const from = join(sandbox.home, "archive.tar.bz2");
    writeFileSync(from, sandbox.sample.archive);
    await sandbox.install({ from });
    damage(join(sandbox.cache, "9.9.9"));
    expect((await sandbox.install({ from })).kind).toBe("installed");
    expect(sandbox.notes).toEqual([
      expect.stringMatching(/9\.9\.9 is not intact \(.*maelstrom.*\); replacing it\./),
    ]);
    expect((await sandbox.install({ from })).kind).toBe("present");
    expect(sandbox.cached()).toEqual(["9.9.9"]);
  });

  it("of an unknown version is verified against its receipt", async () => {
    const { from, release } = await sandbox.archiveFile(releaseEntries(Buffer.from("jar")));
    expect((await sandbox.install({ from, release })).kind).toBe("installed");
    expect((await sandbox.install({ from, release })).kind).toBe("present");
    writeFileSync(join(sandbox.cache, "9.9.9", "lib", "maelstrom.jar"), "x");
    expect((await sandbox.install({ from, release })).kind).toBe("installed");
  });

  it("of the same version from another archive is replaced", async () => {
    const first = await sandbox.archiveFile(releaseEntries(Buffer.from("one")));
    await sandbox.install(first);
    const second = await sandbox.archiveFile(releaseEntries(Buffer.from("two")));
    expect((await sandbox.install(second)).kind).toBe("installed");
    expect(readFileSync(join(sandbox.cache, "9.9.9", "lib", "maelstrom.jar"), "utf8")).toBe("two");
  });

  it("named by the environment is used, unless a source is given", async () => {
    const own = join(sandbox.home, "own");
    mkdirSync(join(own, "lib"), { recursive: true });
    writeFileSync(join(own, "maelstrom"), "");
    writeFileSync(join(own, "lib", "maelstrom.jar"), "");
    const context = { ...sandbox.context, env: { GLOMERS_MAELSTROM: own } };
    expect(await sandbox.install({}, context)).toMatchObject({
      kind: "named",
      installation: { launcher: join(own, "maelstrom"), origin: "environment" },
    });
    const server = await sandbox.serve(send(sandbox.sample.archive));
    expect((await sandbox.install({ from: server.url }, context)).kind).toBe("installed");
    expect((await sandbox.install({ from: server.url }, context)).kind).toBe("present");
    const note = `GLOMERS_MAELSTROM names ${join(own, "maelstrom")}, which takes precedence over this installation.`;
    expect(sandbox.notes).toEqual([note, note]);
  });

  it("that the environment misnames is an error, not a reason to install", async () => {
    await expect(
      sandbox.install({}, { ...sandbox.context, env: { GLOMERS_MAELSTROM: "gone" } }),
    ).rejects.toThrow(/^install: GLOMERS_MAELSTROM=gone does not exist: .*unset it/);
  });
});

it("selects the release that was last asked for, even if that was already installed", async () => {
  const { from, release } = await sandbox.archiveFile(releaseEntries(Buffer.from("jar")));
  for (const version of [defaultRelease.version, "9.9.9", "0.0.1", "9.9.9", defaultRelease.version]) {
    await sandbox.install({ from, release: { ...release, version } });
    expect(locateMaelstrom(sandbox.context)).toMatchObject({ installation: { version } });
  }
});

describe("two concurrent installations", () => {
  it("share one download", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    const outcomes = await Promise.all([
      sandbox.install({ from: server.url }),
      sandbox.install({ from: server.url }),
    ]);
    expect(outcomes.map(({ kind }) => kind).sort()).toEqual(["installed", "present"]);
    expect(server.requests).toHaveLength(1);
  });
});

it("replaces a file that is in the way of the installation", async () => {
  mkdirSync(sandbox.cache, { recursive: true });
  writeFileSync(join(sandbox.cache, "9.9.9"), "no folder");
  const server = await sandbox.serve(send(sandbox.sample.archive));
  expect((await sandbox.install({ from: server.url })).kind).toBe("installed");
  expect(sandbox.cached()).toEqual(["9.9.9"]);
});

it("names the cache in the error if it is not writable", async () => {
  writeFileSync(join(sandbox.home, ".cache"), "a file where a folder should be");
  await expect(sandbox.install({ from: "archive" })).rejects.toThrow(
    /^install: .*\.cache\/glomers\/maelstrom cannot be written \(E.*\); make it writable/,
  );
});

describe("an archive with the wrong checksum", () => {
  it("is refused before anything is unpacked, and not kept", async () => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    const release = { ...sandbox.sample.release, sha256: "0".repeat(64) };
    await expect(sandbox.install({ from: server.url, release })).rejects.toThrow(
      `install: ${server.url} is not the archive of Maelstrom 9.9.9: its SHA-256 is ${sandbox.sample.release.sha256} and must be ` +
        `${"0".repeat(64)}. Nothing was unpacked; download it again, or choose another source with --from`,
    );
    expect(sandbox.progress.some(({ step }) => step === "unpacking")).toBe(false);
    expect(sandbox.cached()).toEqual([]);
    expect(server.requests).toHaveLength(1);
  });
});

describe("a malformed archive", () => {
  const good = releaseEntries(Buffer.from("jar"));

  it.each<[what: string, entries: readonly ArchiveEntry[]]>([
    ["a path that escapes", [...good, { name: "maelstrom/../../../../outside", content: "x" }]],
    ["a symbolic link that escapes", [{ name: "maelstrom", type: "symlink", linkname: "../../.." }, ...good]],
    [
      "a hard link that escapes",
      [...good, { name: "maelstrom/x", type: "link", linkname: join("../../..", "outside") }],
    ],
  ])("with %s writes nothing outside the installation", async (_, entries) => {
    const { from, release } = await sandbox.archiveFile(entries);
    // The archive is unpacked in <cache>/.staging-*/unpacked, so every escape leads to the parent of the cache.
    const parent = dirname(sandbox.cache);
    const outside = join(parent, "outside");
    mkdirSync(parent, { recursive: true });
    writeFileSync(outside, "untouched");
    // The installer may refuse the archive, or install it with the entry confined.
    await sandbox.install({ from, release }).catch((error) => expect(error).toBeInstanceOf(InstallError));
    expect(readdirSync(parent).sort()).toEqual(["maelstrom", "outside"]);
    expect(readFileSync(outside, "utf8")).toBe("untouched");
    expect(statSync(outside).nlink).toBe(1);
    expect(sandbox.cached().filter((name) => name !== "9.9.9")).toEqual([]);
    expect(readdirSync(sandbox.home).sort()).toEqual([".cache", "archive.tar.bz2"]);
  });

  it.each<[what: string, entries: readonly ArchiveEntry[], message: RegExp]>([
    [
      "no launcher",
      good.filter(({ name }) => name !== "maelstrom/maelstrom"),
      /: maelstrom is missing\. Nothing was installed/,
    ],
    ["no jar", good.filter(({ name }) => !name.endsWith(".jar")), /: lib\/maelstrom\.jar is missing/],
    ["no entries", [], /: maelstrom is missing/],
  ])("with %s installs nothing", async (_, entries, message) => {
    const { from, release } = await sandbox.archiveFile(entries);
    await expect(sandbox.install({ from, release })).rejects.toThrow(message);
    expect(sandbox.cached()).toEqual([]);
  });

  it("that is not bzip2 installs nothing", async () => {
    const from = join(sandbox.home, "archive.tar.bz2");
    writeFileSync(from, "<html>");
    const release = { version: "9.9.9", sha256: sha256(Buffer.from("<html>")), files: null };
    await expect(sandbox.install({ from, release })).rejects.toThrow(/it is broken: No magic number found/);
    expect(sandbox.cached()).toEqual([]);
  });
});

describe("an interrupted installation", () => {
  it.each(["downloading", "checking", "unpacking"] as const)("can be repeated after %s", async (step) => {
    const server = await sandbox.serve(send(sandbox.sample.archive));
    const controller = new AbortController();
    const context = {
      ...sandbox.context,
      signal: controller.signal,
      observer: {
        note: () => {},
        progress: (progress: { step: string }) => {
          if (progress.step === step) controller.abort(new Error("Ctrl-C"));
        },
      },
    };
    await expect(sandbox.install({ from: server.url }, context)).rejects.toThrow("Ctrl-C");
    expect(sandbox.cached()).toEqual([]);
    expect((await sandbox.install({ from: server.url })).kind).toBe("installed");
    expect(sandbox.cached()).toEqual(["9.9.9"]);
  });

  it("has its staging folders removed by the next one", async () => {
    mkdirSync(join(sandbox.cache, ".staging-abc", "maelstrom"), { recursive: true });
    const server = await sandbox.serve(send(sandbox.sample.archive));
    await sandbox.install({ from: server.url });
    expect(sandbox.cached()).toEqual(["9.9.9"]);
  });
});
