/**
 * Finds Maelstrom: the installation named by the environment, or else the one in the user's cache.
 *
 * If the environment variable is wrong, that is an error. Falling back to the cache would silently produce
 * results from a different Maelstrom than the user intended.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { dirname, isAbsolute, join, parse, posix, resolve, win32 } from "node:path";
import { disk } from "@gossip-glomers/trace/store";
import { defaultRelease, knownReleases, type Release } from "../release.ts";

/** The environment variable that names an installation: its folder, or its launcher. */
export const installationVariable = "GLOMERS_MAELSTROM";

export interface Installation {
  /** The absolute path of the script to start. It looks for `java` on the PATH. */
  readonly launcher: string;
  /** Null if the launcher is a custom wrapper, such as Nix's, whose jar is elsewhere. */
  readonly jar: string | null;
  /** Null if the environment names an installation that is not a known release. */
  readonly version: string | null;
  readonly origin: "environment" | "cache";
}

export interface NotFound {
  /** `misnamed`: the environment variable does not name an installation. `absent`: the cache has none. */
  readonly reason: "misnamed" | "absent";
  /** The problem, without advice. */
  readonly what: string;
  /** The problem, followed by advice. */
  readonly message: string;
}

export type Location =
  { readonly found: true; readonly installation: Installation } | ({ readonly found: false } & NotFound);

export interface HostEnvironment {
  readonly env: NodeJS.ProcessEnv;
  readonly platform: NodeJS.Platform;
  readonly home: string;
  /** The working directory, against which relative paths are resolved. */
  readonly directory: string;
}

/**
 * Returns the user's home: HOME, or else the entry in the system's user database.
 *
 * HOME may be empty, and a container may run as a user without an entry. The fallback is then the root
 * folder, so that the cache never lands in the working directory and commands that need no cache still run.
 */
export function homeFolder(sources: readonly (() => string)[] = [homedir, () => userInfo().homedir]): string {
  for (const source of sources) {
    try {
      const home = source();
      if (isAbsolute(home)) return home;
    } catch {
      // The user has no entry in the database.
    }
  }
  return parse(process.cwd()).root;
}

/**
 * Returns the folder with one subfolder per installed version, such as `~/.cache/glomers/maelstrom`. It is in
 * the platform's per-user cache, so all checkouts share it.
 */
export function cacheFolder({ env, platform, home }: Omit<HostEnvironment, "directory">): string {
  if (platform === "win32")
    return win32.join(env.LOCALAPPDATA || win32.join(home, "AppData", "Local"), "glomers", "maelstrom");
  const defaultCache = posix.join(home, platform === "darwin" ? "Library/Caches" : ".cache");
  // The XDG base directory specification says to ignore a relative path.
  const xdg = env.XDG_CACHE_HOME ?? "";
  return posix.join(posix.isAbsolute(xdg) ? xdg : defaultCache, "glomers", "maelstrom");
}

/** Finds the installation to use. Does not verify that one in the cache is intact. */
export function locateMaelstrom(
  host: HostEnvironment,
  releases: readonly Release[] = knownReleases,
): Location {
  const named = host.env[installationVariable];
  if (named !== undefined && named !== "") {
    const location = locateNamed(named, host.directory);
    if (!location.found) return location;
    const { installation } = location;
    return {
      found: true,
      installation: { ...installation, version: identifyVersion(installation, releases) },
    };
  }
  const cache = cacheFolder(host);
  for (const version of listInstalledVersions(cache)) {
    const installation = findInstallation(join(cache, version), "cache", version);
    if (installation !== null) return { found: true, installation };
  }
  const what = `Maelstrom is not installed in ${cache}`;
  return {
    found: false,
    reason: "absent",
    what,
    message: `${what}: run \`glomers maelstrom install\`, or set ${installationVariable} to the folder of an existing installation`,
  };
}

/** The file in the cache that contains the version which `install` was last asked for. */
const SELECTION_FILE = "selected";

/** Makes `locateMaelstrom` prefer an installed version. Writes nothing if it already does. */
export function selectVersion(cache: string, version: string): void {
  if (listInstalledVersions(cache)[0] !== version) writeFileSync(join(cache, SELECTION_FILE), version);
}

/** Lists the cached versions in order of preference: the selected one, the default, then the newest. */
function listInstalledVersions(cache: string): readonly string[] {
  const selectionFile = join(cache, SELECTION_FILE);
  const selected = disk.isFile(selectionFile) ? readFileSync(selectionFile, "utf8") : null;
  // Sorting is stable, so the last criterion takes precedence.
  return (disk.list(cache) ?? [])
    .filter((name) => /^\d/.test(name))
    .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
    .sort((a, b) => Number(b === defaultRelease.version) - Number(a === defaultRelease.version))
    .sort((a, b) => Number(b === selected) - Number(a === selected));
}

/** Returns the installation in `folder`, or null if the launcher or the jar is missing. */
export function findInstallation(
  folder: string,
  origin: Installation["origin"],
  version: string | null,
): Installation | null {
  const launcher = join(folder, "maelstrom");
  const jar = join(folder, "lib", "maelstrom.jar");
  return disk.isFile(launcher) && disk.isFile(jar) ? { launcher, jar, version, origin } : null;
}

function locateNamed(named: string, directory: string): Location {
  const path = resolve(directory, named);
  const misnamed = (problem: string): Location => ({
    found: false,
    reason: "misnamed",
    what: `${installationVariable}=${named} ${problem}`,
    message:
      `${installationVariable}=${named} ${problem}: set it to a folder that contains the launcher \`maelstrom\` and ` +
      "`lib/maelstrom.jar`, or to the launcher, or unset it to use the one that `glomers maelstrom install` installs",
  });
  if (!existsSync(path)) return misnamed("does not exist");
  if (disk.isFile(path)) return { found: true, installation: resolveLauncher(path) };
  if (disk.list(path) === null) return misnamed("is neither a folder nor a program");
  // The archive unpacks to a folder `maelstrom`, so users often name that folder's parent.
  for (const folder of [path, join(path, "maelstrom")]) {
    const installation = findInstallation(folder, "environment", null);
    if (installation !== null) return { found: true, installation };
  }
  // The layout of Nix and similar package managers.
  const program = join(path, "bin", "maelstrom");
  if (disk.isFile(program)) return { found: true, installation: resolveLauncher(program) };
  return misnamed("does not contain Maelstrom");
}

/**
 * Describes the installation that a launcher belongs to. If the launcher is a symlink and its target has a
 * jar nearby, we run the target. The 0.2.3 launcher would otherwise look for the jar next to the symlink.
 */
function resolveLauncher(path: string): Installation {
  const launcher = realpathSync(path);
  const jars = [".", ".."].map((up) => join(dirname(launcher), up, "lib", "maelstrom.jar"));
  const jar = jars.find(disk.isFile) ?? null;
  return {
    launcher: jar === null ? path : launcher,
    jar,
    version: null,
    origin: "environment",
  };
}

/**
 * Identifies a release by both of its files, because a build from Maelstrom's repository has the launcher of
 * the last release. The large jar is read only if the launcher matches.
 */
function identifyVersion({ launcher, jar }: Installation, releases: readonly Release[]): string | null {
  if (jar === null) return null;
  const hash = (path: string): string => createHash("sha256").update(readFileSync(path)).digest("hex");
  const launcherHash = hash(launcher);
  const release = releases.find(({ files }) => files?.launcher === launcherHash && files.jar === hash(jar));
  return release?.version ?? null;
}
