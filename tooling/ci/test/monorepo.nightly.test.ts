/** Types everyday pnpm and Turborepo commands in a fresh copy of the repository. */
import { execFileSync } from "node:child_process";
import { readFileSync, symlinkSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { beforeEach, expect, test, vi } from "vitest";
import { consumerEnv } from "../src/packages/consumer.ts";
import { runProgram } from "./run-program.ts";

vi.setConfig({ testTimeout: 1_800_000 });

let cwd = "";
let env: NodeJS.ProcessEnv = {};

beforeEach(async () => {
  // The PATH has a global pnpm, but none of this checkout's tools, which would hide a missing one.
  const bin = createProject({});
  symlinkSync(execFileSync("sh", ["-c", "command -v pnpm"], { encoding: "utf8" }).trim(), join(bin, "pnpm"));
  const folders = (process.env.PATH ?? "").split(delimiter).filter((path) => !path.includes("node_modules"));
  env = consumerEnv({ ...process.env, PATH: folders.join(delimiter) }, join(bin, "node"));
  cwd = createProject({});
  execFileSync("git", ["clone", "--quiet", root, cwd]);
  await type("git checkout --quiet -B main && pnpm install");
});

/** Runs a script that must succeed, and returns its output. */
async function type(script: string): Promise<string> {
  const { code, output } = await runProgram("sh", ["-e", "-c", script], { cwd, env });
  expect(code, `${script}\n${output}`).toBe(0);
  return output;
}

test.each(["pnpm", "npx -y pnpm@12"])("%s changes a solution's dependencies with --filter", async (pnpm) => {
  for (const command of ["add -D valibot", "update valibot", "remove valibot"]) {
    await type(`${pnpm} ${command} --filter @gossip-glomers/echo`);
    await type(`${pnpm} turbo run typecheck --filter @gossip-glomers/echo`);
  }
});

test.each([
  ["in one stage", "pnpm turbo prune @gossip-glomers/kafka; cd out; pnpm install --frozen-lockfile"],
  [
    "in the two stages of --docker",
    "pnpm turbo prune @gossip-glomers/kafka --docker; cd out/json; pnpm install --frozen-lockfile; cp -R ../full/. .",
  ],
])("a pruned solution builds %s", async (_, prune) => {
  // Delete the outer install, so that the pruned copy cannot use it.
  const build = `${prune}; rm -rf "${cwd}/node_modules"; pnpm build; packages/kafka/dist/bin.js --help; ls tooling`;
  expect(await type(build)).toMatch(/glomers-kafka.*\nconfig\nfault-scenarios\nrelease\n$/s);
});

test.each([
  ["glomers.json", "test", ["ci", "cli", "glomers"]],
  ["packages/protocol/README.md", "test", ["ci", "protocol"]],
  ["packages/txn/src/bin.ts", "maelstrom", ["txn"]],
])("after an edit to %s, --affected selects the task %s of %j", async (file, task, names) => {
  await type(
    `git switch -qc change; echo >>${file}; pnpm turbo run ${task} --affected --dry=json >.git/plan`,
  );
  const tasks: Record<string, string>[] = JSON.parse(readFileSync(join(cwd, ".git/plan"), "utf8")).tasks;
  const selected = tasks.filter((planned) => planned.task === task && planned.command !== "<NONEXISTENT>");
  expect(selected.map(({ directory = "" }) => basename(directory)).toSorted()).toEqual(names);
});

test("Maelstrom runs again for a change to a bin or to the CLI's code, and not for a template", async () => {
  // The task fails without Maelstrom, but prints its hash first.
  async function hashAfter(edit: string): Promise<string | undefined> {
    const output = await type(
      `${edit}; GLOMERS_MAELSTROM=absent pnpm maelstrom --filter=./packages/echo || true`,
    );
    return /echo:maelstrom: cache miss, executing (\w+)/.exec(output)?.[1];
  }
  const first = await hashAfter("true");
  expect(first).toBeDefined();
  expect(await hashAfter("echo More. >>tooling/tester/languages/templates/files/go/guide.md")).toBe(first);
  const second = await hashAfter("echo 'process.title = \"a\";' >>packages/echo/src/bin.ts");
  const third = await hashAfter("echo 'process.title = \"a\";' >>tooling/tester/cli/src/bin.ts");
  expect(new Set([first, second, third]).size).toBe(3);
});

test("a copy without the tester builds, tests, lints and releases", async () => {
  const page = readFileSync(join(root, "docs/internals/releasing.md"), "utf8");
  // The pending changesets may name the deleted packages.
  await type("rm -f .changeset/*.md");
  await type(/## Without the tester.*?```bash\n(.*?)```/s.exec(page)?.[1] ?? "false");
  await type("for script in build test typecheck lint format check; do pnpm run $script; done");
  await type("pnpm changeset --patch @gossip-glomers/echo -m 'Echo twice.'; pnpm changeset version");
  const pack =
    "pnpm --dir packages/echo pack --out echo.tgz; tar -xzOf packages/echo/echo.tgz package/CHANGELOG.md";
  expect(await type(pack)).toContain("Echo twice.");
});
