/** Projects of `glomers new` work without changes: for every workload, as a process, and with their tests. */
import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { workloadNames } from "@gossip-glomers/engine";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, environment, fixture, glomers } from "../utils/glomers.ts";
import { runNew } from "../utils/new-projects.ts";

const run = promisify(execFile);
const directory = createTempDirectory();
afterAll(() => directory.remove());

it.each(workloadNames)("the node for %s on our library passes the test in its README", async (workload) => {
  const folder = await runNew(directory, `solved-${workload}`, "ts", workload, "--library");
  const [, args = ""] =
    /glomers (test .* --module .*)/.exec(readFileSync(join(folder, "README.md"), "utf8")) ?? [];
  const { out, err } = await glomers(directory.path, ...args.split(" "), "--seed", "1");
  expect(out + err).toMatch(/^VALID/m);
});

it.skipIf(!hasGo)(
  "go test fails for the empty node, and passes for one that is written as on Fly.io's pages",
  async () => {
    const cwd = await runNew(directory, "go-empty", "go", "g-counter", "--empty");
    await expect(run("go", ["test"], { cwd })).rejects.toMatchObject({
      stdout: expect.stringContaining("the add handler is not implemented"),
    });
    copyFileSync(fixture("cas-counter.go"), join(cwd, "main.go"));
    expect((await run("go", ["test"], { cwd })).stdout).toMatch(/^PASS/m);
  },
  GO_BUILD_TIMEOUT_MS,
);

it.skipIf(!hasGo)(
  "the Go template's library fails where the official one does",
  async () => {
    const folder = await runNew(directory, "go-failures", "go", "echo");
    copyFileSync(fixture("library_test.go"), join(folder, "maelstrom/library_test.go"));
    const cwd = join(folder, "maelstrom");
    const { stdout } = await run("go", ["test", "-vet=off"], { cwd }).catch((error) => error);
    expect(stdout).toMatch(/^PASS$/m);
  },
  GO_BUILD_TIMEOUT_MS,
);

it("the generated test also runs under Vitest", async () => {
  const cwd = await runNew(directory, "in-a-project", "js", "echo");
  mkdirSync(join(cwd, "node_modules"));
  const vitest = join(import.meta.dirname, "../../node_modules/vitest");
  symlinkSync(vitest, join(cwd, "node_modules/vitest"));
  const { stdout } = await run(process.execPath, [join(vitest, "vitest.mjs"), "run"], {
    cwd,
    env: environment,
  });
  expect(stdout).toMatch(/Tests +1 passed/);
});

it("for a workload without a challenge, the last line of the output tests the node", async () => {
  const { out } = await glomers(directory.path, "new", "my node", "--workload", "lin-kv");
  const testCommand = out.trimEnd().split("\n").at(-1) ?? "";
  // If an option is repeated, its last value wins.
  const short = `${testCommand} --time-limit 1`;
  expect((await run("sh", ["-c", short], { cwd: directory.path, env: environment })).stdout).toMatch(
    /^VALID/m,
  );
});
