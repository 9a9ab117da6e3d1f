/**
 * Runs vet on the Go standard library packages that we add files to, such as the hooks. Older `go vet`
 * releases cannot read a file that exists only in an overlay, so this calls `go tool vet` for each package.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { withProject } from "../src/build/build.ts";
import { type Overlay, writeOverlay } from "../src/build/overlay.ts";
import type { GoProject } from "../src/build/project.ts";
import { patchStandardLibrary } from "../src/build/standard-library.ts";
import { runGo } from "../src/build/toolchain.ts";
import { createInstrumenter } from "../src/instrumenter.ts";

/** A sample program. Instrumenting it generates the tables that the hooks need. */
const PROGRAM = join(import.meta.dirname, "../test/fixtures/go-node");

const HOOKS_PACKAGE = "runtime/race";

/** The fields of `go list -json` that vet needs. */
interface CompiledPackage {
  readonly ImportPath: string;
  readonly Dir: string;
  readonly GoFiles: readonly string[];
  readonly Imports?: readonly string[];
  readonly ImportMap?: Readonly<Record<string, string>>;
  /** The file with the package's types. */
  readonly Export?: string;
}

await withProject(PROGRAM, async (project, ownPackages) => {
  const { overlay: patches } = await patchStandardLibrary(project);
  const instrumented = await createInstrumenter(() => {}).createOverlay(project, ownPackages, patches);
  const overlay = new Map([...patches, ...instrumented]);
  const packages = await compilePackages(project, overlay);
  const typeFiles = Object.fromEntries(packages.map(({ ImportPath, Export }) => [ImportPath, Export]));
  for (const goPackage of packages) {
    if (!goPackage.GoFiles.some((name) => name.startsWith("glomers"))) continue;
    const config = describePackage(goPackage, overlay, project.scratchFolder);
    const path = join(project.scratchFolder, "vet.cfg");
    writeFileSync(path, JSON.stringify({ ...config, PackageFile: typeFiles }));
    // `go vet` also disables this check for the standard library.
    const flags = ["-unsafeptr=false"];
    // A patch may return early, which makes the original code unreachable.
    if (goPackage.ImportPath !== HOOKS_PACKAGE) flags.push("-unreachable=false");
    const { command = "go", env } = project.invocation;
    const { status } = spawnSync(command, ["tool", "vet", ...flags, path], { env, stdio: "inherit" });
    if (status !== 0) process.exitCode = 1;
  }
});

async function compilePackages(project: GoProject, overlay: Overlay): Promise<readonly CompiledPackage[]> {
  const { flags, patterns, invocation, scratchFolder } = project;
  const args = ["list", "-export", "-deps", "-json", ...flags, writeOverlay(overlay, scratchFolder)];
  const output = await runGo([...args, ...patterns], invocation);
  // The output is a sequence of indented objects.
  return JSON.parse(`[${output.replaceAll("\n}\n{", "},{")}]`);
}

/**
 * Writes the package's overlay files to disk, and returns the `unitchecker.Config` fields that refer to them.
 */
function describePackage(goPackage: CompiledPackage, overlay: Overlay, scratchFolder: string): object {
  const { ImportPath, Dir, Imports = [] } = goPackage;
  const folder = mkdtempSync(join(scratchFolder, `${basename(Dir)}-`));
  const GoFiles = goPackage.GoFiles.map((name) => {
    const text = overlay.get(join(Dir, name));
    if (text === undefined) return join(Dir, name);
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  });
  const ImportMap = { ...Object.fromEntries(Imports.map((path) => [path, path])), ...goPackage.ImportMap };
  return { Compiler: "gc", ImportPath, GoFiles, ImportMap, VetxOutput: join(folder, "facts") };
}
