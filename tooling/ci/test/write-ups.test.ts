/**
 * `commands-in-documents.nightly.test.ts` tests each part's solution by running the commands in its write-up.
 * This file checks that the write-ups cover every part. That is cheaper than running the parts again.
 */
import { mkdirSync, mkdtempDisposableSync, readFileSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { extractExamples } from "../src/examples.ts";
import { runProgram } from "./run-program.ts";
import { parseSteps } from "./samples.ts";

const PARTS_BY_PACKAGE = {
  echo: ["1"],
  "unique-ids": ["2"],
  broadcast: ["3a", "3b", "3c", "3d", "3e"],
  "g-counter": ["4"],
  kafka: ["5a", "5b", "5c"],
  txn: ["6a", "6b", "6c"],
};

const parts = Object.entries(PARTS_BY_PACKAGE).flatMap(([name, ids]) => ids.map((id) => ({ name, id })));

test.each(parts)("the write-up of $name shows part $id passing, with its extra tests", ({ name, id }) => {
  const steps = parseSteps(readFileSync(join(root, "packages", name, "README.md"), "utf8"));
  // Skip commands without sample output, because their runs are shortened and prove less.
  const passes = steps.filter(({ fails, samples }) => !fails && samples.length > 0);
  // Echo has only one solution.
  const selection = name === "echo" ? "" : ` -- --part ${id}`;
  expect(passes.flatMap(({ commands }) => commands)).toContain(
    `./glomers challenges ${id} --module packages/${name} --seed 1${selection}`,
  );
});

test.each(Object.keys(PARTS_BY_PACKAGE))("the write-up of %s needs no file that a clone lacks", (name) => {
  expect(extractExamples(readFileSync(join(root, "packages", name, "README.md"), "utf8"))).toEqual({});
});

test("the clone's ./glomers passes on arguments and the exit code", async () => {
  const { code, output } = await runProgram("./glomers", ["workloads", "no such"], { cwd: root });
  expect(output).toContain("no such");
  expect(code).toBe(254);
});

test("the clone's ./glomers starts through a chain of absolute and relative links", async () => {
  using temporary = mkdtempDisposableSync(join(tmpdir(), "glomers links-"));
  const folder = temporary.path;
  mkdirSync(join(folder, "dotfiles/bin"), { recursive: true });
  symlinkSync(join(root, "glomers"), join(folder, "dotfiles/absolute"));
  symlinkSync("../absolute", join(folder, "dotfiles/bin/glomers"));
  symlinkSync("dotfiles/bin", join(folder, "bin"));
  const result = await runProgram("sh", ["bin/glomers", "--version"], { cwd: folder });
  expect(result).toMatchObject({ code: 0, output: expect.stringMatching(/^\d+\.\d+/) });
});

test("a part that is copied to the root of the clone can import the libraries", async () => {
  const source = 'import "@gossip-glomers/protocol"; import "@gossip-glomers/kv-client";';
  const result = await runProgram(process.execPath, ["--input-type=module", "-e", source], { cwd: root });
  expect(result).toMatchObject({ code: 0, output: "" });
});
