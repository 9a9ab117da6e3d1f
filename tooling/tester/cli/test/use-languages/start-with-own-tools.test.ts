import { existsSync } from "node:fs";
import { join } from "node:path";
import type { TryStart } from "@gossip-glomers/host/runtime";
import { buildJavaScriptProgram } from "@gossip-glomers/javascript/build/build";
import { findStartProblem, runsWithoutLauncher } from "@gossip-glomers/javascript/runtimes/own-start";
import { tryStart } from "@gossip-glomers/runner/run/try-start";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { hasExecuteBit } from "@gossip-glomers/trace/file-system";
import { describe, expect, it, vi } from "vitest";

const SHEBANG = "#!/usr/bin/env node\n";
const LIBRARY =
  'export interface Body {}\nexport const run = () => process.stdin.on("data", () => console.log("{}"));';

const manifest = (fields: object): Files => ({
  "package.json": JSON.stringify({ type: "module", ...fields }),
});
const tsconfig = (compilerOptions: object): Files => ({
  "tsconfig.json": JSON.stringify({ compilerOptions }),
});

async function prepare(main: string, files: Files) {
  const directory = createProject({ "main.ts": main, "lib.ts": LIBRARY, ...manifest({}), ...files });
  const path = join(directory, "main.ts");
  const program = await buildJavaScriptProgram(path, [], { directory }, null);
  const located = { subject: { kind: "module", file: "main.ts", args: [] }, path } as const;
  const { signal } = new AbortController();
  const start = vi.fn<TryStart>((file) => tryStart(file, directory, ["n0"], signal));
  return { located, program, directory, start, startsItself: hasExecuteBit(path) };
}

async function findProblem(main: string, files: Files) {
  const { located, program, directory, start, startsItself } = await prepare(main, files);
  return { problem: await findStartProblem(located, program, directory, start), startsItself };
}

it("the trial start cannot delete files beside the program", async () => {
  const deletion = 'import { rmSync } from "node:fs"; rmSync(import.meta.dirname + "/keep");';
  const main = `${SHEBANG}${deletion} import { run } from "./lib.ts"; run();`;
  const { located, program, directory, start } = await prepare(main, { keep: "" });
  expect(await runsWithoutLauncher(located, program, start)).toBe(true);
  expect(existsSync(join(directory, "keep"))).toBe(true);
});

describe("a file that starts itself", () => {
  const REFUSED = 'import { Body, run } from "./lib.ts"; run();';

  it.for<[string, Files, string]>([
    [REFUSED, {}, "export named 'Body'"],
    ['import { run } from "./lib"; run();', {}, "ERR_MODULE_NOT_FOUND"],
    [
      'import { run } from "./lib.ts"; enum A {} run();',
      {
        ...tsconfig({}),
        ...manifest({ scripts: { build: "tsc && chmod +x main.js", test: "node --test" } }),
      },
      "enum",
    ],
  ])("is refused with Node's words: %s", async ([main, files, words], { skip }) => {
    const { problem, startsItself } = await findProblem(SHEBANG + main, files);
    skip(!startsItself, "this disk has no execute bits");
    expect(problem).toEqual({ kind: "refusal", file: "main.ts", error: expect.stringContaining(words) });
  });

  it.each<[string, string, Files]>([
    ["Node accepts it", `${SHEBANG}import { type Body, run } from "./lib.ts"; run();`, {}],
    ["it has no shebang", REFUSED, {}],
    ["its shebang names tsx", `#!/usr/bin/env -S npx tsx\n${REFUSED}`, {}],
    ["tsc builds it into a folder", SHEBANG + REFUSED, tsconfig({ outDir: "dist" })],
    ["its project has a bundler", SHEBANG + REFUSED, manifest({ devDependencies: { esbuild: "1" } })],
    ["its project is for Bun", SHEBANG + REFUSED, { "bun.lock": "" }],
  ])("has no problem if %s", async (_, main, files) => {
    expect((await findProblem(main, files)).problem).toBeNull();
  });
});

