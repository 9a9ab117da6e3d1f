import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { findSolutions } from "./solutions.ts";

let root = "";
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "glomers-workspace-"));
  write("packages/kafka/package.json", JSON.stringify({ bin: "bin.js", exports: "./bin.js" }));
  write("packages/kafka/bin.js", "");
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, content: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
}

const manifest = JSON.stringify({ bin: { "glomers-echo": "./dist/bin.js" }, exports: "./dist/index.js" });

/** Looks up challenge 1. Challenge 5a is always solved, so that the search does not throw. */
async function find(kind: "bin" | "module", directory = root, installDirectory = root) {
  const parts = PARTS.filter(({ id }) => id === "1" || id === "5a");
  const [choice] = (await findSolutions(parts, kind, { directory, installDirectory })).values();
  if (choice === undefined || !("subject" in choice)) return choice;
  return { file: resolve(directory, choice.subject.file), args: choice.subject.args };
}

describe("findSolutions", () => {
  it("finds a solution from a subfolder", async () => {
    write("packages/echo/package.json", manifest);
    write("packages/echo/dist/bin.js", "");
    write("packages/echo/dist/index.js", "");
    const below = join(root, "packages", "echo", "dist");
    expect(await find("bin", below)).toMatchObject({ file: join(below, "bin.js"), args: [] });
    expect(await find("module", below)).toMatchObject({ file: join(below, "index.js"), args: [] });
  });

  it("holds a workspace to all targets of a part", async () => {
    const parts = PARTS.filter(({ id }) => id === "5c");
    const table = await findSolutions(parts, "bin", { directory: root, installDirectory: root });
    expect([...table.keys()]).toEqual(parts);
  });

  it.each([
    { name: "@gossip-glomers/txn", env: { GLOMERS_DATA_DIR: "" } },
    { name: "my-txn", env: undefined },
  ])("removes the data directory only from our own processes: $name", async ({ name, env }) => {
    write("packages/txn/package.json", JSON.stringify({ name, bin: "dist/bin.js" }));
    write("packages/txn/dist/bin.js", "");
    const parts = PARTS.filter(({ id }) => id === "6c");
    const table = await findSolutions(parts, "bin", { directory: root, installDirectory: root });
    expect([...table.values()].map((choice) => "subject" in choice && choice.subject.env)).toEqual([env]);
  });

  it("says whether the package, its bin or its build is missing", async () => {
    const none = (reason: string) => ({ unsolvedReason: reason });
    expect(await find("bin")).toMatchObject(none("no packages/echo"));
    write("packages/echo/package.json", manifest);
    expect(await find("bin")).toMatchObject(none("packages/echo is not built"));
    write("packages/echo/package.json", "{}");
    expect(await find("bin")).toMatchObject(none("packages/echo has no bin"));
    write("packages/echo/package.json", JSON.stringify({ bin: { a: "a.js", b: "b.js" } }));
    const several = "packages/echo has several bins, none of them named like the package";
    expect(await find("bin")).toMatchObject(none(several));
  });

  it("rejects a package.json that is not valid JSON", async () => {
    write("packages/echo/package.json", '{"bin":"./bin.js",}');
    await expect(find("bin")).rejects.toThrow(/echo.package\.json cannot be read: .* JSON/);
  });

  it("takes a part's arguments from glomers.json", async () => {
    write("packages/echo/package.json", JSON.stringify({ bin: "bin.js" }));
    write("packages/echo/bin.js", "");
    const parts = { 1: { module: "packages/echo", args: ["--loud"] } };
    write("glomers.json", JSON.stringify({ solutions: true, parts }));
    expect(await find("bin")).toMatchObject({ args: ["--loud"] });
  });

  it("uses the shipped solutions only if the user has none", async () => {
    write("home/packages/echo/package.json", JSON.stringify({ bin: "bin.js" }));
    write("home/packages/echo/bin.js", "");
    const home = join(root, "home");
    expect(await find("bin", tmpdir(), home)).toMatchObject({
      file: join(home, "packages/echo/bin.js"),
    });
    expect(await find("bin", root, home)).toMatchObject({ unsolvedReason: "no packages/echo" });
  });
});

it("findSolutions throws if no challenge has a program", async () => {
  rmSync(join(root, "packages"), { recursive: true });
  await expect(find("bin")).rejects.toThrow(
    `Nothing to run: no packages/echo, no packages/kafka (searched ${root} and its parent folders).\nRun this in a folder with`,
  );
});
