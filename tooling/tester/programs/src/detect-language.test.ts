import { join } from "node:path";
import { GO } from "@gossip-glomers/go";
import { JAVASCRIPT } from "@gossip-glomers/javascript/runtimes/program";
import { SERVER } from "@gossip-glomers/javascript/runtimes/server";
import { PYTHON } from "@gossip-glomers/python";
import { RUST } from "@gossip-glomers/rust";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { detectLanguage, detectRuntime, toProcess } from "./detect-language.ts";

const CRATE = { "Cargo.toml": '[package]\nname = "echo"\n', "src/main.rs": "fn main() {}" };

describe("detectLanguage", () => {
  it.each([
    ["a crate", CRATE, RUST],
    ["a crate beside Go files", { ...CRATE, "main.go": "" }, GO],
    ["a crate beside a JavaScript node", { ...CRATE, "node.mjs": "" }, JAVASCRIPT],
    [
      "a crate beside a package with a main file",
      { ...CRATE, "package.json": '{ "main": "a.js" }', "a.js": "" },
      JAVASCRIPT,
    ],
    ["a crate beside a package.json for tools", { ...CRATE, "package.json": '{ "main": "index.js" }' }, RUST],
    ["a Go module whose packages are below it", { "go.mod": "" }, GO],
    ["a package.json beside a go.mod", { "go.mod": "", "package.json": "{}" }, JAVASCRIPT],
  ])("picks one language for a folder with %s", (_, files, language) => {
    expect(detectLanguage(createProject(files))).toBe(language);
  });

  it("reads the shebang of a file without an extension", () => {
    const root = createProject({ node: "#!/usr/bin/env python3\n" });
    expect(detectLanguage(join(root, "node"))).toBe(PYTHON);
  });
});

describe("detectRuntime", () => {
  it("tells a server from a plain program by its exports", async () => {
    const root = createProject({ "a.mjs": "export function server() {}", "b.mjs": "function server() {}" });
    expect(await detectRuntime(join(root, "a.mjs"))).toBe(SERVER);
    expect(await detectRuntime(join(root, "b.mjs"))).toBe(JAVASCRIPT);
  });

  it("refers a program in any other language to --bin", async () => {
    const root = createProject({ "node.rb": "" });
    await expect(detectRuntime(join(root, "node.rb"))).rejects.toThrow("--bin");
  });
});

describe("toProcess", () => {
  const createProcess = (file: string) => ({ kind: "module", file, args: [] }) as const;

  it("names a program in Python or Rust as --bin does, so that both clocks share its passes", () => {
    const root = createProject({ ...CRATE, "echo.py": "" });
    expect(toProcess(createProcess("echo.py"), root)).toMatchObject({ kind: "bin", file: "python3 echo.py" });
    expect(toProcess(createProcess("src/main.rs"), root)).toMatchObject({
      kind: "bin",
      file: expect.stringContaining("target/release/echo"),
    });
  });

  it("leaves a program alone whose build has yet to write its file", () => {
    const subject = createProcess("dist/node.js");
    expect(toProcess(subject, createProject({}))).toBe(subject);
  });
});
