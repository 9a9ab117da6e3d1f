import { join, relative } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { findCargoBinary, isRustProgram } from "./find-binary.ts";

const manifest = (name: string, rest = ""): string => `[package]\nname = "${name}"\n${rest}`;

const SINGLE: Files = { "Cargo.toml": manifest("node"), "src/main.rs": "", "src/lib.rs": "" };

const SEVERAL: Files = {
  "Cargo.toml": manifest("nodes"),
  "src/bin/echo.rs": "",
  "src/bin/kafka/main.rs": "",
};

const WORKSPACE: Files = {
  "Cargo.toml": '[workspace]\nmembers = ["echo", "shared"]',
  "echo/Cargo.toml": manifest("echo", '[[bin]]\nname = "start"\npath = "start.rs"'),
  "echo/start.rs": "",
  "shared/Cargo.toml": manifest("shared"),
  "shared/src/lib.rs": "",
};

function find(files: Files, typed: string): string {
  const folder = createProject(files);
  expect(isRustProgram(join(folder, typed))).toBe(true);
  const { name, entry } = findCargoBinary(join(folder, typed), folder);
  return `${name} in ${relative(folder, entry)}`;
}

describe("--module", () => {
  it.each([".", "Cargo.toml", "src", "src/main.rs"])("finds a crate's only binary by %s", (typed) => {
    expect(find(SINGLE, typed)).toBe("node in src/main.rs");
  });

  it("finds one of several binaries by its file or its folder", () => {
    expect(find(SEVERAL, "src/bin/echo.rs")).toBe("echo in src/bin/echo.rs");
    expect(find(SEVERAL, "src/bin/kafka")).toBe("kafka in src/bin/kafka/main.rs");
  });

  it("takes the binary that cargo run would", () => {
    const files = { ...SEVERAL, "Cargo.toml": manifest("nodes", 'default-run = "echo"') };
    expect(find(files, ".")).toBe("echo in src/bin/echo.rs");
  });

  it.each([".", "echo", "echo/Cargo.toml"])("finds a workspace's only binary by %s", (typed) => {
    expect(find(WORKSPACE, typed)).toBe("start in echo/start.rs");
  });

  it("finds the workspace also from within a member, but not for a crate that it excludes", () => {
    const root = createProject({
      ...WORKSPACE,
      "Cargo.toml": '[workspace]\nmembers = ["echo"]\nexclude = ["old"]',
      "old/Cargo.toml": manifest("echo"),
      "old/src/main.rs": "",
    });
    const findWorkspace = (folder: string): string => findCargoBinary(folder, folder).workspace;
    expect(findWorkspace(join(root, "echo"))).toBe(root);
    expect(findWorkspace(join(root, "old"))).toBe(join(root, "old"));
  });

  it("says how to choose among several binaries", () => {
    expect(() => find(SEVERAL, ".")).toThrow(
      "It has several binaries. Choose one:\n  --module src/bin/echo.rs\n  --module src/bin/kafka/main.rs",
    );
  });

  it("takes no other file for the binary beside it", () => {
    expect(() => find(SINGLE, "src/lib.rs")).toThrow(
      "not the main file of a binary. Choose one:\n  --module src/main.rs",
    );
  });

  it("names what a library or a lone file lacks", () => {
    expect(() => find(WORKSPACE, "shared")).toThrow("Must be a Cargo project with a binary");
    expect(() => find({ "echo.rs": "" }, "echo.rs")).toThrow("Must belong to a Cargo project");
  });
});
