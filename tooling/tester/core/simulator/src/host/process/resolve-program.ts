/**
 * Checks a node's program before it is started, to give a useful error. The system reports only `ENOENT`,
 * whether the program or its interpreter is missing.
 */
import { constants } from "node:fs";
import { access, realpath, stat } from "node:fs/promises";
import { extname } from "node:path";
import { shellQuote } from "@gossip-glomers/trace";
import { ifAccessible, readBytes } from "@gossip-glomers/trace/file-system";

/** A program that can be started. */
export interface ResolvedProgram {
  /** The canonical path, which Maelstrom also uses to start it (MAELSTROM.md 3). */
  readonly path: string;
  /** A sentence about why the program may not work as a node, or null if nothing is suspicious. */
  readonly programWarning: string | null;
}

/** @throws {Error} if the program cannot be started; the message says how to fix it */
export async function resolveProgram(bin: string): Promise<ResolvedProgram> {
  const path = await realpath(bin).catch((error: unknown) => {
    throw createStartError(
      bin,
      `it does not exist (${getErrorCode(error)}); check the path, or build it first`,
    );
  });
  const stats = await stat(path);
  if (stats.isDirectory()) throw createStartError(bin, "it is a directory; use the program inside it");
  // Opening a named pipe would block until it has a writer.
  if (!stats.isFile()) throw createStartError(bin, "it is a pipe, socket or device; name a program");
  await access(path, constants.X_OK).catch(() => {
    throw createStartError(bin, `it is not executable; ${adviseHowToStart(path)}`);
  });
  if (stats.size === 0) throw createStartError(bin, "it is empty; build it again");
  const head = ifAccessible(() => readBytes(path, HEAD_BYTES).toString("latin1"));
  // A binary may be executable without being readable. Nothing more can be checked then.
  if (head === undefined) return { path, programWarning: null };
  if (head.startsWith("#!")) await checkInterpreter(bin, path, head.split("\n")[0] ?? "");
  return { path, programWarning: findWarning(path, head) };
}

/** The extensions of source files in compiled languages. */
const COMPILED_SOURCE_EXTENSION = /^\.(c|cc|cpp|cs|go|kt|rs|swift|zig)$/;

/**
 * Gives advice for a file that is not executable. We do not suggest `chmod +x` for compiled-language sources,
 * because they would then run as shell scripts.
 */
function adviseHowToStart(path: string): string {
  const extension = extname(path);
  if (COMPILED_SOURCE_EXTENSION.test(extension))
    return "it is a source file; compile it, and use the resulting program";
  if (extension === ".java" || extension === ".jar") {
    const javaArgs = extension === ".jar" ? `-jar ${path}` : path;
    return `use a script that starts it, with the lines #!/bin/sh and exec java ${javaArgs} "$@"`;
  }
  return `run: chmod +x ${path}`;
}

/** Creates the error for any failure to start a node. */
export function createStartError(bin: string, reason: string): Error {
  return new Error(`cannot start ${bin}: ${reason}`);
}

/** Returns the `code` of a system error, such as `ENOENT`, or else its text. */
export function getErrorCode(error: unknown): string {
  if (error instanceof Error && "code" in error && typeof error.code === "string") return error.code;
  return String(error);
}

export function isExecFormatError(error: unknown): boolean {
  return getErrorCode(error) === "ENOEXEC";
}

/** @param firstLine - the shebang line, including `#!` and any carriage return */
async function checkInterpreter(bin: string, path: string, firstLine: string): Promise<void> {
  if (firstLine.endsWith("\r")) {
    // The suggested command must also work with BSD sed. That sed requires a suffix after `-i`, and older
    // versions read `\r` as the letter r.
    throw createStartError(
      bin,
      "its first line has a Windows line ending (CRLF), so its interpreter is not found; " +
        `save it with Unix line endings, for example: sed -i.old 's/[[:cntrl:]]$//' ${shellQuote(path)}`,
    );
  }
  const interpreter = firstLine.slice(2).trim().split(/\s+/)[0] ?? "";
  await access(interpreter, constants.X_OK).catch(() => {
    throw createStartError(
      bin,
      `its first line names an interpreter that does not exist: ${firstLine}; install it or change that line`,
    );
  });
}

/** The usual interpreter for each script extension. */
const INTERPRETERS: ReadonlyMap<string, string> = new Map([
  [".js", "node"],
  [".mjs", "node"],
  [".cjs", "node"],
  [".ts", "node"],
  [".py", "python3"],
  [".rb", "ruby"],
  [".sh", "sh"],
]);

/**
 * Warns about a file that starts, but probably not as intended. The kernel cannot run a script without `#!`,
 * so `execvp` falls back to `/bin/sh`. Maelstrom's JVM does the same. For JavaScript or Python code, the
 * shell then prints useless errors.
 */
function findWarning(path: string, head: string): string | null {
  // This is only a warning, because a jar does start where jarwrapper is installed.
  if (head.startsWith(ZIP_MAGIC) && extname(path) === ".jar") {
    return `${path} is a Java archive, not a program; ${adviseHowToStart(path)}.`;
  }
  // A binary has a zero byte near its start, and a script has none.
  if (head.startsWith("#!") || head.includes("\0")) return null;
  if (head.startsWith(`${BYTE_ORDER_MARK}#!`)) {
    return (
      `${path} starts with a byte order mark, so its first line is ignored ` +
      `and it runs with /bin/sh, as on Maelstrom. Save it as UTF-8 without a byte order mark.`
    );
  }
  const example = INTERPRETERS.get(extname(path)) ?? "python3";
  return (
    `${path} has no shebang line, so it runs with /bin/sh, as on Maelstrom. ` +
    `Start it with a line such as #!/usr/bin/env ${example}.`
  );
}

/** The magic number of zip files, and hence of jars. */
const ZIP_MAGIC = "PK\u0003\u0004";

/** The UTF-8 byte order mark, decoded as Latin-1. */
const BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

/** Linux reads no more than this of a script's first line. */
const HEAD_BYTES = 256;
