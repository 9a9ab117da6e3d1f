/** Determines the toolchain, flags and packages for compiling a Go program to WebAssembly. */
import { copyFileSync, existsSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { type GoTarget, listPackageFiles } from "./target.ts";
import { findToolchain, type GoInvocation, type GoToolchain, runGo } from "./toolchain.ts";

/**
 * `GOWASM` enables two optional features that Go would otherwise emulate. All supported engines have them.
 */
const WASM_TARGET = { GOOS: "js", GOARCH: "wasm", GOWASM: "satconv,signext", CGO_ENABLED: "0" };

/** The import path of a package whose files are named on the command line. */
export const COMMAND_LINE_PACKAGE = "command-line-arguments";

export interface GoProject {
  readonly toolchain: GoToolchain;
  /** Where the standard library is for this build. Use this for overlays, not the toolchain's setting. */
  readonly goroot: string;
  /** Runs `go` in the program's folder, for the WebAssembly target. */
  readonly invocation: GoInvocation;
  /**
   * Flags for every `go build` and `go list`. Together with the environment, they stop Go from modifying the
   * user's files.
   */
  readonly flags: readonly string[];
  /** The last arguments of `go build`: "." or the names of files. */
  readonly patterns: readonly string[];
  /** An empty folder that is deleted after the build. */
  readonly scratchFolder: string;
}

/** The fields of `go list -json` that we use. Go omits the empty ones. */
export interface GoPackage {
  readonly ImportPath: string;
  readonly Name?: string;
  readonly Dir?: string;
  readonly Standard?: boolean;
  readonly DepOnly?: boolean;
  readonly Imports?: readonly string[];
  readonly GoFiles?: readonly string[];
  readonly IgnoredGoFiles?: readonly string[];
  readonly SFiles?: readonly string[];
  readonly HFiles?: readonly string[];
  readonly EmbedFiles?: readonly string[];
  readonly DefaultGODEBUG?: string;
  readonly Module?: GoModule;
}

interface GoModule {
  readonly Path: string;
  readonly Version?: string;
  readonly Main?: boolean;
  readonly GoMod?: string;
  readonly GoVersion?: string;
}

const PACKAGE_FIELDS: readonly (keyof GoPackage)[] = [
  "ImportPath",
  "Name",
  "Dir",
  "Standard",
  "DepOnly",
  "Imports",
  "GoFiles",
  "IgnoredGoFiles",
  "SFiles",
  "HFiles",
  "EmbedFiles",
  "DefaultGODEBUG",
  "Module",
];

export function findTargetToolchain({ directory }: GoTarget): Promise<GoToolchain> {
  return findToolchain({ directory, env: { ...process.env, ...WASM_TARGET } });
}

export async function openProject(
  target: GoTarget,
  toolchain: GoToolchain,
  scratchFolder: string,
  signal?: AbortSignal,
): Promise<GoProject> {
  const { directory } = target;
  const env: NodeJS.ProcessEnv = { ...process.env, ...WASM_TARGET, GOTMPDIR: scratchFolder };
  const { GOMOD = "", GOWORK = "", GOFLAGS = "", GOROOT = "", GOMODCACHE = "" } = toolchain.settings;
  // Outside of a module, GOMOD is the null device.
  const isInModule = GOMOD.endsWith("go.mod");

  // These override GOFLAGS. Without paths and commit hashes, the same source gives the same binary anywhere.
  const flags = ["-trimpath", "-buildvcs=false", "-race=false"];
  if (GOWORK !== "" && GOWORK !== "off") {
    env.GOWORK = await copyWorkspace(GOWORK, { directory, env }, scratchFolder);
  } else if (isInModule && /-mod=mod\b/.test(GOFLAGS)) {
    flags.push(`-modfile=${copyModuleFiles(GOMOD, scratchFolder)}`);
  }

  let goroot = GOROOT;
  let command = "go";
  if (GOMODCACHE !== "" && GOROOT.startsWith(GOMODCACHE + sep)) {
    // Use a symlink, because Go downloads toolchains into the module cache but rejects overlays for paths
    // there.
    goroot = join(scratchFolder, "goroot");
    symlinkSync(GOROOT, goroot, "junction");
    command = join(GOROOT, "bin", "go");
    Object.assign(env, { GOROOT: goroot, GOTOOLCHAIN: "local" });
  }

  const patterns = target.files ?? (isInModule ? ["."] : listPackageFiles(directory));
  return {
    toolchain,
    goroot,
    invocation: { directory, env, command, signal },
    flags,
    patterns,
    scratchFolder,
  };
}

/** Copies go.mod and go.sum, so that `-mod=mod` does not update the originals. */
function copyModuleFiles(goMod: string, scratchFolder: string): string {
  copyFileSync(goMod, join(scratchFolder, "copy.mod"));
  const goSum = join(dirname(goMod), "go.sum");
  if (existsSync(goSum)) copyFileSync(goSum, join(scratchFolder, "copy.sum"));
  return join(scratchFolder, "copy.mod");
}

/** The result of `go work edit -json`. */
interface Workspace {
  readonly Use: readonly { readonly DiskPath: string }[] | null;
  readonly Replace: readonly { readonly Old: ModuleVersion; readonly New: ModuleVersion }[] | null;
}

interface ModuleVersion {
  readonly Path: string;
  readonly Version?: string;
}

/**
 * Copies go.work and makes its paths absolute. Without a copy, Go would add checksums to the user's
 * go.work.sum, even in read-only mode. A vendored workspace is not copied: it needs no checksums, and must
 * stay next to its vendor folder.
 */
async function copyWorkspace(
  goWork: string,
  invocation: GoInvocation,
  scratchFolder: string,
): Promise<string> {
  const root = dirname(goWork);
  if (existsSync(join(root, "vendor", "modules.txt"))) return goWork;
  const workspace: Workspace = JSON.parse(await runGo(["work", "edit", "-json", goWork], invocation));
  const edits = (workspace.Use ?? []).flatMap(({ DiskPath }) => [
    `-dropuse=${DiskPath}`,
    `-use=${resolve(root, DiskPath)}`,
  ]);
  for (const { Old, New } of workspace.Replace ?? []) {
    const replaced = Old.Version === undefined ? Old.Path : `${Old.Path}@${Old.Version}`;
    if (New.Version === undefined) edits.push(`-replace=${replaced}=${resolve(root, New.Path)}`);
  }
  const copy = join(scratchFolder, "go.work");
  writeFileSync(copy, await runGo(["work", "edit", "-print", ...edits, goWork], invocation));
  if (existsSync(`${goWork}.sum`)) copyFileSync(`${goWork}.sum`, `${copy}.sum`);
  return copy;
}

/** Lists the program's package and its dependencies, without the standard library, even if some have errors. */
export async function listPackages(project: GoProject): Promise<GoPackage[]> {
  const { flags, patterns, invocation } = project;
  const args = ["list", "-e", "-deps", `-json=${PACKAGE_FIELDS.join(",")}`, ...flags, ...patterns];
  const output = await runGo(args, invocation);
  // The output is a sequence of indented objects.
  const packages: GoPackage[] = JSON.parse(`[${output.replaceAll("\n}\n{", "},{")}]`);
  return packages.filter((goPackage) => !goPackage.Standard);
}

/**
 * Returns the project with the settings of a plain `go build`, so that Go reuses its cached standard library.
 */
export function toNativeProject(project: GoProject): GoProject {
  const { invocation, flags } = project;
  const env = { ...invocation.env, GOOS: "", GOARCH: "", CGO_ENABLED: process.env.CGO_ENABLED };
  return {
    ...project,
    invocation: { ...invocation, env },
    flags: flags.filter((flag) => flag !== "-trimpath"),
  };
}

/** Whether the package is in the user's module or workspace. */
export function isOwnPackage({ ImportPath, Module }: GoPackage): boolean {
  return ImportPath === COMMAND_LINE_PACKAGE || Module?.Main === true;
}

/** Returns the absolute paths of the files that are compiled or embedded. */
export function listInputFiles(goPackage: GoPackage): string[] {
  const { Dir = "", GoFiles = [], SFiles = [], HFiles = [], EmbedFiles = [] } = goPackage;
  return [...GoFiles, ...SFiles, ...HFiles, ...EmbedFiles].map((name) => join(Dir, name));
}

/**
 * Maps the `-trimpath` names of the user's files to paths relative to the program's folder. Outside a module,
 * older Go releases prefix names with `./`, which callers must strip before a lookup.
 */
export function mapOwnFiles(project: GoProject, packages: readonly GoPackage[]): Map<string, string> {
  const ownFiles = new Map<string, string>();
  for (const { ImportPath, Dir = "", GoFiles = [] } of packages.filter(isOwnPackage)) {
    const prefix = ImportPath === COMMAND_LINE_PACKAGE ? "" : `${ImportPath}/`;
    for (const name of GoFiles) {
      const path = relative(project.invocation.directory, join(Dir, name));
      ownFiles.set(prefix + name, path.replaceAll(sep, "/"));
    }
  }
  return ownFiles;
}
