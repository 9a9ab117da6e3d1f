/**
 * Reads which parts a user has passed or failed. Uses the stores in the working directory and its subfolders.
 *
 * Each subfolder's results are evaluated as `--list` would evaluate them in that subfolder. From the parent
 * folder, the same program has a different build command and different input files, so its digests would not
 * match.
 */
import { isAbsolute, join, relative, resolve } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { DiskCache } from "@gossip-glomers/programs/inputs/disk-cache";
import { snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import type { PartStatus } from "@gossip-glomers/report/terminal";
import { listAncestors, listNames } from "@gossip-glomers/trace/file-system";
import type { Context } from "../terminal/context.ts";
import { chooseForParts, listAssignments, type ProgramTable } from "./assign/assign-programs.ts";
import {
  addAliases,
  classifyPasses,
  isResultOf,
  listFailures,
  listPasses,
  listRecordedParts,
} from "./passed-parts.ts";

type Place = Pick<Context, "directory" | "env" | "version" | "buildId">;

export interface Progress {
  /** The status of each part that has a program in the table, by its id. */
  readonly statuses: ReadonlyMap<string, PartStatus>;
  /**
   * For each part, the best result that a different program achieved in a subfolder. Listed only if that
   * result beats the part's status in this folder.
   */
  readonly elsewhere: readonly FolderResult[];
}

export interface FolderResult {
  readonly id: string;
  readonly status: PartStatus;
  /** Relative to the working directory. */
  readonly folder: string;
}

/** One program's status on one part, according to one store. */
interface StoredStatus extends FolderResult {
  /** The absolute path of the program. */
  readonly program: string;
  /** Whether the status applies to the program's current version. */
  readonly isCurrent: boolean;
}

/** From the least progress to the most. */
const STATUS_ORDER: readonly PartStatus[] = ["not run", "failed", "changed", "passed"];

/** @param storeName - the value of `--store` */
export async function readProgress(
  parts: readonly Part[],
  table: ProgramTable,
  storeName: string,
  place: Place,
): Promise<Progress> {
  const disk = new DiskCache();
  const here = await readStoredStatuses(table, ".", storeName, place, disk);
  const below: StoredStatus[] = [];
  for (const folder of listFoldersBelow(here, storeName, place.directory)) {
    const ownTable = chooseForRecordedParts(parts, storeName, { ...place, directory: folder });
    below.push(
      ...(await readStoredStatuses(ownTable, relative(place.directory, folder), storeName, place, disk)),
    );
  }

  const statuses = new Map<string, PartStatus>();
  for (const own of here) {
    const others = below.filter(({ id, program }) => id === own.id && program === own.program);
    statuses.set(own.id, combineStatuses([own, ...others]));
  }
  const elsewhere: FolderResult[] = [];
  for (const { id } of parts) {
    const program = here.find((own) => own.id === id)?.program;
    const best = findBest(below.filter((other) => other.id === id && other.program !== program));
    if (best !== undefined && rank(best.status) > rank(statuses.get(id) ?? "not run")) elsewhere.push(best);
  }
  return { statuses, elsewhere };
}

/**
 * Returns the ids of the parts that have passed in any of the folders. Passes by older versions of a part's
 * program count too. Users extend one file from part to part, so the version for 3e may no longer pass 3d.
 *
 * @param folders - absolute paths, which need not exist
 */
export function listSolvedIds(
  parts: readonly Part[],
  folders: readonly string[],
  storeName: string,
  place: Place,
): readonly string[] {
  const ids: string[] = [];
  for (const directory of new Set(folders)) {
    const store = resolve(directory, storeName);
    const table = chooseForRecordedParts(parts, storeName, { ...place, directory });
    for (const { program, parts: ownParts } of listAssignments(table)) {
      const passedIds = listPasses({ subject: program.subject, directory, store }).map(({ row }) => row);
      ids.push(...ownParts.map(({ id }) => id).filter((id) => passedIds.includes(id)));
    }
  }
  return ids;
}

/**
 * Returns the best status across stores. As within one store, a failure of the current code overrides a pass.
 */
function combineStatuses(storedStatuses: readonly StoredStatus[]): PartStatus {
  if (storedStatuses.some(({ status, isCurrent }) => status === "failed" && isCurrent)) return "failed";
  return findBest(storedStatuses)?.status ?? "not run";
}

function findBest(storedStatuses: readonly StoredStatus[]): StoredStatus | undefined {
  return storedStatuses.toSorted((a, b) => rank(b.status) - rank(a.status))[0];
}

function rank(status: PartStatus): number {
  return STATUS_ORDER.indexOf(status);
}

/** @param folder - the table's folder, relative to the working directory */
async function readStoredStatuses(
  table: ProgramTable,
  folder: string,
  storeName: string,
  place: Place,
  disk: DiskCache,
): Promise<readonly StoredStatus[]> {
  const directory = resolve(place.directory, folder);
  const store = resolve(directory, storeName);
  const storedStatuses: StoredStatus[] = [];
  for (const { program, parts } of listAssignments(table)) {
    const { subject, entry } = program;
    const passes = listPasses({ subject, directory, store });
    const failures = listFailures({ subject, directory, store });
    const hasResults = passes.length > 0 || failures.length > 0;
    const inputs = hasResults ? await snapshotInputs(subject, store, { ...place, directory }, disk) : null;
    const { current, outdated } = classifyPasses(passes, inputs && (await addAliases(inputs)));
    for (const { id } of parts) {
      const failure = failures.find(({ row }) => row === id);
      // A current failure overrides a pass, because the same code may have passed with different arguments or
      // environment variables.
      const hasCurrentFailure = failure !== undefined && inputs !== null && isResultOf(failure, inputs);
      let status: PartStatus = "not run";
      if (current.includes(id) && !hasCurrentFailure) status = "passed";
      else if (failure !== undefined) status = "failed";
      else if (outdated.includes(id)) status = "changed";
      const isCurrent = status === "passed" || hasCurrentFailure;
      storedStatuses.push({ id, status, folder, program: resolve(directory, entry.file), isCurrent });
    }
  }
  return storedStatuses;
}

/**
 * Returns the absolute paths of all direct subfolders, and of any deeper folder that is an ancestor of a
 * program.
 */
function listFoldersBelow(
  here: readonly StoredStatus[],
  storeName: string,
  directory: string,
): readonly string[] {
  // Subfolders have their own stores only if `--store` is a relative path inside the working directory.
  if (!isWithin(resolve(directory, storeName), directory) || isAbsolute(storeName)) return [];
  const programAncestors = here.flatMap(({ program }) => listAncestors(program));
  const folders = new Set([...listEntries(directory), ...programAncestors]);
  return [...folders].filter((folder) => folder !== directory && isWithin(folder, directory));
}

/** Returns the absolute paths of a folder's files and subfolders. */
export function listEntries(directory: string): readonly string[] {
  return listNames(directory).map((name) => join(directory, name));
}

/** Chooses programs only for parts with stored results, to avoid searching folders that have none. */
function chooseForRecordedParts(parts: readonly Part[], storeName: string, place: Place): ProgramTable {
  const ids = listRecordedParts(resolve(place.directory, storeName));
  const recorded = parts.filter(({ id }) => ids.includes(id));
  if (recorded.length === 0) return new Map();
  try {
    return chooseForParts(recorded, { flags: NO_FLAGS, hasParts: true }, new Folder(place));
  } catch (error) {
    // Skip a folder with an invalid `glomers.json`. Commands run in that folder report the error.
    if (error instanceof OptionError) return new Map();
    throw error;
  }
}
