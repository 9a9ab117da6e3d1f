/** `glomers test` checks a program, its arguments and its store before a run begins. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { ONE_ECHO } from "./echo-runs.ts";
import { fixture, glomers, glomersInChild, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

// This needs the built bundle, which loads the option parser lazily.
it("a module receives the arguments after --", async () => {
  const test = [
    "test",
    "-w",
    "broadcast",
    "--node-count",
    "1",
    "--time-limit",
    "1",
    "--rate",
    "20",
    "--seed",
    "1",
  ];
  const { code, out, err } = await glomersInChild(
    {},
    createDirectory().path,
    ...test,
    "--module",
    fixture("configurable-broadcast.mjs"),
    "--",
    "--mode",
    "silent",
  );
  expect([code, err]).toEqual([1, ""]);
  expect(out).toMatch(/^INVALID .*acknowledged/m);
});

describe.concurrent("a program that cannot be started", () => {
  it.each<[file: string, prepare: (path: string) => void, message: RegExp]>([
    ["gone", () => {}, /^Failed to validate "--bin gone": .*does not exist/],
    ["pithon echo.py", () => {}, /there is no such file, and pithon is not on the PATH/],
    ["make && ./node", () => {}, /&& needs a shell\. Give a build to --build/],
    ["python3", () => {}, /does not exist.*; to start the python3 on your PATH, .* --bin "python3 FILE"/],
    ["plain.py", (path) => writeFileSync(path, "#!/usr/bin/env python3\n", { mode: 0o644 }), /chmod \+x/],
    [
      "Node.java",
      (path) => writeFileSync(path, "class Node {}\n", { mode: 0o644 }),
      /exec java \/.*\/Node\.java "\$@"/,
    ],
    ["main.rs", (path) => writeFileSync(path, "fn main() {}\n", { mode: 0o644 }), /source file; compile it/],
    ["folder", (path) => mkdirSync(path), /directory/],
    ["empty", (path) => writeFileSync(path, "", { mode: 0o755 }), /it is empty; build it again/],
    ["crlf", (path) => writeFileSync(path, "#!/bin/sh\r\n", { mode: 0o755 }), /Unix line endings/],
    ["lost", (path) => writeFileSync(path, "#!/no/such/interpreter\n", { mode: 0o755 }), /interpreter/],
  ])("%s exits with 254 and a remedy", async (file, prepare, message) => {
    const { path } = createDirectory();
    prepare(join(path, file));
    const { code, out, err } = await glomers(path, "test", ...ONE_ECHO, "--bin", file);
    expect(err).toMatch(message);
    expect([code, out]).toEqual([254, ""]);
  });
});

describe("a store that cannot be written to", () => {
  it("exits with 254 before any node starts", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "file"), "");
    const bin = fixture("misbehave.mjs");
    const { code, out, err } = await glomers(
      path,
      "test",
      ...ONE_ECHO,
      "--bin",
      bin,
      "--store",
      "file",
      "--",
      "never",
    );
    expect(err).toMatch(/^--store file .*not writable.*\n$/);
    expect([code, out]).toEqual([254, ""]);
  });
});
