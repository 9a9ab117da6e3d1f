/**
 * Recognizes build errors that may not be the user's fault, because Deno and Bun accept more than our build
 * does.
 */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { CompileError } from "@gossip-glomers/host/compile-error";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import type { OtherRuntime } from "../run/program.ts";
import { isPath, MissingImportError, NewerSyntaxError } from "./compile-errors.ts";

/**
 * Converts a build error to `NeedsRealTime` if Deno or Bun might accept the program. Otherwise returns the
 * error unchanged.
 */
export function deferToRuntime(error: unknown, { name }: OtherRuntime, directory: string): unknown {
  const diagnostic = error instanceof CompileError ? error.diagnostics[0] : undefined;
  if (diagnostic === undefined) return error;
  const { path, line, message } = diagnostic;
  const place = `${toUserPath(path, directory)}:${line}`;
  if (error instanceof NewerSyntaxError)
    return createUnsupportedError(
      `${place} needs ${name}, because virtual time cannot compile it: ${message}.`,
    );
  if (error instanceof MissingImportError && mayBeLoadable(error.specifier, path))
    return createUnsupportedError(
      `${place} imports "${error.specifier}", which virtual time leaves to ${name}.`,
    );
  return error;
}

/**
 * Whether Deno or Bun might resolve the import. They download packages, use import maps, and load more file
 * types, some without an extension.
 */
function mayBeLoadable(specifier: string, importer: string): boolean {
  if (!isPath(specifier)) return true;
  const path = resolve(dirname(importer), specifier.replace(/[?#].*/, ""));
  return ["", ".tsx", ".jsx"].some((extension) => existsSync(path + extension));
}
