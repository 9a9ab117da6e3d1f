/**
 * Records in the store which rows each program has passed, and with which code. The record outlives the runs,
 * which `clean` deletes.
 *
 * `passed.json` maps a program's path from the store, which survives a move of the whole folder, to its passes.
 * Older releases wrote only the id of each row, or a digest without its method.
 */
import { readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { CHALLENGE_IDS, OptionError, type Subject } from "@gossip-glomers/engine";
import type { RowResult } from "@gossip-glomers/report/terminal";
import { writeOutputFile } from "../files.ts";
import { CURRENT_DIGEST_METHOD, DIGEST_METHODS } from "../program/digest-methods.ts";
import { digestFiles, listProgramFiles, locateProgram } from "../program/program-sources.ts";

const FILE_NAME = "passed.json";

/** One version of a program. */
export interface ProgramVersion {
  /** The absolute path. */
  readonly path: string;
  /** The digests of its files, by method. There are none of an executable that has not been built yet. */
  readonly digests: ReadonlyMap<string, string>;
  readonly args: readonly string[];
  readonly env?: Subject["env"];
  /** The digest of all its inputs. Absent if they are not known. */
  readonly inputs?: string | undefined;
  readonly namedInputs?: string | undefined;
}

interface Pass {
  readonly row: string;
  /** The digest of the program's files. Null if an older release recorded the pass. */
  readonly code: string | null;
  /** Null if the release did not say. Any method may then have made the digest. */
  readonly digestMethod: string | null;
  readonly args: readonly string[];
  readonly env?: Subject["env"];
  /** Absent if the inputs were not known, as in older releases. Such a pass is listed, but spares no run. */
  readonly inputs?: string | undefined;
  readonly namedInputs?: string | undefined;
  readonly msgsPerOp: number | null;
}

interface PassedRows {
  readonly current: readonly string[];
  /** The rows that only an earlier version of the code has passed. */
  readonly outdated: readonly string[];
}

export async function readProgramVersion(subject: Subject, directory: string): Promise<ProgramVersion> {
  const digests = new Map<string, string>();
  try {
    const location = await locateProgram(subject, directory);
    for (const method of DIGEST_METHODS) {
      digests.set(method.name, digestFiles(listProgramFiles(location, method)));
    }
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
  }
  return { path: resolve(directory, subject.file), digests, args: subject.args, env: subject.env };
}

/** @param store - an absolute path */
export function listPassedRows(store: string, version: ProgramVersion): PassedRows {
  const passes = readPasses(store).get(relative(store, version.path)) ?? [];
  const current = listRows(passes.filter((pass) => isCurrent(pass, version)));
  return { current, outdated: listRows(passes).filter((id) => !current.includes(id)) };
}

/** Any new file makes `--changed` run again, but only one that the program names takes the mark of a pass away. */
function isCurrent(pass: Pass, version: ProgramVersion): boolean {
  if (pass.inputs !== undefined && version.inputs !== undefined) {
    if (pass.inputs === version.inputs) return true;
    if (pass.namedInputs !== version.namedInputs) return false;
  }
  return pass.code === null || version.digests.size === 0 || hasSameCode(pass, version);
}

/** Returns the rows that the program at this absolute path has passed with exactly these inputs. */
export function listValidRows(store: string, path: string, inputs: string): readonly string[] {
  const passes = readPasses(store).get(relative(store, path)) ?? [];
  return listRows(passes.filter((pass) => pass.inputs === inputs));
}

/** A failure undoes a pass of the same version. It leaves others alone: the node for 3e rightly fails 3d. */
export function recordResults(store: string, version: ProgramVersion, results: readonly RowResult[]): void {
  const { digests, args, env, inputs, namedInputs } = version;
  const digestMethod = CURRENT_DIGEST_METHOD.name;
  const code = digests.get(digestMethod) ?? null;
  const passesByProgram = new Map(readPasses(store));
  const key = relative(store, version.path);
  const stored = passesByProgram.get(key) ?? [];
  // A pass of unknown code counts until the code next changes. One of this code gets the current method.
  let passes = stored.map((pass) =>
    pass.code === null || hasSameCode(pass, version) ? { ...pass, code, digestMethod } : pass,
  );
  const isReplaced = (pass: Pass): boolean =>
    isPassOf(pass, version) || (inputs !== undefined && pass.inputs === inputs);
  for (const result of results) {
    const row = result.row.id;
    if (result.outcome !== "passed" && result.outcome !== "failed") continue;
    passes = passes.filter((pass) => pass.row !== row || !isReplaced(pass));
    if (result.outcome === "passed" && "measures" in result) {
      passes.push({
        row,
        code,
        digestMethod,
        args,
        env,
        inputs,
        namedInputs,
        msgsPerOp: result.measures.get("msgs/op") ?? null,
      });
    }
  }
  if (isDeepStrictEqual(passes, stored)) return;
  passesByProgram.set(key, prunePasses(passes));
  const file = { flag: "--store", path: join(store, FILE_NAME) };
  writeOutputFile(file, `${JSON.stringify(Object.fromEntries(passesByProgram))}\n`);
}

export function isPassOf(pass: Pass, version: ProgramVersion): boolean {
  return hasSameCode(pass, version) && isDeepStrictEqual([pass.args, pass.env], [version.args, version.env]);
}

function hasSameCode({ code, digestMethod }: Pass, { digests }: ProgramVersion): boolean {
  if (code === null) return digests.size === 0;
  return digestMethod === null ? [...digests.values()].includes(code) : digests.get(digestMethod) === code;
}

/** Keeps each row's latest pass, and its costliest, with which a later row may be compared. */
function prunePasses(passes: readonly Pass[]): readonly Pass[] {
  const kept = new Set<Pass | undefined>();
  for (const id of listRows(passes)) {
    const ofRow = passes.filter(({ row }) => row === id);
    kept.add(ofRow.at(-1));
    kept.add(ofRow.toSorted((a, b) => (a.msgsPerOp ?? 0) - (b.msgsPerOp ?? 0)).at(-1));
  }
  return passes.filter((pass) => kept.has(pass));
}

function listRows(passes: readonly Pass[]): readonly string[] {
  return CHALLENGE_IDS.filter((id) => passes.some(({ row }) => row === id));
}

/** Returns the passes, oldest first, by the program's path from the store. A missing or damaged file has none. */
export function readPasses(store: string): ReadonlyMap<string, readonly Pass[]> {
  try {
    const entries = Object.entries<unknown>(JSON.parse(readFileSync(join(store, FILE_NAME), "utf8")));
    return new Map(
      entries.map(([path, passes]) => [path, Array.isArray(passes) ? passes.map(parsePass) : []]),
    );
  } catch {
    return new Map();
  }
}

function parsePass(entry: unknown): Pass {
  const fields = typeof entry === "object" && entry !== null ? entry : { row: entry };
  const { row, code, digestMethod, args, env, inputs, namedInputs, msgsPerOp }: Record<string, unknown> = {
    ...fields,
  };
  return {
    row: String(row),
    code: typeof code === "string" ? code : null,
    digestMethod: typeof digestMethod === "string" ? digestMethod : null,
    args: Array.isArray(args) ? args.map(String) : [],
    env: env === undefined ? undefined : Object(env),
    inputs: typeof inputs === "string" ? inputs : undefined,
    namedInputs: typeof namedInputs === "string" ? namedInputs : undefined,
    msgsPerOp: typeof msgsPerOp === "number" ? msgsPerOp : null,
  };
}
