/** `glomers test --bin` with the kinds of programs that users have. */
import { chmodSync, copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fixture, glomers, glomersInChild, scriptOperations, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

const echo = ["test", "-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hi"', 'n0 echo "ho"')];

/** These tests run concurrently, and would delay each other in a shared process. */
const runInChild = glomersInChild.bind(null, {});

describe.concurrent("a program", () => {
  it("runs from a relative path, in any language", async () => {
    const { path, readCurrentRun } = createDirectory();
    copyFileSync(fixture("echo.py"), join(path, "echo.py"));
    chmodSync(join(path, "echo.py"), 0o755);
    const { code, out, err } = await runInChild(path, ...echo, "--bin", "./echo.py", "--seed", "7");
    expect([code, err]).toEqual([0, ""]);
    expect(out).toMatch(/^VALID {4}echo on 1 node: all 2 operations succeeded in \d+\.\d s\.$/m);
    expect(out).toMatch(/^Store {7}store\/echo\/\d{8}T/m);
    expect(out).toMatch(/^Again {7}glomers test -w echo --node-count 1 .*--bin \.\/echo\.py .*--seed 7/ms);
    expect(out.trimEnd().endsWith("Everything looks good! ヽ(‘ー`)ノ")).toBe(true);
    expect(readCurrentRun("results.edn")).toMatch(/:workload \{:valid\? true.*:valid\? true/s);
    expect(readCurrentRun("history.txt")).toContain("hi");
  });

  it("may return integers above 2^53, which are compared exactly", async () => {
    const script = scriptOperations(
      "n0 generate",
      "n0 generate",
      "n0 generate",
      "n1 generate",
      "n1 generate",
    );
    const ids = ["test", "-w", "unique-ids", "--node-count", "2", ...script];
    const [good, bad] = await Promise.all([
      runInChild(createDirectory().path, ...ids, "--bin", fixture("int64_ids.py")),
      runInChild(createDirectory().path, ...ids, "--bin", fixture("int64_ids.py"), "--", "repeat"),
    ]);
    expect(good.code).toBe(0);
    expect(bad.code).toBe(1);
    expect(bad.out).toMatch(/^INVALID {2}.* the (same )?id,? 90\d{14}/m);
  });

  it("may be a script in a folder with a space in its name", async () => {
    const { path } = createDirectory();
    const directory = join(path, "my nodes");
    mkdirSync(directory);
    for (const name of ["shebang.sh", "echo.py"]) copyFileSync(fixture(name), join(directory, name));
    const { code, out } = await runInChild(path, ...echo, "--bin", "my nodes/shebang.sh");
    expect(code).toBe(0);
    expect(out).toContain("--bin 'my nodes/shebang.sh' --seed");
  });

  it("receives the arguments after --", async () => {
    const { path, readCurrentRun } = createDirectory();
    const { code } = await runInChild(
      path,
      ...echo,
      "--bin",
      fixture("misbehave.mjs"),
      "--",
      "never",
      "--rate",
      "9",
    );
    expect(code).toBe(0);
    expect(readCurrentRun("node-logs/n0.log")).toContain("n0 will never");
  });

  it("has its stderr and messages printed with the --log options", async () => {
    const { path } = createDirectory();
    const logs = ["--log-stderr", "--log-net-send", "--log-net-recv"];
    const { out } = await runInChild(
      path,
      ...echo,
      ...logs,
      "--bin",
      fixture("misbehave.mjs"),
      "--",
      "never",
    );
    expect(out).toContain("n0: n0 will never");
    expect(out).toMatch(/^send {2}\d+\.\d{3} s {2}c0 → n0 {2}\{"type":"init"/m);
    expect(out).toMatch(/^recv {2}\d+\.\d{3} s {2}n0 → c0 {2}\{"type":"init_ok"/m);
  });
});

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
  const { code, out, err } = await runInChild(
    createDirectory().path,
    ...test,
    "--module",
    fixture("configurable-broadcast.mjs"),
    "--",
    "--mode",
    "silent",
  );
  expect([code, err]).toEqual([1, ""]);
  expect(out).toMatch(/^INVALID .* although it was acknowledged/m);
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
    const { code, out, err } = await glomers(path, ...echo, "--bin", file);
    expect(err).toMatch(message);
    expect([code, out]).toEqual([254, ""]);
  });
});

// Behaves like Node before 22.18, in which `module.register` is not deprecated.
const oldNode = { NODE_OPTIONS: "--no-strip-types --no-deprecation" };
const advice = "This Node cannot run TypeScript. Use Node 22.18 or newer";

describe.concurrent("a Node that cannot run TypeScript gets advice to upgrade, for", () => {
  it("a program", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "bin.ts"), "#!/usr/bin/env node\nexport {};\n", { mode: 0o755 });
    const { code, err } = await glomersInChild(oldNode, path, ...echo, "--bin", "bin.ts");
    expect(err).toMatch(new RegExp(`^The test stopped: n0 exited with code 1.*\n${advice}`));
    expect(code).toBe(255);
  });
});

it("a Node that cannot run TypeScript still runs a module in it, with the files that it imports", async () => {
  const { path } = createDirectory();
  writeFileSync(
    join(path, "reply.ts"),
    "export const reply = <T>(request: { echo: T }) => ({ echo: request.echo });",
  );
  writeFileSync(
    join(path, "server.ts"),
    `import { reply } from "./reply.js";
     const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
     export function server(node: { on(type: object, handler: unknown): void }): void { node.on(echo, reply); }`,
  );
  const { code, err } = await glomersInChild(oldNode, path, ...echo, "--module", "server.ts");
  expect([code, err]).toEqual([0, ""]);
});

describe("a store that cannot be written to", () => {
  it("exits with 254 before any node starts", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "file"), "");
    const bin = fixture("misbehave.mjs");
    const { code, out, err } = await glomers(path, ...echo, "--bin", bin, "--store", "file", "--", "never");
    expect(err).toMatch(/^--store file is not writable: .*; choose another folder\n$/);
    expect([code, out]).toEqual([254, ""]);
  });
});

describe.concurrent("a node that cannot be initialised", () => {
  it("exits with 255, and the stored results give the reason", async () => {
    const { path, readCurrentRun } = createDirectory();
    const { code, err } = await glomers(path, ...echo, "--bin", "/usr/bin/false");
    expect(code).toBe(255);
    expect(err).toMatch(
      /^The test stopped: n0 exited with code 1.*^Store {7}store.*^Again {7}glomers test /ms,
    );
    expect(readCurrentRun("results.edn")).toMatch(/:error "n0 exited with code 1.*:valid\? :unknown/s);
  });
});
