/**
 * Instruments a Go program for race and lock checks. The Go code for this is in `instrumenter/`. Its
 * `instrument` tool rewrites the user's files. Its `hooks` and `runtime` folders are added to the build.
 *
 * Dependencies are not instrumented. In the standard library, we check only accesses to the user's maps and
 * slices (hooks/reflection.go and hooks/collections.go). Reads of other struct fields go unchecked.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BuildCache, findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import type { Instrumenter } from "./build/build.ts";
import { type ExportData, findExportData } from "./build/export-data.ts";
import type { Overlay } from "./build/overlay.ts";
import { type GoPackage, type GoProject, isOwnPackage, mapOwnFiles } from "./build/project.ts";
import { GoCommandError, rejectAsInterrupted, runGo } from "./build/toolchain.ts";

/** This relative path also works after bundling, because our build copies the folder next to the bundle. */
const SOURCE_FOLDER = fileURLToPath(new URL("instrumenter", import.meta.url));

const MAX_OUTPUT_BYTES = 256 * 2 ** 20;

/** The text of each file in a folder, by its name. */
type Sources = readonly (readonly [name: string, text: string])[];

/** @param notify - shows the user a notice */
export function createInstrumenter(notify: (text: string) => void): Instrumenter {
  const tool = readSources("instrument");
  const hooks = readSources("hooks");
  const runtime = readSources("runtime");
  return {
    version: hash([tool, hooks, runtime]),
    reportFailure(reason) {
      const [firstError = ""] = reason.split("\n").filter((line) => !line.startsWith("#"));
      notify(`the program could not be instrumented, so races and deadlocks are not checked: ${firstError}`);
    },
    async createOverlay(project, packages, base) {
      const runtimeFolder = join(project.goroot, "src", "runtime");
      const hooksFolder = join(runtimeFolder, "race");
      const runtimeFiles = placeSources(runtime, runtimeFolder);
      // Let both steps settle before throwing. If one step fails, the other may still be using the scratch
      // folder.
      const steps = [
        buildTool(project, tool),
        findExportData(project, packages, new Map([...base, ...runtimeFiles])),
      ] as const;
      await Promise.allSettled(steps);
      const [executable, exports] = await Promise.all(steps);
      const rewritten = await runTool(executable, {
        tablesPath: join(runtimeFolder, "asan", "glomers_tables.go"),
        exports,
        packages: packages.filter(isOwnPackage).map((ownPackage) => describePackage(project, ownPackage)),
      });
      return new Map([...runtimeFiles, ...placeSources(hooks, hooksFolder), ...rewritten]);
    },
  };
}

function readSources(folder: string): Sources {
  // Skip hidden files such as `._hooks.go`, which Go would compile once `placeSources` adds a prefix.
  const names = readdirSync(join(SOURCE_FOLDER, folder))
    .filter((name) => !name.startsWith("."))
    .sort();
  return names.map((name) => [name, readFileSync(join(SOURCE_FOLDER, folder, name), "utf8")]);
}

/** Prefixes each file name with `glomers_`, so that our files never replace standard library files. */
function placeSources(sources: Sources, folder: string): Overlay {
  return new Map(sources.map(([name, text]) => [join(folder, `glomers_${name}`), text]));
}

function hash(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex");
}

/**
 * Builds the native instrumenter with the program's own toolchain, because export data is toolchain-specific.
 */
async function buildTool(
  { toolchain, invocation, scratchFolder }: GoProject,
  sources: Sources,
): Promise<string> {
  const { GOROOT = "", GOHOSTOS, GOHOSTARCH, GOEXPERIMENT } = toolchain.settings;
  const folder = join(scratchFolder, "instrument");
  const executable = join(folder, "instrument.exe");
  mkdirSync(folder);
  const cache = new BuildCache(findCacheFolder("go"));
  const key = `${hash([toolchain.version, GOHOSTOS, GOHOSTARCH, GOEXPERIMENT, sources])}.exe`;
  const cached = cache.read(key);
  if (cached !== null) {
    writeFileSync(executable, cached, { mode: 0o700 });
    return executable;
  }

  for (const [name, text] of sources) writeFileSync(join(folder, name), text);
  // Declare the toolchain's version, or go/types would emulate an older one.
  writeFileSync(join(folder, "go.mod"), `module instrument\n\ngo 1.${toolchain.minorVersion}\n`);
  const env = {
    ...invocation.env,
    GOROOT,
    GOOS: GOHOSTOS,
    GOARCH: GOHOSTARCH,
    GOFLAGS: "-buildvcs=false",
    GOTOOLCHAIN: "local",
    GOWORK: "off",
    GO111MODULE: "on",
  };
  const command = join(GOROOT, "bin", "go");
  await runGo(["build", "-ldflags=-s -w", "-o", executable, "."], {
    ...invocation,
    directory: folder,
    env,
    command,
  });
  cache.write(key, readFileSync(executable));
  return executable;
}

/** The type `request` in instrument/main.go. */
interface Request {
  readonly tablesPath: string;
  readonly exports: ExportData;
  readonly packages: readonly OwnPackage[];
}

interface OwnPackage {
  readonly importPath: string;
  readonly files: readonly { absolutePath: string; path: string; compiledPath: string }[];
}

function describePackage(project: GoProject, ownPackage: GoPackage): OwnPackage {
  const files = [...mapOwnFiles(project, [ownPackage])].map(([compiledPath, path]) => ({
    absolutePath: join(project.invocation.directory, path),
    path,
    compiledPath,
  }));
  return { importPath: ownPackage.ImportPath, files };
}

async function runTool(executable: string, request: Request): Promise<Overlay> {
  const { error, status, signal, stdout, stderr } = spawnSync(executable, {
    input: JSON.stringify(request),
    encoding: "utf8",
    maxBuffer: MAX_OUTPUT_BYTES,
  });
  if (signal === "SIGINT") return rejectAsInterrupted();
  if (error !== undefined || status !== 0) throw new GoCommandError(error?.message ?? stderr.trim());
  const files: Record<string, string> = JSON.parse(stdout);
  return new Map(Object.entries(files));
}
