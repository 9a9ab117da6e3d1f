/** Resolves the imports of a JavaScript or TypeScript file to the files that they load. */
import { isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import { listAliases } from "@gossip-glomers/javascript/compile/tsconfig";
import { listAncestors, statIfPresent } from "@gossip-glomers/trace/file-system";
import { parse } from "es-module-lexer/minimal";
import type { DiskCache } from "./disk-cache.ts";
import { getStem, TOOL_FOLDERS } from "./file-kinds.ts";

/** Matches a `require` call. Captures the specifier only if the argument is a string literal. */
const REQUIRE = /\brequire\s*\(\s*(?:["']([^"'\n]+)["']\s*\))?/g;

/** With these modules, a program can run a file that it does not import. */
const LOADERS = /^(node:)?(child_process|cluster|module|vm|worker_threads)$/;

/** These imports work even if the project has not installed the packages, because `glomers` supplies them. */
const OUR_LIBRARIES = /^@gossip-glomers\//;

const DECLARATIONS = /\.d\.[cm]?ts$/;

/** The lexer lists `import.meta` among the imports, and marks it with this position. */
const IMPORT_META = -2;

/**
 * Returns the absolute paths of a file's imports, excluding installed packages. Returns null if the list may
 * be incomplete, as with a computed import or a `tsconfig.json` alias.
 *
 * @param skipsOurLibraries - whether to assume that the user does not edit the project's copy of our libraries
 */
export function resolveImports(
  file: string,
  disk: DiskCache,
  skipsOurLibraries: boolean,
): readonly string[] | null {
  const folder = dirname(disk.resolveLinks(file));
  const imported: string[] = [];
  for (const specifier of listSpecifiers(disk.readText(file))) {
    if (skipsOurLibraries && OUR_LIBRARIES.test(specifier ?? "")) continue;
    const files = specifier === undefined ? null : resolveSpecifier(specifier, folder, disk);
    if (files === null) return null;
    imported.push(...files);
  }
  return imported;
}

/** Returns the files that the imports may reach through the `paths` and `baseUrl` of a `tsconfig.json`. */
export function resolveAliases(file: string, entry: string, disk: DiskCache): readonly string[] {
  const specifiers = listSpecifiers(disk.readText(file)).flatMap((specifier) => specifier ?? []);
  const importer = disk.resolveLinks(file);
  const aliases = specifiers.flatMap((specifier) => listAliases(importer, specifier, entry, disk.tsconfigs));
  return aliases.flatMap(({ path }) => (TOOL_FOLDERS.test(path) ? [] : (resolvePath(path, disk) ?? [])));
}

/** Lists import specifiers, with undefined for any that cannot be determined statically. */
function listSpecifiers(text: string): readonly (string | undefined)[] {
  try {
    const [imports] = parse(text);
    const specifiers = imports.filter(({ d: position }) => position !== IMPORT_META).map(({ n }) => n);
    return [...specifiers, ...Array.from(text.matchAll(REQUIRE), ([, specifier]) => specifier)];
  } catch {
    return [undefined];
  }
}

function resolveSpecifier(specifier: string, folder: string, disk: DiskCache): readonly string[] | null {
  if (isBuiltin(specifier)) return LOADERS.test(specifier) ? null : [];
  if (/^[./]/.test(specifier)) return resolvePath(resolve(folder, specifier), disk);

  const [, name = "", subpath = ""] = /^((?:@[^/]+\/)?[^/]+)(.*)/.exec(specifier) ?? [];
  const ancestors = listAncestors(folder);
  const links = ancestors.map((ancestor) => join(ancestor, "node_modules", name));
  const link = links.find((path) => statIfPresent(path) !== undefined);
  if (link === undefined) return OUR_LIBRARIES.test(name) ? [] : null;
  const target = disk.resolveLinks(link);
  if (!TOOL_FOLDERS.test(target)) return resolvePackage(target, `.${subpath}`, disk);
  // Give up if there is a `file:` dependency. pnpm hard-links those, so editing the original changes the
  // installed copy.
  const manifests = ancestors.map((ancestor) => disk.readText(join(ancestor, "package.json")));
  return manifests.some((text) => text.includes('"file:')) ? null : [];
}

function resolvePath(path: string, disk: DiskCache): readonly string[] | null {
  const stats = statIfPresent(path);
  if (stats?.isFile()) return [path];
  // Also try appending `.js`, because the `.log` in `./raft.log` may not be an extension.
  const matches = [...findModuleFiles(path, disk), ...findModuleFiles(`${path}.js`, disk)];
  const files = matches.filter((file) => statIfPresent(file)?.isFile());
  if (files.length > 0) return files;
  return stats?.isDirectory() ? resolvePackage(path, ".", disk) : null;
}

/** Finds files with the same stem, because an import may omit the extension or use `.js` for `.ts`. */
export function findModuleFiles(path: string, disk: DiskCache): readonly string[] {
  const folder = dirname(path);
  const stem = getStem(path);
  const names = [...disk.listNames(folder)].filter((name) => name.startsWith(stem) && getStem(name) === stem);
  return names.map((name) => join(folder, name));
}

/**
 * Returns the files for all conditions of a package export, such as `import` and `require`. Different
 * runtimes pick different conditions.
 */
function resolvePackage(folder: string, subpath: string, disk: DiskCache): readonly string[] | null {
  const { exports, main, module } = readManifest(folder, disk);
  if (exports === undefined && subpath !== ".") return resolvePath(join(folder, subpath), disk);
  const entries = exports === undefined ? [main ?? "index", module] : (Object(exports)[subpath] ?? exports);
  const paths = listStrings(entries)
    .filter((entry) => !DECLARATIONS.test(entry))
    .map((entry) => join(folder, entry));
  if (paths.some((path) => path.includes("*"))) return null;
  const files = paths.flatMap((path) => findModuleFiles(path, disk));
  return files.length > 0 && files.every((file) => statIfPresent(file)?.isFile()) ? files : null;
}

function readManifest(folder: string, disk: DiskCache): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(disk.readText(join(folder, "package.json"))));
  } catch {
    return {};
  }
}

function listStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Object.values(Object(value)).flatMap(listStrings);
}
