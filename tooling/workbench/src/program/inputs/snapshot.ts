/**
 * Hashes all that a pass depends on: a program's code and data, its build, its arguments and its environment.
 * `list-inputs.ts` finds the files, and `challenges/passed-rows.ts` stores the digests with each pass.
 */
import { createHash } from "node:crypto";
import { relative, resolve } from "node:path";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import type { Context } from "../../cli/context.ts";
import { identifyTemplate } from "../discovery/template.ts";
import { isWithin } from "../project-files.ts";
import { resolveSubjectPath } from "../resolve-subject.ts";
import { findWatchedPath } from "../watched-path.ts";
import { DiskCache, hashFile, statIfPresent } from "./disk-cache.ts";
import { listInputs } from "./list-inputs.ts";
import type { InputScope } from "./scope.ts";

/** A shell changes these by itself. */
const SHELL_VARIABLES: ReadonlySet<string> = new Set(["_", "PWD", "OLDPWD", "SHLVL"]);

/** A runtime or a compiler reads these, although no code names them. */
const TOOL_VARIABLES =
  /^(GO(FLAGS|MAXPROCS|EXPERIMENT)|RUSTFLAGS|C(XX)?FLAGS|NODE_OPTIONS|PYTHON(PATH|UNBUFFERED)|RUBY(LIB|OPT)|CLASSPATH)$/;

export interface InputSnapshot {
  /** Decides whether `--changed` skips a part. It survives a move of the folder. */
  readonly digest: string;
  /** Decides, with the code, whether `--list` marks a pass. A new report in the folder leaves it alone. */
  readonly namedDigest: string;
  /** By absolute path. */
  readonly hashes: ReadonlyMap<string, string>;
}

/**
 * Returns null if the program does not exist, or its inputs cannot all be listed.
 *
 * @param store - an absolute path
 */
export async function snapshotInputs(
  subject: Subject,
  store: string,
  { directory, env, version }: Pick<Context, "directory" | "env" | "version">,
  disk: DiskCache = new DiskCache(),
): Promise<InputSnapshot | null> {
  const location = await locateProject(subject, directory);
  const inputs = location && listInputs({ ...location, subject, directory, store }, disk);
  if (location === null || inputs === null) return null;
  const hashes = new Map(inputs.files.map((path) => [path, disk.hashFile(path)]));
  const { root } = location;
  const files = [...hashes].map(
    ([path, hash]) => `${isWithin(path, root) ? relative(root, path) : ""} ${hash}`,
  );

  const isUsed = (name: string): boolean =>
    TOOL_VARIABLES.test(name) || inputs.mentions.some(({ words }) => words.has(name));
  const inherited = Object.entries(env).filter(([name]) => !SHELL_VARIABLES.has(name) && isUsed(name));
  const variables = Object.entries(subject.env ?? {});
  // Another version of glomers may judge more strictly.
  const facts = [
    version,
    subject.kind,
    subject.build,
    subject.args,
    variables.sort(),
    inherited.sort(),
    files.sort(),
  ];
  const namedHashes = inputs.namedFiles.map((path) => hashes.get(path));
  return { digest: hashJson(facts), namedDigest: hashJson(namedHashes), hashes };
}

function hashJson(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex");
}

/** Whether each file is still as it was. A new file, such as a build's lockfile, is no edit. */
export function isUnedited({ hashes }: InputSnapshot): boolean {
  return [...hashes].every(([path, hash]) => hashFile(path) === hash);
}

async function locateProject(
  subject: Subject,
  directory: string,
): Promise<Pick<InputScope, "path" | "root"> | null> {
  if (subject.build !== undefined) return { path: resolve(directory, subject.file), root: directory };
  try {
    const path = await resolveSubjectPath(subject, directory);
    // A project from `glomers new` is whole in itself, and often lies in our clone. For Go, its module decides.
    const template = isGoProgram(path) ? null : identifyTemplate("/", path.slice(1));
    if (template !== null) return { path, root: resolve("/", template.folder) };
    // Only a guest is confined to its package.
    if (subject.kind === "bin" && isWithin(path, directory)) return { path, root: directory };
    const watched = await findWatchedPath(subject, directory);
    return { path, root: statIfPresent(watched)?.isDirectory() ? watched : directory };
  } catch (error) {
    if (error instanceof OptionError) return null;
    throw error;
  }
}
