/**
 * Runs the TypeScript compiler on one file, and caches the result on disk. Without the cache, every process
 * in a real-time run would spend over half a second loading the compiler.
 */
import { hash } from "node:crypto";
import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { BuildCache, findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import type TypeScript from "@typescript/typescript6";
import type { CompilerSettings } from "./tsconfig.ts";

const COMPILER_PATH = fileURLToPath(new URL("./typescript-compiler.cjs", import.meta.url));

/** Enough for a few hundred files. Kept small, because each write scans the whole cache. */
const CACHE_CAPACITY_BYTES = 4 * 2 ** 20;

export interface Compiled {
  readonly code: string;
  /** A source map in JSON. If absent, line numbers are unchanged. */
  readonly map?: string;
}

/** @throws {SyntaxError} with the line and the column in `loc` */
export function transpile(text: string, path: string, settings: CompilerSettings): Compiled {
  const options = { ...settings, target: "es2023", module: "preserve", sourceMap: true };
  const fileName = basename(path);
  const { size, mtimeMs } = statSync(COMPILER_PATH);
  const inputs = JSON.stringify([size, mtimeMs, options, fileName, text]);
  const key = hash("sha256", inputs);
  const cache = new BuildCache(findCacheFolder("typescript"), CACHE_CAPACITY_BYTES);
  const cached = parseEntry(cache.read(key));
  if (cached !== null) return cached;
  const compiled = runCompiler(text, fileName, options);
  cache.write(key, Buffer.from(JSON.stringify(compiled)));
  return compiled;
}

function parseEntry(bytes: Uint8Array | null): Compiled | null {
  try {
    return bytes === null ? null : JSON.parse(Buffer.from(bytes).toString());
  } catch {
    // A power loss can leave an empty file.
    return null;
  }
}

/** Like `transpile`, but with any compiler options and without the cache. */
export function runCompiler(text: string, fileName: string, options: object): Compiled {
  const ts: typeof TypeScript = createRequire(import.meta.url)(COMPILER_PATH);
  const { options: compilerOptions } = ts.convertCompilerOptionsFromJson(options, ".");
  const output = ts.transpileModule(text, { fileName, compilerOptions, reportDiagnostics: true });
  const [error] = output.diagnostics ?? [];
  if (error === undefined) {
    const code = output.outputText.replace(/\/\/# sourceMappingURL=.*\s*$/, "");
    return { code, map: output.sourceMapText ?? "" };
  }
  const { line = 0, character = 0 } = error.file?.getLineAndCharacterOfPosition(error.start ?? 0) ?? {};
  const message = ts.flattenDiagnosticMessageText(error.messageText, " ");
  throw Object.assign(new SyntaxError(message), { loc: { line: line + 1, column: character + 1 } });
}
