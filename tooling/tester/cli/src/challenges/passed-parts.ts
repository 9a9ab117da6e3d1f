import { relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { PART_IDS } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";
import { listAliases } from "@gossip-glomers/javascript/runtimes/deno-and-bun";
import { toProcess } from "@gossip-glomers/programs/detect-language";
import type { InputScope } from "@gossip-glomers/programs/inputs/scope";
import { type InputSnapshot, snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import type { PartSummary } from "@gossip-glomers/report/terminal";
import { type Failure, type Pass, readFailures, readPasses, writeRecord } from "./passed-file.ts";

/** The current `digestMethod`: `Pass.code` holds the snapshot's `codeDigest`. */
const DIGEST_METHOD = "reachable-inputs";

type ProgramLocation = Pick<InputScope, "subject" | "directory" | "store">;

interface PassedParts {
  readonly current: readonly string[];
  /** The other passed parts. Their passes may be from an earlier version of the program. */
  readonly outdated: readonly string[];
}

/** Returns a program's passes, oldest first. */
export function listPasses(place: ProgramLocation): readonly Pass[] {
  return lookUp(readPasses(place.store), place);
}

/**
 * Returns the latest failure of each part that is still failing. Considers only runs with the same arguments
 * and environment variables.
 */
export function listFailures(place: ProgramLocation): readonly Failure[] {
  const failures = lookUp(readFailures(place.store), place);
  return failures.filter((failure) => hasSameSettings(failure, place.subject));
}

/** Returns the program's key in `passed.json`. */
function getKey({ subject, directory, store }: ProgramLocation): string {
  return relative(store, resolve(directory, toProcess(subject, directory).file));
}

/**
 * Lists the keys of a program's aliases. A Deno or Bun program can be named by its file or by its command
 * line, and each form is an *alias* of the other. The program keeps its results under either form.
 */
function listOtherKeys(place: ProgramLocation): readonly string[] {
  return listAliases(place.subject, place.directory).map((subject) => getKey({ ...place, subject }));
}

function lookUp<Result>(
  byProgram: ReadonlyMap<string, readonly Result[]>,
  place: ProgramLocation,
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
  const aliases = listAliases(place.subject, directory).filter((subject) =>
    passesByProgram.has(getKey({ ...place, subject })),
  );
  // Use dummy values for the environment and version. Only `--changed` compares them, and `--changed` ignores
  // passes stored under an alias. (Those passes used the other clock, real or virtual.)
  const context = { directory, env: {}, version: "" };
  const snapshots = await Promise.all(aliases.map((subject) => snapshotInputs(subject, store, context)));
  return { ...snapshot, aliases: snapshots.filter((alias) => alias !== null) };
}

/**
 * Splits the passed parts into current and outdated ones.
 *
 * @param snapshot - null if the program has not been built yet. All passes then count as current.
 */
export function classifyPasses(passes: readonly Pass[], snapshot: InputSnapshot | null): PassedParts {
  const current = listPartIds(passes.filter((pass) => snapshot === null || isCurrent(pass, snapshot)));
  return { current, outdated: listPartIds(passes).filter((id) => !current.includes(id)) };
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
  return listPartIds(listPasses(snapshot.scope).filter((pass) => hasSameInputs(pass, snapshot)));
}

/**
 * Stores the results. A failure removes an earlier pass only if both are for the same version of the program.
 * For example, tuning a node for 3e may make it fail 3d, and the old pass of 3d should stay.
 */
export function recordResults(snapshot: InputSnapshot, results: readonly PartSummary[]): void {
  const { scope } = snapshot;
  const passesByProgram = new Map(readPasses(scope.store));
  const storedPasses = lookUp(passesByProgram, scope);
  const passes = updatePasses(storedPasses, snapshot, results);
  const failuresByProgram = new Map(readFailures(scope.store));
  const storedFailures = lookUp(failuresByProgram, scope);
  const failures = updateFailures(storedFailures, snapshot, results);
  if (isDeepStrictEqual([passes, failures], [storedPasses, storedFailures])) return;
  for (const key of listOtherKeys(scope)) {
    passesByProgram.delete(key);
    failuresByProgram.delete(key);
  }
  passesByProgram.set(getKey(scope), prunePasses(passes));
  if (failures.length > 0) failuresByProgram.set(getKey(scope), failures);
  else failuresByProgram.delete(getKey(scope));
  writeRecord(scope.store, passesByProgram, failuresByProgram);
}

function updatePasses(
  stored: readonly Pass[],
  snapshot: InputSnapshot,
  results: readonly PartSummary[],
): readonly Pass[] {
  const { args, env } = snapshot.scope.subject;
  const isSameVersion = (pass: Pass): boolean => isResultOf(pass, snapshot) || hasSameInputs(pass, snapshot);
  let passes = stored.map((pass) => adoptAliasPass(pass, snapshot));
  for (const result of results) {
    const { id } = result.part;
    if (result.outcome !== "passed" && result.outcome !== "failed") continue;
    passes = passes.filter((pass) => pass.row !== id || !isSameVersion(pass));
    if (result.outcome === "passed" && "measures" in result) {
      passes.push({
        row: id,
        code: snapshot.codeDigest,
        digestMethod: DIGEST_METHOD,
        args,
        env,
        inputs: snapshot.digest ?? undefined,
        namedInputs: snapshot.namedDigest ?? undefined,
        msgsPerOp: result.measures.get("msgs/op") ?? null,
      });
    }
  }
  return passes;
}

/**
 * If a pass is current under an alias, replaces its digests with the snapshot's, because the pass moves to
 * the snapshot's key.
 */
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
  for (const id of listPartIds(passes)) {
    const ofPart = passes.filter(({ row }) => row === id);
    kept.add(ofPart.at(-1));
    kept.add(ofPart.toSorted((a, b) => (a.msgsPerOp ?? 0) - (b.msgsPerOp ?? 0)).at(-1));
  }
  return passes.filter((pass) => kept.has(pass));
}

function listPartIds(results: readonly Pick<Pass, "row">[]): readonly string[] {
  return PART_IDS.filter((id) => results.some(({ row }) => row === id));
}

/** Returns the ids of the parts that any program has passed or failed in a store. */
export function listRecordedParts(store: string): readonly string[] {
  return listPartIds([...readPasses(store).values(), ...readFailures(store).values()].flat());
}