describe("the process run", () => {
  const MAIN = `${SHEBANG}import { run } from "./lib.ts"; run();`;

  it("needs no launcher if Node starts the file, and the later check needs no second trial", async ({
    skip,
  }) => {
    const { located, program, directory, start, startsItself } = await prepare(MAIN, {});
    skip(!startsItself, "this disk has no execute bits");
    expect(await runsWithoutLauncher(located, program, start)).toBe(true);
    expect(await findStartProblem(located, program, directory, start)).toBeNull();
    expect(start).toHaveBeenCalledOnce();
  });

  it.each<[string, string, Files]>([
    ["Node rejects the file", `${MAIN} enum A {}`, {}],
    ["the file has no shebang", MAIN.replace(SHEBANG, ""), {}],
    ["a module loads later", `${MAIN} setTimeout(() => import("./late"), 5000);`, { "late.ts": "" }],
    ["a computed module loads later", `${MAIN} setTimeout((name) => import(name), 5000, "./lib");`, {}],
    ["tsc treats class fields differently", MAIN, tsconfig({ target: "es2020" })],
    ["the project has a bundler", MAIN, manifest({ devDependencies: { esbuild: "1" } })],
  ])("needs our launcher if %s", async (_, main, files) => {
    const { located, program, start } = await prepare(main, files);
    expect(await runsWithoutLauncher(located, program, start)).toBe(false);
  });
});

describe("an alias", () => {
  const MAIN = 'import { run } from "@/lib.js"; run();';
  const paths = { "@/*": ["./*"] };
  const BY_TSC = tsconfig({ paths, outDir: "dist" });

  it.each<[string, Files]>([
    ["an outDir", BY_TSC],
    [
      "a script and linters",
      {
        ...tsconfig({ paths }),
        ...manifest({
          scripts: { start: "tsc && node main.js" },
          devDependencies: { typescript: "5", eslint: "9" },
        }),
        "eslint.config.js": "",
      },
    ],
  ])("is a problem if only tsc builds the program: %s", async (_, files) => {
    expect((await findProblem(MAIN, files)).problem).toEqual({
      kind: "alias",
      file: "main.ts",
      specifier: "@/lib.js",
    });
  });

  it.each<[string, Files]>([
    ["nothing says that tsc builds it", tsconfig({ paths })],
    ["tsc only checks it", tsconfig({ paths, outDir: "dist", noEmit: true })],
    ["a package may rewrite it", { ...BY_TSC, ...manifest({ devDependencies: { "tsc-alias": "1" } }) }],
    [
      "a script has a loader",
      { ...BY_TSC, ...manifest({ scripts: { start: "node --import tsx main.ts" } }) },
    ],
    [
      "a script has a bundler",
      { ...BY_TSC, ...manifest({ scripts: { build: "tsc && npx esbuild main.ts" } }) },
    ],
    ["a file may name a tool", { ...BY_TSC, Makefile: "" }],
    ["the project is for Deno", { ...BY_TSC, "deno.json": "{}" }],
  ])("is none if %s", async (_, files) => {
    expect((await findProblem(MAIN, files)).problem).toBeNull();
  });

  it.each<[string, string, Files]>([
    ["`imports`", "#app/lib.js", manifest({ imports: { "#app/*": "./dist/*" } })],
    ["its own `exports`", "app/lib.js", manifest({ name: "app", exports: { "./*": "./dist/*" } })],
    [
      "a package of its workspace",
      "@my/app/lib.js",
      { "node_modules/@my/app/package.json": '{ "exports": { "./*": "./dist/*" } }' },
    ],
  ])("is none if Node follows %s to a file that is not built yet", async (_, specifier, files) => {
    const config = tsconfig({ paths: { [specifier]: ["./lib.ts"] }, outDir: "dist" });
    const main = `import { run } from "${specifier}"; run();`;
    expect((await findProblem(main, { ...config, ...files })).problem).toBeNull();
  });

  it.each<[string, string, Files]>([
    ["only types use it", 'import { Body } from "@/lib.js"; import { run } from "./lib.js"; run();', {}],
    [
      "Node resolves it too",
      'import { run } from "#lib"; run();',
      manifest({ imports: { "#lib": "./lib.js" } }),
    ],
  ])("is none if %s", async (_, main, files) => {
    expect((await findProblem(main, { ...BY_TSC, ...files })).problem).toBeNull();
  });
});
