import { execFileSync, execSync, spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { unzipProject, writeProject } from "../../test/download-project.ts";
import { RELEASED_LINKS } from "../../test/released-links.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import { getSolution } from "./sources.ts";
import { getStep } from "./steps.ts";

const TSC = join(import.meta.dirname, "../../../../../node_modules/.bin/tsc");
const ESBUILD = join(import.meta.dirname, "../../node_modules/esbuild");
const VITEST = join(import.meta.dirname, "../../node_modules/vitest");
const TYPE_ROOTS = join(import.meta.dirname, "../../node_modules/@types");

const { code: javaScriptOf3c } = (await loadWorkspace(RELEASED_LINKS.solutionOf3c)).workspace;

test("a project has the learner's node, and says how to test it", () => {
  const project = unzipProject("3c");
  expect(project.get("server.ts")).toBe(getSolution(getStep("3c")));
  expect(/^ {4}(.*)/m.exec(project.get("README.md") ?? "")?.[1]).toBe("glomers challenges 3c --watch");
  expect(project.get("README.md")).toContain("kv.update");
});

test("a project needs only packages that are known to have no install script, which pnpm would reject", () => {
  const { devDependencies } = JSON.parse(unzipProject("3c").get("package.json") ?? "");
  expect(Object.keys(devDependencies)).toEqual(["@types/node", "esbuild-wasm", "typescript", "vitest"]);
});

test("a project runs with nothing installed", () => {
  expectAnswerToInit(writeProject(unzipProject("5b")), "bin.ts");
});

test.each([
  { name: "JavaScript", code: javaScriptOf3c },
  {
    name: "code with a type error, and a type among its imported values",
    code: `${getSolution(getStep("3c")).replace("type Json", "Json")}const wrong: number = "text";\n`,
  },
  {
    name: "code that imports node:crypto and a file without its extension, and prints as it loads",
    code: `import { randomUUID } from "node:crypto";
import { Counter } from "./counter";
console.log(randomUUID());
export const server = (node) => new Counter(node);`,
  },
])("the build makes a program for Maelstrom of $name", ({ code }) => {
  const project = new Map(unzipProject("3c", code));
  // A field initializer can use a parameter property under `glomers`, so this build must support that too.
  project.set("counter.ts", "export class Counter { log = this.node.log; constructor(private node) {} }");
  const cwd = writeProject(project);
  const { scripts } = JSON.parse(project.get("package.json") ?? "");
  // The native package has the same API, and is already installed.
  symlinkSync(ESBUILD, join(cwd, "node_modules/esbuild-wasm"));
  execSync(scripts.build, { cwd, stdio: "pipe" });
  expectAnswerToInit(cwd, "dist/bin.js");
});

test.each([
  ["a warning", "console.log({ a: 1, a: 2 });", 0],
  ["an error", "const = 1;", 1],
])("the build prints %s with its source line", (_, source, status) => {
  const cwd = writeProject(new Map(unzipProject("3c")).set("bin.ts", source));
  symlinkSync(ESBUILD, join(cwd, "node_modules/esbuild-wasm"));
  const result = spawnSync(process.execPath, ["build.js"], { cwd, encoding: "utf8" });
  expect(result).toMatchObject({ status, stderr: expect.stringContaining(source) });
});

test("a project has the types of its packages", () => {
  const misuse = "// @ts-expect-error\nlinKv(7);\n";
  const cwd = writeProject(unzipProject("5b", getSolution(getStep("5b")) + misuse));
  symlinkSync(VITEST, join(cwd, "node_modules/vitest"));
  expect(() => execFileSync(TSC, ["--typeRoots", TYPE_ROOTS], { cwd })).not.toThrow();
});

test("a project's unit test passes a correct node", () => {
  const cwd = writeProject(unzipProject("5b"));
  symlinkSync(VITEST, join(cwd, "node_modules/vitest"));
  const result = spawnSync(process.execPath, [join(VITEST, "vitest.mjs"), "run"], { cwd, encoding: "utf8" });
  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining("1 passed") });
});

function expectAnswerToInit(cwd: string, program: string): void {
  const body = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] };
  const input = `${JSON.stringify({ src: "c0", dest: "n0", body })}\n`;
  const output = execFileSync(process.execPath, [program], { cwd, input, stdio: "pipe" });
  expect(JSON.parse(String(output)).body).toMatchObject({ type: "init_ok", in_reply_to: 1 });
}
