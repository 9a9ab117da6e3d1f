/** Recognises the node in a folder, by the source files that `glomers new` writes. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { OptionError, type Subject } from "@gossip-glomers/engine";
import type { Context } from "../cli/context.ts";
import { listAncestors } from "../files.ts";
import { LANGUAGES, type LanguageName, languageNames } from "../new/project.ts";

export interface FolderNode {
  readonly language: LanguageName;
  /** In virtual time if the language can run there, which is quicker and repeats a failure exactly. */
  readonly subject: Subject;
}

/** @param args - the arguments for the program */
export function findFolderNode(folder: string, args: readonly string[] = []): FolderNode | null {
  const language = languageNames.find((name) => existsSync(join(folder, LANGUAGES[name].source)));
  if (language === undefined) return null;
  const { module, program } = LANGUAGES[language];
  if (module !== null) return { language, subject: { kind: "module", file: module || ".", args } };
  const file = language === "rust" ? `target/release/${readCrateName(folder)}` : program;
  return { language, subject: { kind: "bin", file, args } };
}

function readCrateName(folder: string): string {
  const manifest = join(folder, "Cargo.toml");
  const text = existsSync(manifest) ? readFileSync(manifest, "utf8") : "";
  return /^name\s*=\s*"([\w-]+)"/m.exec(text)?.[1] ?? "node";
}

/** A program is in its node's folder, or at most as deep as `target/release/node`. */
const MAX_PROGRAM_DEPTH = 3;

const LANGUAGE_BY_EXTENSION: Readonly<Record<string, LanguageName>> = {
  ".js": "js",
  ".mjs": "js",
  ".cjs": "js",
  ".ts": "ts",
  ".py": "python",
  ".go": "go",
  ".rb": "ruby",
};

/**
 * Returns the language of a program, and its folder if that is laid out as by `glomers new`.
 *
 * @param program - the absolute path of a file or a folder
 */
export function identifyProgram(program: string): { language: LanguageName | null; folder: string | null } {
  const byExtension = LANGUAGE_BY_EXTENSION[extname(program)] ?? null;
  const depth = byExtension === null ? MAX_PROGRAM_DEPTH : 1;
  for (const folder of listAncestors(program).slice(0, depth + 1)) {
    const node = findFolderNode(folder);
    if (node !== null) return { language: byExtension ?? node.language, folder };
  }
  return { language: byExtension, folder: null };
}

/** @throws {OptionError} with the compiler's output, if the build fails */
export async function buildRustNode({ directory, env, interruption }: Context): Promise<void> {
  const options = { cwd: directory, env, signal: interruption.signal };
  try {
    await promisify(execFile)("cargo", ["build", "--release", "--quiet", "--target-dir", "target"], options);
  } catch (error) {
    if (!(error instanceof Error) || interruption.signal.aborted) throw error;
    const isMissing = "code" in error && error.code === "ENOENT";
    throw new OptionError(
      isMissing
        ? "cargo is not on the PATH: install Rust, or pass your executable to --bin"
        : error.message.trimEnd(),
    );
  }
}
