/**
 * Compiles a Go program to WebAssembly for virtual time, using the user's Go toolchain. We pass our source
 * changes as an overlay, so the user's folder is never modified.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { BuildCache, findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import { readSource } from "@gossip-glomers/host/files/read-sources";
import type { GoProgram } from "../program.ts";
import { compileWasm, type WasmModule } from "../run/webassembly.ts";
import { createGoFailure, explainBuildFailure, requireGoFiles, requireMainPackage } from "./build-failure.ts";
import { listBuildNotices, listReleaseNotices } from "./build-notices.ts";
import { hashPackages } from "./hash-packages.ts";
import { optimizeGoBinary } from "./optimize/optimize.ts";
import { type Overlay, writeOverlay } from "./overlay.ts";
import {
  COMMAND_LINE_PACKAGE,
  findTargetToolchain,
  type GoPackage,
  type GoProject,
  isOwnPackage,
  listPackages,
  mapOwnFiles,
  openProject,
} from "./project.ts";
import { patchStandardLibrary } from "./standard-library.ts";
import { resolveTarget } from "./target.ts";
import { GoCommandError, type GoToolchain, runGo, withScratchFolder } from "./toolchain.ts";

/** Bump this after any build change that `hashInputs` does not cover, such as an optimizer change. */
const CACHE_VERSION = 1;

/** Rewrites the program's source before it is compiled. */
export interface Instrumenter {
  /** Part of the build cache key. It must change whenever the instrumentation changes. */
  readonly version: string;
  /**
   * Called only on a cache miss.
   *
   * @param packages - all packages outside the standard library; see `isOwnPackage`
   * @param base - our patches to the standard library. Files in the returned overlay override these.
   * @throws {GoCommandError} if the source has errors. The compiler's own message is then shown.
   */
  createOverlay(project: GoProject, packages: readonly GoPackage[], base: Overlay): Promise<Overlay>;
  /** Called if the program compiles only without instrumentation. It then runs uninstrumented. */
  reportFailure(reason: string): void;
}

export interface BuiltGoProgram extends GoProgram {
  /** The ways in which this build differs from what the user expects. */
  readonly notices: readonly string[];
}

/** Everything that determines a binary. */
interface Build {
  readonly project: GoProject;
  readonly packages: readonly GoPackage[];
  readonly patches: Overlay;
  readonly instrumenter: Instrumenter | undefined;
}

/**
 * @param path - a folder or a file for which `isGoProgram` holds
 * @param directory - the user's working directory; by default, the program's folder
 * @throws {InvalidValue} with the reason and a remedy
 */
export function buildGoProgram(
  path: string,
  args: readonly string[],
  instrumenter?: Instrumenter,
  directory?: string,
  signal?: AbortSignal,
): Promise<BuiltGoProgram> {
  async function build(project: GoProject, packages: readonly GoPackage[]): Promise<BuiltGoProgram> {
    requireMainPackage(project, packages);
    const { overlay: patches, losses } = await patchStandardLibrary(project);
    const { module, binary } = await loadOrCompile({ project, packages, patches, instrumenter });
    const ownFiles = mapOwnFiles(project, packages);
    const folder = project.invocation.directory;
    const sources = new Map(
      [...ownFiles.values()].map((file) => [file, readSource(join(folder, file), directory ?? folder)]),
    );
    const notices = await listBuildNotices(project, packages, directory ?? folder);
    notices.push(...listReleaseNotices(project.toolchain, losses, binary));
    return { language: "go", module, args, ownFiles, sources, notices };
  }
  return withProject(path, build, signal);
}

/** Calls `use` while the project's scratch folder exists. */
export async function withProject<Result>(
  path: string,
  use: (project: GoProject, packages: readonly GoPackage[]) => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const target = resolveTarget(path);
  if (target.files === null) requireGoFiles(target.directory);
  let toolchain: GoToolchain | undefined;
  try {
    const found = await findTargetToolchain(target);
    toolchain = found;
    return await withScratchFolder(async (scratchFolder) => {
      const project = await openProject(target, found, scratchFolder, signal);
      return use(project, await listPackages(project));
    });
  } catch (error) {
    if (!(error instanceof GoCommandError)) throw error;
    const { message } = error;
    if (toolchain === undefined) throw new InvalidValue(`go failed:\n${message}`);
    throw createGoFailure(target.directory, toolchain, [], message);
  }
}

async function loadOrCompile(build: Build): Promise<{ module: WasmModule; binary: Uint8Array }> {
  const cache = new BuildCache(findCacheFolder("go"));
  const key = hashInputs(build);
  const cached = cache.read(key);
  try {
    if (cached !== null) return { module: compileWasm(cached), binary: cached };
  } catch {
    // The cached binary is corrupt. Fall through and rebuild it.
  }
  const { binary: compiled, isFallback } = await compile(build);
  // List the packages again to detect a file saved during the build, which makes the result unsafe to cache.
  const listing = listPackages(build.project);
  const binary = optimizeGoBinary(compiled);
  const packages = await listing;
  // Do not cache an uninstrumented build, because later commands would then omit the warning about it.
  if (!isFallback && hashInputs({ ...build, packages }) === key) cache.write(key, binary);
  return { module: compileWasm(binary), binary };
}

function hashInputs({ project, packages, patches, instrumenter }: Build): string {
  const flags = listCompilerFlags(project, packages);
  const otherInputs = [CACHE_VERSION, flags, [...patches.values()], instrumenter?.version];
  return `${hashPackages(project, packages, otherInputs)}.wasm`;
}

function listCompilerFlags({ toolchain }: GoProject, packages: readonly GoPackage[]): string[] {
  // Disable inlining. An inlined call has no stack frame, so messages would be attributed to library lines.
  // See `SymbolTable`.
  const noInlining = packages
    .filter(isOwnPackage)
    .map(({ ImportPath }) =>
      ImportPath === COMMAND_LINE_PACKAGE ? "-gcflags=-l" : `-gcflags=${ImportPath}=-l`,
    );
  // Disable profile-guided optimization. Since Go 1.21, a default.pgo file turns it on, and Go would
  // recompile everything using a profile from another target.
  const noProfile = toolchain.minorVersion >= 21 ? ["-pgo=off"] : [];
  return ["-buildmode=exe", ...noProfile, ...noInlining];
}

interface Compilation {
  readonly binary: Uint8Array;
  /** Whether the program had to be built without its instrumentation. */
  readonly isFallback: boolean;
}

/**
 * Compiles the program. On failure, retries without instrumentation, so that errors refer to the original
 * source.
 */
async function compile(build: Build): Promise<Compilation> {
  const { project, packages, patches, instrumenter } = build;
  try {
    const instrumented = (await instrumenter?.createOverlay(project, packages, patches)) ?? [];
    return { binary: await runCompiler(build, new Map([...patches, ...instrumented])), isFallback: false };
  } catch (error) {
    if (!(error instanceof GoCommandError)) throw error;
    if (instrumenter === undefined) {
      throw await explainBuildFailure(project, packages, error.message);
    }
    const { binary } = await compile({ ...build, instrumenter: undefined });
    instrumenter.reportFailure(error.message);
    return { binary, isFallback: true };
  }
}

async function runCompiler({ project, packages }: Build, overlay: Overlay): Promise<Uint8Array> {
  const output = join(project.scratchFolder, "node.wasm");
  const flags = [...project.flags, ...listCompilerFlags(project, packages)];
  const overlayFlag = writeOverlay(overlay, project.scratchFolder);
  await runGo(["build", "-o", output, overlayFlag, ...flags, ...project.patterns], project.invocation);
  return readFileSync(output);
}
