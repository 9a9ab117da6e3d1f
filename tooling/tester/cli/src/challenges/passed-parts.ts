/**
 * Records in the store which parts each program has passed, and with which inputs. The record outlives the runs,
 * which `clean` deletes.
 *
 * `passed.json` maps each program's path to its passes. Paths are relative to the store, so the whole folder
 * can be moved. The `FAILURES_KEY` entry lists each program's parts whose latest result was a failure.
 *
 * A pass is current only if its digests match the program's. The file may also hold passes that have no digest, or
 * one from another hash method. We cannot tell which code they tested, so they count as passes of an earlier version.
 */

import { existsSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { PART_IDS } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";
import { listAliases } from "@gossip-glomers/javascript/runtimes/deno-and-bun";
import { toProcess } from "@gossip-glomers/programs/detect-language";
import type { InputScope } from "@gossip-glomers/programs/inputs/scope";
import { type InputSnapshot, snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import type { PartSummary } from "@gossip-glomers/report/terminal";
import { writeOutputFile } from "@gossip-glomers/runner/store/output-files";
import { createForeignFileError } from "@gossip-glomers/runner/store/prepare-store";

const FILE_NAME = "passed.json";

/** The key for failures in `passed.json`. Program keys are relative paths, so they cannot clash with it. */
const FAILURES_KEY = "/failed";

/** The current `digestMethod`: `Pass.code` holds the snapshot's `codeDigest`. */
const DIGEST_METHOD = "reachable-inputs";

export interface Pass {
  /** The part's id. The name `row` is part of the file format. */
  readonly row: string;
  /** The digest of the program's code. Null if the file has only the part's id. */
  readonly code: string | null;
  /** How `code` was computed. Null if the file does not say. */
  readonly digestMethod: string | null;
  readonly args: readonly string[];
  readonly env?: Subject["env"];
  /**
   * The snapshot's `digest`. If it is missing, the part is still listed as passed, but `--changed` reruns it.
   */
  readonly inputs?: string | undefined;
  /** The snapshot's `namedDigest`. */
  readonly namedInputs?: string | undefined;
  readonly msgsPerOp: number | null;
}

/** Records a failed part, and which version of the program failed it. */
type Failure = Pick<Pass, "row" | "code" | "digestMethod" | "args" | "env">;

type ProgramPlace = Pick<InputScope, "subject" | "directory" | "store">;

interface PassedParts {
  readonly current: readonly string[];
  /** The other passed parts. Their passes may be from an earlier version of the program. */
  readonly outdated: readonly string[];
}

/** Returns a program's passes, oldest first. */
export function listPasses(place: ProgramPlace): readonly Pass[] {
  return lookUp(readPasses(place.store), place);
}

/**
 * Returns the latest failure of each part that is still failing. Considers only runs with the same arguments
 * and environment variables.
 */
export function listFailures(place: ProgramPlace): readonly Failure[] {
  const failures = lookUp(readFailures(place.store), place);
  return failures.filter((failure) => hasSameSettings(failure, place.subject));
}

function getKey({ subject, directory, store }: ProgramPlace): string {
  return relative(store, resolve(directory, toProcess(subject, directory).file));
}

/**
 * Lists the keys of a program's aliases, so that a Deno or Bun program keeps its results whether it is named
 * by file or by command.
 */
function listOtherKeys(place: ProgramPlace): readonly string[] {
  return listAliases(place.subject, place.directory).map((subject) => getKey({ ...place, subject }));
}

function lookUp<Result>(
  byProgram: ReadonlyMap<string, readonly Result[]>,
  place: ProgramPlace,
): readonly Result[] {
  return [...listOtherKeys(place), getKey(place)].flatMap((key) => byProgram.get(key) ?? []);
}

/**
 * Adds a snapshot for each alias of the program that has stored passes. A program's inputs depend on whether it
 * runs as a command line or a module. Each pass must therefore be compared with its own alias's snapshot.
 */
export async function addAliases(snapshot: InputSnapshot): Promise<InputSnapshot> {
  const place = snapshot.scope;
  const { directory, store } = place;
  const passesByProgram = readPasses(store);
  const stored = listAliases(place.subject, directory).filter((subject) =>
    passesByProgram.has(getKey({ ...place, subject })),
  );
  // Use dummy values for the environment and version. Only `--changed` compares them, and `--changed` ignores
  // passes stored under an alias. (Those passes used the other clock, real or virtual.)
  const context = { directory, env: {}, version: "" };
  const snapshots = await Promise.all(stored.map((subject) => snapshotInputs(subject, store, context)));
  return { ...snapshot, aliases: snapshots.filter((alias) => alias !== null) };
}

/**
 * Splits the passed parts into current and outdated ones.
 *
 * @param snapshot - null if the program has not been built yet. All passes then count as current.
 */
export function classifyPasses(passes: readonly Pass[], snapshot: InputSnapshot | null): PassedParts {
  const current = listParts(passes.filter((pass) => snapshot === null || isCurrent(pass, snapshot)));
  return { current, outdated: listParts(passes).filter((id) => !current.includes(id)) };
}

/**
 * Whether a pass still applies. It becomes outdated when the code changes, or a data file named in the code
 * changes. Other files, such as a new report, do not matter.
 */
function isCurrent(pass: Pass, snapshot: InputSnapshot): boolean {
  if (hasSameInputs(pass, snapshot) || isCurrentUnderAlias(pass, snapshot)) return true;
  const { digest, namedDigest, codeDigest } = snapshot;
  const knowsInputs = pass.inputs !== undefined && digest !== null;
  if (knowsInputs && pass.namedInputs !== namedDigest) return false;
  return pass.code === codeDigest;
}

function isCurrentUnderAlias(pass: Pass, { aliases = [] }: InputSnapshot): boolean {
  return aliases.some((alias) => isCurrent(pass, alias));
}

/** Returns the parts that the program has passed with exactly these inputs. */
export function listUnchangedParts(snapshot: InputSnapshot): readonly string[] {
  return listParts(listPasses(snapshot.scope).filter((pass) => hasSameInputs(pass, snapshot)));
}

/**
 * Stores the results. A failure removes an earlier pass only if both are for the same version of the program.
 * For example, tuning a node for 3e may make it fail 3d, and the old pass of 3d should stay.
 */
export function recordResults(snapshot: InputSnapshot, results: readonly PartSummary[]): void {
  const { scope } = snapshot;
  const passesByProgram = new Map(readPasses(scope.store));
  const stored = lookUp(passesByProgram, scope);
  const digest = { code: snapshot.codeDigest, digestMethod: DIGEST_METHOD };
  let passes = stored.map((pass) => adoptAliasPass(pass, snapshot));
  const isReplaced = (pass: Pass): boolean => isResultOf(pass, snapshot) || hasSameInputs(pass, snapshot);
  for (const result of results) {
    const { id } = result.part;
    if (result.outcome !== "passed" && result.outcome !== "failed") continue;
    passes = passes.filter((pass) => pass.row !== id || !isReplaced(pass));
    if (result.outcome === "passed" && "measures" in result) {
      passes.push({
        row: id,
        ...digest,
        args: scope.subject.args,
        env: scope.subject.env,
        inputs: snapshot.digest ?? undefined,
        namedInputs: snapshot.namedDigest ?? undefined,
        msgsPerOp: result.measures.get("msgs/op") ?? null,
      });
    }
  }
  const failuresByProgram = new Map(readFailures(scope.store));
  const storedFailures = lookUp(failuresByProgram, scope);
  const failures = updateFailures(storedFailures, snapshot, results);
  if (isDeepStrictEqual([passes, failures], [stored, storedFailures])) return;
  for (const key of listOtherKeys(scope)) {
    passesByProgram.delete(key);
    failuresByProgram.delete(key);
  }
  passesByProgram.set(getKey(scope), prunePasses(passes));
  if (failures.length > 0) failuresByProgram.set(getKey(scope), failures);
  else failuresByProgram.delete(getKey(scope));
  const record: Record<string, unknown> = Object.fromEntries(passesByProgram);
  if (failuresByProgram.size > 0) record[FAILURES_KEY] = Object.fromEntries(failuresByProgram);
  writeOutputFile({ flag: "--store", path: join(scope.store, FILE_NAME) }, `${JSON.stringify(record)}\n`);
}

/** Gives a current pass of an alias the snapshot's digests, because it moves to the snapshot's key. */
function adoptAliasPass(pass: Pass, snapshot: InputSnapshot): Pass {
  if (!isCurrentUnderAlias(pass, snapshot)) return pass;
  const namedInputs = snapshot.namedDigest ?? undefined;
  return { ...pass, code: snapshot.codeDigest, digestMethod: DIGEST_METHOD, namedInputs };
}

function updateFailures(
  stored: readonly Failure[],
  { scope, codeDigest }: InputSnapshot,
  results: readonly PartSummary[],
): readonly Failure[] {
  const { args, env } = scope.subject;
  let failures = stored;
  for (const { part, outcome } of results) {
    if (outcome !== "passed" && outcome !== "failed") continue;
    failures = failures.filter(
      (failure) => failure.row !== part.id || !hasSameSettings(failure, scope.subject),
    );
    if (outcome === "failed")
      failures = [...failures, { row: part.id, code: codeDigest, digestMethod: DIGEST_METHOD, args, env }];
  }
  return failures;
}

/**
 * Whether the result was recorded for the snapshot's code, with the same arguments and environment variables.
 */
export function isResultOf(result: Pass | Failure, snapshot: InputSnapshot): boolean {
  const versions = [snapshot, ...(snapshot.aliases ?? [])];
  return (
    versions.some(({ codeDigest }) => result.code === codeDigest) &&
    hasSameSettings(result, snapshot.scope.subject)
  );
}

function hasSameSettings(result: Pass | Failure, { args, env }: Subject): boolean {
  return isDeepStrictEqual([result.args, result.env], [args, env]);
}

function hasSameInputs({ inputs }: Pass, { digest, processDigest }: InputSnapshot): boolean {
  return digest !== null && (inputs === digest || inputs === processDigest);
}

/**
 * Keeps up to two passes per part: the latest, and the one with the highest `msgs/op`. Later parts use the
 * second as their baseline.
 */
function prunePasses(passes: readonly Pass[]): readonly Pass[] {
  const kept = new Set<Pass | undefined>();
  for (const id of listParts(passes)) {
    const ofPart = passes.filter(({ row }) => row === id);
    kept.add(ofPart.at(-1));
    kept.add(ofPart.toSorted((a, b) => (a.msgsPerOp ?? 0) - (b.msgsPerOp ?? 0)).at(-1));
  }
  return passes.filter((pass) => kept.has(pass));
}

function listParts(results: readonly Pick<Pass, "row">[]): readonly string[] {
  return PART_IDS.filter((id) => results.some(({ row }) => row === id));
}

/** Returns the ids of the parts that any program has passed or failed in a store. */
export function listRecordedParts(store: string): readonly string[] {
  return listParts([...readPasses(store).values(), ...readFailures(store).values()].flat());
}

/**
 * Returns each program's passes, oldest first. The keys are program paths relative to the store. A missing or
 * damaged file gives an empty map.
 */
export function readPasses(store: string): ReadonlyMap<string, readonly Pass[]> {
  const { [FAILURES_KEY]: _failures, ...passes } = readRecord(store);
  return parseLists(passes);
}

function readFailures(store: string): ReadonlyMap<string, readonly Failure[]> {
  const failuresByProgram = new Map<string, readonly Failure[]>();
  for (const [path, entries] of parseLists(Object(readRecord(store)[FAILURES_KEY]))) {
    const failures = entries.map(({ row, code, digestMethod, args, env }) => ({
      row,
      code,
      digestMethod,
      args,
      env,
    }));
    failuresByProgram.set(path, failures);
  }
  return failuresByProgram;
}

/**
 * @param displayName - the value of `--store`, for the error message
 * @throws {OptionError} if the store has a `passed.json` that we did not write, and must not replace
 */
export function assertOwnRecord(store: string, displayName: string): void {
  const path = join(store, FILE_NAME);
  if (existsSync(path) && !isOwnRecord(path)) throw createForeignFileError(join(displayName, FILE_NAME));
}

/** Our record is an object that maps each program to a list of passes. */
function isOwnRecord(path: string): boolean {
  try {
    const record: unknown = JSON.parse(readFileSync(path, "utf8"));
    if (typeof record !== "object" || record === null || Array.isArray(record)) return false;
    const isPass = (entry: unknown): boolean => PART_IDS.some((id) => id === parsePass(entry).row);
    return Object.entries(record).every(
      ([key, list]) => key === FAILURES_KEY || (Array.isArray(list) && list.every(isPass)),
    );
  } catch {
    return false;
  }
}

function readRecord(store: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(readFileSync(join(store, FILE_NAME), "utf8")));
  } catch {
    return {};
  }
}

function parseLists(lists: Readonly<Record<string, unknown>>): ReadonlyMap<string, readonly Pass[]> {
  return new Map(
    Object.entries(lists).map(([path, list]) => [path, Array.isArray(list) ? list.map(parsePass) : []]),
  );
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
