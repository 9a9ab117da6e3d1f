/**
 * Installs a release of Maelstrom into the user's cache, unless it is already there, and selects it as the
 * one that runs.
 *
 * The archive is downloaded to a staging folder, and is not opened until its checksum matches. It is unpacked
 * there, verified, and moved to `<cache>/<version>` with an atomic rename, so an installation is never
 * partial. Only the holder of the lock touches names that start with a dot, and it removes any that a killed
 * process left behind.
 */
import { createReadStream, existsSync } from "node:fs";
import { copyFile, mkdtemp, readdir, rename, rm, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { extract } from "tar-fs";
import unbzip2 from "unbzip2-stream";
import { type Release, releaseUrl } from "../release.ts";
import { type DownloadContext, download, mirrorVariable, redactUrl } from "./download.ts";
import { errorCode, errorMessage, InstallError } from "./install-error.ts";
import { finishInstallation, hashFile, verifyInstallation } from "./installed.ts";
import {
  cacheFolder,
  findInstallation,
  type HostEnvironment,
  type Installation,
  installationVariable,
  locateMaelstrom,
  selectVersion,
} from "./locate.ts";
import { LOCK_NAME, type LockOptions, STALE_LOCK_MS, withLock } from "./lock.ts";
import { isHttp } from "./proxy.ts";

export interface InstallRequest {
  readonly release: Release;
  /** A path or a URL. Null means the mirror named by the environment, or else the official site. */
  readonly from: string | null;
  /** Reinstall even if the release is present and intact. */
  readonly force: boolean;
}

export interface InstallContext extends HostEnvironment, DownloadContext, Pick<LockOptions, "pause"> {}

export interface InstallOutcome {
  /**
   * `present`: already installed and intact. `named`: not needed, as the environment names an installation.
   */
  readonly kind: "installed" | "present" | "named";
  readonly installation: Installation;
}

/**
 * @throws {InstallError} if the installation fails; no partial installation remains
 * @throws the signal's reason if that was aborted
 */
export async function installMaelstrom(
  request: InstallRequest,
  context: InstallContext,
): Promise<InstallOutcome> {
  const { release, from, force } = request;
  const { observer, signal } = context;
  const named = findNamedInstallation(context);
  // If the named installation has an unknown version, assume that it is the one that the user wants.
  const isNamedVersion = named !== null && (named.version ?? release.version) === release.version;
  if (isNamedVersion && from === null && !force) {
    return { kind: "named", installation: named };
  }
  const source = resolveSource(release, from, context);
  const cache = cacheFolder(context);
  try {
    const existing = force ? null : await findIntact(cache, release);
    const outcome: InstallOutcome =
      existing === null
        ? await installWithLock(request, source, context)
        : { kind: "present", installation: existing };
    selectVersion(cache, release.version);
    if (named !== null)
      observer.note(
        `${installationVariable} names ${named.launcher}, which takes precedence over this installation.`,
      );
    return outcome;
  } catch (error) {
    signal.throwIfAborted();
    throw error instanceof InstallError || errorCode(error) === "" ? error : diskError(error, cache);
  }
}

function installWithLock(
  { release, force }: InstallRequest,
  source: Source,
  context: InstallContext,
): Promise<InstallOutcome> {
  const { observer } = context;
  const cache = cacheFolder(context);
  const onWait = (): void =>
    observer.note(
      `Waiting for another installation. If it was killed, this one continues within ${STALE_LOCK_MS / 1000} s.`,
    );
  return withLock(cache, { ...context, onWait }, async (lockSignal): Promise<InstallOutcome> => {
    // Remove the staging folders of processes that were killed.
    for (const name of await readdir(cache))
      if (name.startsWith(".") && name !== LOCK_NAME) await rm(join(cache, name), { recursive: true });
    // The previous holder of the lock may have installed it in the meantime.
    const concurrent = await findIntact(cache, release, (problem) => observer.note(problem));
    if (concurrent !== null && !force) return { kind: "present", installation: concurrent };
    const locked = { ...context, signal: lockSignal };
    const staging = await mkdtemp(join(cache, ".staging-"));
    try {
      const archive = join(staging, "maelstrom.tar.bz2");
      await fetchAndVerify(source, archive, release, locked);
      await unpackInto(join(cache, release.version), archive, release, locked, source);
    } finally {
      await rm(staging, { recursive: true, force: true });
    }
    const installation = await findIntact(cache, release);
    if (installation !== null) return { kind: "installed", installation };
    throw new InstallError(`${join(cache, release.version)} has been removed; run the command again`);
  });
}

/** @throws {InstallError} if the environment variable is set but does not name an installation */
function findNamedInstallation(context: InstallContext): Installation | null {
  const location = locateMaelstrom(context);
  if (location.found) return location.installation.origin === "environment" ? location.installation : null;
  if (location.reason === "misnamed") throw new InstallError(location.message);
  return null;
}

/** The path of a local archive, or the URL of a remote one. */
type Source = string | URL;

/** @throws {InstallError} for a URL whose scheme is not http, https or file */
function resolveSource(
  { version }: Release,
  from: string | null,
  { env, directory }: HostEnvironment,
): Source {
  const mirror = env[mirrorVariable] || undefined;
  const text = from ?? releaseUrl(version, mirror);
  // A scheme has at least two letters, since one letter before a colon is a Windows drive.
  if (!/^[a-z][a-z0-9+.-]+:/i.test(text)) return resolve(directory, text);
  const url = URL.canParse(text) ? new URL(text) : null;
  // A file URL with a host refers to another machine.
  if (url?.protocol === "file:" && url.host === "") return fileURLToPath(url);
  if (url !== null && isHttp(url)) return url;
  throw new InstallError(
    `${from === null ? `${mirrorVariable}=${mirror}` : `--from ${from}`} is no source; ` +
      "name a file, or an address that begins with https:, http: or file:",
  );
}

function describeSource(source: Source): string {
  return typeof source === "string" ? source : redactUrl(source);
}

async function fetchAndVerify(
  source: Source,
  archive: string,
  { version, sha256 }: Release,
  context: DownloadContext,
): Promise<void> {
  const { observer, signal } = context;
  if (typeof source !== "string") await download(source, archive, context);
  else
    await copyFile(source, archive).catch((error: unknown) => {
      throw new InstallError(
        `${source} cannot be read: ${errorMessage(error)}; pass the archive maelstrom.tar.bz2 with --from`,
      );
    });
  signal.throwIfAborted();
  observer.progress({ step: "checking", done: 0, total: null });
  const actualSha256 = await hashFile(archive, signal);
  if (actualSha256 === sha256) return;
  throw new InstallError(
    `${describeSource(source)} is not the archive of Maelstrom ${version}: its SHA-256 is ${actualSha256} and must be ` +
      `${sha256}. Nothing was unpacked; download it again, or choose another source with --from`,
  );
}

/** Unpacks in JavaScript, so no system tools are needed. `tar-fs` keeps every entry inside the folder. */
async function unpackInto(
  target: string,
  archive: string,
  release: Release,
  { observer, signal }: DownloadContext,
  source: Source,
): Promise<void> {
  const staging = join(archive, "..", "unpacked");
  const createError = (problem: string): InstallError =>
    new InstallError(
      `${describeSource(source)} does not contain a usable Maelstrom: ${problem}. ` +
        "Nothing was installed; choose another source with --from",
    );
  const { size: total } = await stat(archive);
  const packed = createReadStream(archive);
  packed.on("data", () => observer.progress({ step: "unpacking", done: packed.bytesRead, total }));
  const files = extract(staging, { dmode: 0o755, fmode: 0o644 });
  await pipeline(packed, unbzip2(), files, { signal }).catch((error: unknown) => {
    // System errors have a code. Errors of the bzip2 and tar decoders, which mean corrupt data, do not.
    if (signal.aborted || errorCode(error) !== "") throw error;
    throw createError(`it is broken: ${errorMessage(error)}`);
  });
  // The archive has a single top-level folder.
  const unpacked = join(staging, "maelstrom");
  const problem = await finishInstallation(unpacked, release, signal);
  if (problem !== null) throw createError(problem);
  // `rename` cannot replace a folder that is not empty.
  if (existsSync(target)) await rename(target, join(archive, "..", "replaced"));
  await rename(unpacked, target);
}

/** Returns the release's installation if it exists and is intact. */
async function findIntact(
  cache: string,
  release: Release,
  onDamaged: (problem: string) => void = () => {},
): Promise<Installation | null> {
  const folder = join(cache, release.version);
  const installation = findInstallation(folder, "cache", release.version);
  if (installation === null) return null;
  const problem = await verifyInstallation(folder, release);
  if (problem === null) return installation;
  onDamaged(`${folder} is not intact (${problem}); replacing it.`);
  return null;
}

function diskError(error: unknown, folder: string): InstallError {
  const isFull = ["ENOSPC", "EDQUOT"].includes(errorCode(error));
  const advice = isFull
    ? "about 150 MB are needed while installing and half of that afterwards: free some"
    : "make it writable for you";
  return new InstallError(
    `${folder} cannot be written (${errorMessage(error)}); ${advice}, or have the cache elsewhere (XDG_CACHE_HOME)`,
    error,
  );
}
