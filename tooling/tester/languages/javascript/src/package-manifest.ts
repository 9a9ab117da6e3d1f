/** Reads a project's or a solution's package.json. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readSource } from "@gossip-glomers/host/files/source-tree";

/** The JavaScript and TypeScript nodes that `glomers new` writes. */
export const GENERATED_NODES: readonly string[] = ["node.mjs", "node.ts", "server.ts"];

/**
 * Whether a folder contains a JavaScript entry point. A package.json alone is not enough, because it may only
 * install tools for a project in another language.
 */
export function hasJavaScriptNode(folder: string): boolean {
  const manifest = parseOrNull(readSource({ root: folder }, "package.json"));
  if (getField(manifest, "exports") !== undefined) return true;
  const main = getField(manifest, "main");
  const mainFiles = typeof main === "string" ? [main, `${main}.js`] : [];
  const files = [...mainFiles, "index.js", findBin(manifest), ...GENERATED_NODES];
  return files.some((file) => file !== null && existsSync(join(folder, file)));
}

/** Matches `node FILE` without flags. */
const PLAIN_SCRIPT = /^node [^-\s]\S*$/;

/** The script named `test` that `npm init` writes. */
const PLACEHOLDER_SCRIPT = /^(echo "[^"]*" && )?exit 1$/;

/** Whether a package.json lists a dependency or script that may build or load the program. */
export function mayNameTool(text: string): boolean {
  const { packages, scripts } = readTools(text);
  if (packages.some((name) => name !== "glomers")) return true;
  return scripts.some((script) => !PLAIN_SCRIPT.test(script) && !PLACEHOLDER_SCRIPT.test(script));
}

export function readTools(text: string): {
  readonly packages: readonly string[];
  readonly scripts: readonly string[];
} {
  const manifest = parseOrNull(text);
  const listEntries = (field: string) => Object.entries(getField(manifest, field) ?? {});
  return {
    packages: [...listEntries("dependencies"), ...listEntries("devDependencies")].map(([name]) => name),
    scripts: listEntries("scripts").map(([, script]) => `${script}`),
  };
}

/** Whether a package.json has a `glomers` field, or uses our npm scope, as in a clone of this project. */
export function isSolutionManifest(text: string): boolean {
  const manifest = parseOrNull(text);
  const name = getField(manifest, "name");
  const hasOurScope = typeof name === "string" && name.startsWith("@gossip-glomers/");
  return hasOurScope || getField(manifest, "glomers") !== undefined;
}

export function readPackageName(text: string): unknown {
  return getField(parseOrNull(text), "name");
}

function parseOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Like npx, chooses the only bin, or else the one named like the package. The path is relative. */
export function findBin(manifest: unknown): string | null {
  const bin = getField(manifest, "bin");
  if (typeof bin === "string") return bin;
  const paths: readonly unknown[] = isObject(bin) ? Object.values(bin) : [];
  const chosen = paths.length === 1 ? paths[0] : getField(bin, getUnscopedName(manifest));
  return typeof chosen === "string" ? chosen : null;
}

export function hasSeveralBins(manifest: unknown): boolean {
  const bin = getField(manifest, "bin");
  return isObject(bin) && Object.keys(bin).length > 1;
}

/** Returns `echo` for the package `@me/echo`. */
function getUnscopedName(manifest: unknown): string {
  const name = getField(manifest, "name");
  return typeof name === "string" ? name.replace(/^@[^/]*\//, "") : "";
}

/** Whether a package.json sets arguments under `glomers.rows`, which only `glomers.json` may do. */
export function hasPartSettings(manifest: unknown): boolean {
  return getField(getField(manifest, "glomers"), "rows") !== undefined;
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

function getField(value: unknown, name: string): unknown {
  return isObject(value) && Object.hasOwn(value, name) ? Reflect.get(value, name) : undefined;
}
