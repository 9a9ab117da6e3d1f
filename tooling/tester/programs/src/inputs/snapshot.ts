/**
 * Hashes all that a pass depends on: a program's code and data, its build, its arguments and its environment.
 * `list-inputs.ts` finds the files, and the CLI's `passed-parts.ts` stores the digests with each pass.
 */

import { createHash } from "node:crypto";
import { basename, relative } from "node:path";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { toReference } from "@gossip-glomers/trace";
import type { Place } from "../place.ts";
import { DiskCache, hashFile } from "./disk-cache.ts";
import { type Inputs, listInputs } from "./list-inputs.ts";
import { findInputScope, type InputScope } from "./scope.ts";
import { selectOwnInputs } from "./select-inputs.ts";

/** Excluded from the digest, because the shell changes them automatically. */
const SHELL_VARIABLES: ReadonlySet<string> = new Set(["_", "PWD", "OLDPWD", "SHLVL"]);

/**
 * Environment variables that runtimes and compilers read. They are hashed even if the program never mentions
 * them.
 */
const TOOL_VARIABLES =
  /^(GO(FLAGS|MAXPROCS|EXPERIMENT)|RUSTFLAGS|C(XX)?FLAGS|NODE_OPTIONS|PYTHON(PATH|UNBUFFERED)|RUBY(LIB|OPT)|CLASSPATH)$/;

/** Identifies a version of a program, even after its folder is moved. */
interface Digests {
  /**
   * A hash of all inputs. `--changed` uses it to decide whether to skip a part. Null if some inputs are
   * unknown.
   */
  readonly digest: string | null;
  /**
   * The `digest` that the program would have if it ran as a real process (`scope.subject`). When a Python or
   * Rust program passes in real time, this digest lets the pass count in virtual time too.
   */
  readonly processDigest: string | null;
  /**
   * A hash of the program's own code. `--list` uses this hash and `namedDigest` to mark passes as outdated.
   */
  readonly codeDigest: string;
  /** A hash of the files mentioned in the code or the command. Null if some inputs are unknown. */
  readonly namedDigest: string | null;
  /** By absolute path. */
  readonly hashes: ReadonlyMap<string, string>;
}

export interface InputSnapshot extends Digests {
  readonly scope: InputScope;
  /** Passes may be stored under other names for the same program. These are the snapshots for those names. */
  readonly aliases?: readonly InputSnapshot[];
}

export interface SnapshotContext extends Place {
  /** The version of `glomers`. It is part of the digest, as is `buildId`. */
  readonly version: string;
  readonly buildId?: string | undefined;
}

/**
 * Returns null if the program does not exist.
 *
 * @param store - an absolute path
 */
export async function snapshotInputs(
  subject: Subject,
  store: string,
  context: SnapshotContext,
  disk: DiskCache = new DiskCache(),
): Promise<InputSnapshot | null> {
  const scope = await findInputScope(subject, store, context.directory).catch((error: unknown) => {
    if (error instanceof OptionError) return null;
    throw error;
  });
  if (scope === null) return null;
  return { ...digestInputs(listInputs(scope, disk), subject, scope, context, disk), scope };
}

function digestInputs(
  inputs: Inputs,
  subject: Subject,
  scope: InputScope,
  context: SnapshotContext,
  disk: DiskCache,
): Digests {
  // Hash base names only, so that a copy of the code has the same digest.
  const code = selectOwnInputs(inputs, scope, disk).code.map(
    (path) => `${basename(path)} ${disk.hashFile(path)}`,
  );
  const codeDigest = hashJson(code.sort());
  if (!inputs.isComplete)
    return { codeDigest, digest: null, processDigest: null, namedDigest: null, hashes: new Map() };

  const hashes = new Map(inputs.files.map((path) => [path, disk.hashFile(path)]));
  const { root } = scope;
  const files = [...hashes].map(
    ([path, hash]) => `${isWithin(path, root) ? relative(root, path) : ""} ${hash}`,
  );
  const listFacts = ({ kind, build }: Subject) => [
    // Include our version and build, because another build of glomers may be stricter.
    context.version,
    context.buildId,
    kind,
    build,
    subject.args,
    Object.entries(subject.env ?? {}).sort(),
    selectUsedVariables(context.env, inputs, subject).sort(),
    files.sort(),
  ];
  const namedHashes = inputs.namedFiles.map((path) => hashes.get(path));
  return {
    codeDigest,
    digest: hashJson(listFacts(subject)),
    processDigest: hashJson(listFacts(scope.subject)),
    namedDigest: hashJson(namedHashes),
    hashes,
  };
}

function selectUsedVariables(
  env: NodeJS.ProcessEnv,
  { mentions }: Inputs,
  subject: Subject,
): [string, string | undefined][] {
  const settings = JSON.stringify(subject);
  const isUsed = (name: string): boolean =>
    TOOL_VARIABLES.test(name) ||
    settings.includes(toReference(name)) ||
    mentions.some(({ hasWord }) => hasWord(name));
  return Object.entries(env).filter(([name]) => !SHELL_VARIABLES.has(name) && isUsed(name));
}

function hashJson(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex");
}

/** Whether the snapshot's files are unchanged. Ignores new files, such as a lockfile from the build. */
export function isUnedited({ hashes }: InputSnapshot): boolean {
  return [...hashes].every(([path, hash]) => hashFile(path) === hash);
}
