/**
 * Verifies the files of an installation against their checksums.
 *
 * For known releases, the checksums are in release.ts. For other versions, they come from a receipt that is
 * written at install time. Problems are returned as phrases, which callers put into their own messages.
 */
import { createHash } from "node:crypto";
import { constants } from "node:fs";
import { access, chmod, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { knownReleases, type Release, type ReleaseFiles } from "../release.ts";
import type { Installation } from "./locate.ts";

/** The essential files, relative to the installation's folder. */
const PATHS = { launcher: "maelstrom", jar: join("lib", "maelstrom.jar") };
const RECEIPT_FILE = ".glomers.json";

interface Receipt {
  /** The checksum of the archive. */
  readonly sha256: string;
  readonly files: ReleaseFiles;
}

export async function hashFile(path: string, signal?: AbortSignal): Promise<string> {
  return createHash("sha256")
    .update(await readFile(path, { signal }))
    .digest("hex");
}

/**
 * Verifies freshly unpacked files, makes the launcher executable and writes the receipt.
 *
 * The archive's checksum has already matched, so a mismatch here means faulty unpacking or a faulty disk.
 *
 * @returns the problem, or null on success
 */
export async function finishInstallation(
  folder: string,
  { sha256, files }: Release,
  signal: AbortSignal,
): Promise<string | null> {
  const missing = await findMissingFile(folder);
  if (missing !== null) return `${missing} is missing`;
  const actual = await hashFiles(folder, signal);
  const mismatch = files === null ? null : findMismatch(actual, files);
  if (mismatch !== null) return mismatch;
  await chmod(join(folder, PATHS.launcher), 0o755);
  const receipt: Receipt = { sha256, files: actual };
  await writeFile(join(folder, RECEIPT_FILE), `${JSON.stringify(receipt, null, 2)}\n`);
  return null;
}

/**
 * Checks that an installation is intact.
 *
 * @param release - the expected release; if its files' checksums are unknown, the receipt is trusted
 * @returns the problem, such as `lib/maelstrom.jar differs from the release`, or null
 */
export async function verifyInstallation(folder: string, release: Release | null): Promise<string | null> {
  const missing = await findMissingFile(folder);
  if (missing !== null) return `${missing} is missing`;
  const receipt = await readReceipt(folder);
  if (release !== null && receipt !== null && receipt.sha256 !== release.sha256)
    return "it is from a different archive";
  const expected = release?.files ?? receipt?.files;
  if (expected === undefined) return "its files cannot be verified";
  const mismatch = findMismatch(await hashFiles(folder), expected);
  if (mismatch !== null) return mismatch;
  const isExecutable = await canAccess(join(folder, PATHS.launcher), constants.X_OK);
  return isExecutable ? null : `${PATHS.launcher} is not executable`;
}

export interface Inspection {
  /** Null if no problem was found. */
  readonly problem: string | null;
  /** Whether there were checksums to verify the files against. */
  readonly checked: boolean;
}

export async function inspect({ launcher, jar, version, origin }: Installation): Promise<Inspection> {
  const folder = dirname(launcher);
  const known = knownReleases.find((release) => release.version === version) ?? null;
  const checked = jar === join(folder, PATHS.jar) && (known !== null || origin === "cache");
  if (checked) return { problem: await verifyInstallation(folder, known), checked };
  return {
    problem: (await canAccess(launcher, constants.X_OK)) ? null : "its launcher is not executable",
    checked,
  };
}

async function findMissingFile(folder: string): Promise<string | null> {
  for (const path of Object.values(PATHS)) {
    const stats = await stat(join(folder, path)).catch(() => null);
    if (stats?.isFile() !== true) return path;
  }
  return null;
}

async function hashFiles(folder: string, signal?: AbortSignal): Promise<ReleaseFiles> {
  return {
    launcher: await hashFile(join(folder, PATHS.launcher), signal),
    jar: await hashFile(join(folder, PATHS.jar), signal),
  };
}

function findMismatch(found: ReleaseFiles, expected: ReleaseFiles): string | null {
  if (found.launcher !== expected.launcher) return `${PATHS.launcher} differs from the release`;
  return found.jar === expected.jar ? null : `${PATHS.jar} differs from the release`;
}

async function readReceipt(folder: string): Promise<Receipt | null> {
  try {
    const receipt: Receipt | null = JSON.parse(await readFile(join(folder, RECEIPT_FILE), "utf8"));
    return typeof receipt?.sha256 === "string" && typeof receipt.files?.jar === "string" ? receipt : null;
  } catch {
    return null;
  }
}

/** @param mode - a mode of `fs.access`, such as `X_OK` */
export function canAccess(path: string, mode: number): Promise<boolean> {
  return access(path, mode).then(
    () => true,
    () => false,
  );
}
