/** The root's `prepare` script, which package managers run after they have installed the dependencies. */
import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, rmSync, statSync } from "node:fs";
import { basename } from "node:path";
import { packageManager, runPnpm } from "./pnpm.ts";

/** npm installs from a git URL by cloning it into a folder with such a name. */
const isNpmGitClone = packageManager === "npm" && basename(process.cwd()).startsWith("git-clone");

if (isNpmGitClone) {
  buildGitClone();
} else if (packageManager === "pnpm") {
  restoreExecuteBits();
  generateTypes();
}

/** npm packs its clone without running `prepack`, so the build must happen here. */
function buildGitClone(): void {
  // npm runs this script twice: after installing the dependencies, and before packing.
  if (existsSync("tooling/glomers/dist")) return;
  // npm has installed only the root's tools, because it cannot read a pnpm workspace.
  rmSync("node_modules", { recursive: true, force: true });
  runPnpm("install", "--frozen-lockfile", "--filter", "{./tooling/glomers}...");
  // pnpm would otherwise complete the partial install before it runs a script.
  process.env.PNPM_CONFIG_VERIFY_DEPS_BEFORE_RUN = "false";
  runPnpm("run", "prepack");
}

/** Some unpackers of a ZIP drop the execute bits. */
function restoreExecuteBits(): void {
  if (existsSync("glomers")) chmodSync("glomers", statSync("glomers").mode | 0o111);
}

/** An editor needs the generated types before the first build. */
function generateTypes(): void {
  // A partial install may lack the generator, and the first stage of `turbo prune --docker` has no sources.
  const requirements = ["scripts/generate.ts", "node_modules/json-schema-to-typescript"];
  if (!requirements.every((path) => existsSync(`packages/protocol/${path}`))) return;
  if (existsSync("packages/protocol/src/generated")) return;
  execFileSync(process.execPath, ["scripts/generate.ts"], { cwd: "packages/protocol", stdio: "inherit" });
}
