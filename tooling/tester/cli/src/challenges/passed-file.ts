/**
 * Reads and writes `passed.json`, the file in a store that records each program's results.
 *
 * The file maps each program's path to its passes. Paths are relative to the store, so the whole folder can
 * be moved. The `FAILURES_KEY` entry lists each program's parts whose latest result was a failure.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PART_IDS } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";
import { writeOutputFile } from "@gossip-glomers/runner/store/output-files";
import { createFileConflictError } from "@gossip-glomers/runner/store/prepare-store";

const FILE_NAME = "passed.json";

/** The key for failures in `passed.json`. Program keys are relative paths, so they cannot clash with it. */
const FAILURES_KEY = "/failed";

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
export type Failure = Pick<Pass, "row" | "code" | "digestMethod" | "args" | "env">;

/**
 * Returns each program's passes, oldest first. The keys are program paths relative to the store. A missing or
 * damaged file gives an empty map.
 */
export function readPasses(store: string): ReadonlyMap<string, readonly Pass[]> {
  const { [FAILURES_KEY]: _failures, ...passes } = readRecord(store);
  return parseLists(passes);
}

export function readFailures(store: string): ReadonlyMap<string, readonly Failure[]> {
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

export function writeRecord(
  store: string,
  passesByProgram: ReadonlyMap<string, readonly Pass[]>,
  failuresByProgram: ReadonlyMap<string, readonly Failure[]>,
): void {
  const record: Record<string, unknown> = Object.fromEntries(passesByProgram);
  if (failuresByProgram.size > 0) record[FAILURES_KEY] = Object.fromEntries(failuresByProgram);
  writeOutputFile({ flag: "--store", path: join(store, FILE_NAME) }, `${JSON.stringify(record)}\n`);
}

/**
 * @param displayName - the value of `--store`, for the error message
 * @throws {OptionError} if the store has a `passed.json` that we did not write, and must not replace
 */
export function assertOwnRecord(store: string, displayName: string): void {
  const path = join(store, FILE_NAME);
  if (existsSync(path) && !isOwnRecord(path)) throw createFileConflictError(join(displayName, FILE_NAME));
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
