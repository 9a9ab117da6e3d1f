/** `glomers test --bin` with the kinds of programs that users have, and on an older Node. */

import { chmodSync, copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { describe, expect, it } from "vitest";
import { fixture, glomers, glomersInChild, scriptOperations, useTempDirectories } from "../utils/glomers.ts";
import { regex } from "../utils/wording.ts";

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
    const headline = phrase("duplicate-id", { nodes: ["n0"], value: { edn: "9007199254740994" }, count: 2 });
    expect(bad.out).toMatch(regex`(^|\n)INVALID {2}${headline}`);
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

// A program runs on the PATH's Node, which may be older than the one that runs the CLI.
const oldNode = { NODE_OPTIONS: "--no-strip-types" };
const advice = phrase("advice-run-typescript");

describe.concurrent("a Node that cannot run TypeScript gets advice to upgrade, for", () => {
  it("a program", async () => {
    const { path } = createDirectory();
    writeFileSync(join(path, "bin.ts"), "#!/usr/bin/env node\nexport {};\n", { mode: 0o755 });
    const { code, err } = await glomersInChild(oldNode, path, ...echo, "--bin", "bin.ts");
    expect(err).toMatch(regex`^The test stopped: n0 exited with code 1.*\n${advice}`);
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
