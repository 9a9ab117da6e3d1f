import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { planProject, resolveLanguage } from "../../../workbench/src/new/project.ts";
import { collectProjectFiles } from "../../scripts/project-files.ts";
import { RELEASED_LINKS } from "../../test/released-links.ts";
import { loadWorkspace } from "../workspace/workspace.ts";
import { getSolution } from "./sources.ts";
import { getStep } from "./steps.ts";
import { zipProject } from "./take-home.ts";

const TEMPLATES = join(import.meta.dirname, "../../../workbench/templates");
const TSC = join(import.meta.dirname, "../../../../node_modules/.bin/tsc");

const commonFiles = await collectProjectFiles();
const { code: javaScriptOf3c } = await loadWorkspace(RELEASED_LINKS.solutionOf3c);

/** Texts by path. */
type Project = ReadonlyMap<string, string>;

function unzipProject(id: string, language: "js" | "ts", code = getSolution(getStep(id))): Project {
  const files = Object.entries(unzipSync(zipProject(code, language, getStep(id), commonFiles)));
  return new Map(files.map(([path, bytes]) => [path.replace(`glomers-${id}/`, ""), strFromU8(bytes)]));
}

function listOwnFiles(project: Project): readonly string[] {
  return [...project.keys()].filter((path) => !path.includes("/")).sort();
}

/** Writes a project to a folder outside the repository, where it finds only its own packages. */
function writeProject(project: Project): string {
  const directory = mkdtempSync(join(tmpdir(), "take-home-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [path, text] of project) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return directory;
}

test("a TypeScript project has the files of `glomers new --lang ts`, with the learner's node", () => {
  const project = unzipProject("3c", "ts");
  const { files } = planProject("ts", resolveLanguage("ts", "24.0.0"), "broadcast", "glomers-3c", {
    here: "npx glomers",
    inFolder: "npx glomers",
  });
  // Our packages replace the template's maelstrom.ts.
  const templateFiles = [...files.keys()].filter((path) => path !== "maelstrom.ts");
  expect(listOwnFiles(project)).toEqual([...templateFiles, ".npmrc", "server.ts"].sort());
  expect(project.get("server.ts")).toBe(getSolution(getStep("3c")));

  const readTemplate = (path: string): string => readFileSync(join(TEMPLATES, path), "utf8");
  const readJson = (path: string): unknown => JSON.parse(project.get(path) ?? "");
  expect(project.get("node.test.js")).toBe(readTemplate("ts/node.test.js"));
  expect(project.get("tsconfig.json")).toBe(
    readTemplate("ts/tsconfig.json").replace('"strict": true', '"strict": false'),
  );
  expect(readJson("conversation.json")).toEqual(JSON.parse(readTemplate("conversations/broadcast.json")));
  expect(readJson("package.json")).toEqual({
    ...JSON.parse(readTemplate("ts/package.json")),
    dependencies: {
      "@gossip-glomers/kv-client": "file:vendor/kv-client",
      "@gossip-glomers/protocol": "file:vendor/protocol",
    },
  });
  expect(project.get("README.md")).toContain(
    "CLONE/glomers test -w broadcast --module glomers-3c/server.ts --node-count 5",
  );
});

test.each([
  { step: "5b", language: "ts", code: undefined },
  { step: "3c", language: "js", code: javaScriptOf3c },
] as const)("a project in $language runs with nothing installed", ({ step, language, code }) => {
  const cwd = writeProject(unzipProject(step, language, code));
  const body = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] };
  const input = `${JSON.stringify({ src: "c0", dest: "n0", body })}\n`;
  const output = execFileSync(process.execPath, [`node.${language}`], { cwd, input, stdio: "pipe" });
  expect(JSON.parse(String(output)).body).toMatchObject({ type: "init_ok", in_reply_to: 1 });
});

test("a project has the types of its packages", () => {
  const misuse = "// @ts-expect-error\nlinKv(7);\n";
  const cwd = writeProject(unzipProject("5b", "ts", getSolution(getStep("5b")) + misuse));
  // In the project, `npm install` fetches the types of Node.
  const typeRoots = join(import.meta.dirname, "../../node_modules/@types");
  const check = () => execFileSync(TSC, ["--noEmit", "--strict", "--typeRoots", typeRoots], { cwd });
  expect(check).not.toThrow();
});

test("a node that uses a key-value service gets no test, because the test provides no service", () => {
  expect([...unzipProject("4", "ts").keys()]).not.toContain("node.test.js");
});

test("a JavaScript project needs no compiler, so that it runs on Node 20", () => {
  const project = unzipProject("3c", "js", javaScriptOf3c);
  expect(project.get("package.json")).not.toContain("typescript");
  expect(listOwnFiles(project)).toEqual([
    ".gitignore",
    ".npmrc",
    "README.md",
    "conversation.json",
    "node.js",
    "node.test.js",
    "package.json",
    "server.js",
  ]);
  expect(project.get("README.md")).toContain("--bin glomers-3c/node.js");
});
