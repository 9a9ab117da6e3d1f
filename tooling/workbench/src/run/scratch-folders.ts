/**
 * Keeps a run's nodes from changing the user's files, and from sharing files with another run. A scratch
 * folder mirrors the file system's root, and contains the nodes' working directory and home at their usual
 * paths.
 *
 * Invariant: a scratch folder never links to a user's file, because a node could write through the link.
 */
import { constants, copyFileSync, existsSync, linkSync, mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import { findCacheFolder } from "@gossip-glomers/guests/node";
import { trySymlink } from "@gossip-glomers/history/store";
import type { RunFolders } from "@gossip-glomers/simulator/node";
import type { Executable, FileCopy } from "../program/executable.ts";

/** Environment variables that point to the user's folders. A program or its runtime may store files there. */
const FOLDER_VARIABLES = /^(HOME|XDG_\w+_HOME|INIT_CWD|OLDPWD|DENO_DIR|BUN_INSTALL)$/;

export function enterScratchFolders(program: Executable, folders: RunFolders): Executable {
  const { scratch } = program;
  if (scratch === undefined) return program;
  const root = folders.prepareScratchFolder("root");
  const prepareStandIn = (folder: string): string =>
    folders.prepareScratchFolder(join("root", join("/", folder)));

  const temporary = folders.prepareScratchFolder("tmp");
  const cwd = program.cwd === undefined ? folders.prepareOwnWorkingDirectory() : prepareStandIn(program.cwd);
  const env: NodeJS.ProcessEnv = {
    ...program.env,
    PWD: cwd,
    TMPDIR: temporary,
    TMP: temporary,
    TEMP: temporary,
  };
  for (const [name, folder] of findUserFolders(program)) env[name] = prepareStandIn(folder);

  if (scratch === "empty") {
    linkCompilerCache(root);
    return { ...program, cwd, env };
  }
  copyFiles(scratch, root);
  linkPlaceholders(scratch, root);
  const args = program.args.map((arg) => (arg === scratch.script ? join(root, arg) : arg));
  return { ...program, args, cwd, env };
}

/** Returns the user's home and similar folders, keyed by the environment variables that point to them. */
export function findUserFolders({ env }: Pick<Executable, "env">): ReadonlyMap<string, string> {
  const folders = new Map([["HOME", homedir()]]);
  for (const [name, value = ""] of Object.entries({ ...process.env, ...env })) {
    if (FOLDER_VARIABLES.test(name) && isAbsolute(value)) folders.set(name, value);
  }
  return folders;
}

/** Shares our launcher's compile cache. Without it, each node would load the TypeScript compiler. */
function linkCompilerCache(root: string): void {
  const cache = findCacheFolder("typescript");
  if (!existsSync(cache)) return;
  mkdirSync(dirname(join(root, cache)), { recursive: true });
  trySymlink(cache, join(root, cache));
}

/**
 * Hard-links the placeholder files into the scratch folder. We detect reads by a placeholder's access time.
 * Hard links share that time, so we can still check it after deleting the scratch folder.
 */
function linkPlaceholders({ placeholders }: FileCopy, root: string): void {
  for (const [file, placeholder] of placeholders ?? []) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    linkSync(placeholder, join(root, file));
  }
}

function copyFiles({ files, folders }: FileCopy, root: string): void {
  for (const folder of new Set([...folders, ...files.map((file) => dirname(file))]))
    mkdirSync(join(root, folder), { recursive: true });
  for (const file of files) {
    try {
      copyFileSync(file, join(root, file), constants.COPYFILE_FICLONE);
    } catch {
      // Skip a missing or unreadable file. The nodes could not have read the original either.
    }
  }
}
