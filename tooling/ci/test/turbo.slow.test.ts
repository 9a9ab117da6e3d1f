/**
 * Uses Turborepo's dry run to check which tasks an edit reruns. `turbo boundaries` checks that the manifests
 * declare every import, so only files that code reads by path need a check here.
 */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { listPackages, listSolutions } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { beforeAll, describe, expect, test } from "vitest";
import { runProgram } from "./run-program.ts";

interface Task {
  readonly taskId: string;
  readonly directory: string;
  readonly command: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly dependencies: readonly string[];
}

const TASK_NAMES = ["test:all", "test:real", "test:write-ups", "maelstrom"];

const tracked = execFileSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8" })
  .split("\0")
  .filter((file) => file !== "" && existsSync(join(root, file)));
const solutions = listSolutions(root).map(({ folder }) => basename(folder));

let tasks: readonly Task[] = [];
beforeAll(async () => {
  tasks = await planTasks(root, TASK_NAMES);
});

async function planTasks(cwd: string, names: readonly string[]): Promise<readonly Task[]> {
  const turbo = join(root, "node_modules/.bin/turbo");
  const { code, stdout, output } = await runProgram(turbo, ["run", ...names, "--dry=json"], { cwd });
  expect(code, output).toBe(0);
  return JSON.parse(stdout.slice(stdout.indexOf("{"))).tasks;
}

/** Lists the tasks that run again after an edit, by names such as `echo#test`. */
function listReruns(file: string): string[] {
  expect(tracked).toContain(file);
  const reruns = new Set(
    tasks.filter(({ directory, inputs }) =>
      Object.keys(inputs).some((input) => join(directory, input) === file),
    ),
  );
  // The loop also visits the tasks that it adds.
  for (const { taskId } of reruns) {
    for (const task of tasks) if (task.dependencies.includes(taskId)) reruns.add(task);
  }
  // The linter reads every source file.
  const runnable = [...reruns].filter(
    ({ taskId, command }) => command !== "<NONEXISTENT>" && taskId !== "//#lint",
  );
  return runnable.map(({ taskId }) => taskId.replace("@gossip-glomers/", "")).sort();
}

function filterReruns(file: string, pattern: RegExp): string[] {
  return listReruns(file).filter((task) => pattern.test(task));
}

test.each([
  ["packages/protocol/examples/raft/main.ts", "cli#build"],
  ["packages/protocol/docs/messages.md", "cli#manuals"],
  ["packages/kv-client/README.md", "glomers#manuals"],
  ["packages/kafka/src/parts/5a.ts", "playground#build"],
  ["packages/g-counter/attempts/compare-and-set.ts", "ci#test:write-ups"],
  ["packages/kafka/src/parts/5a.ts", "ci#test:write-ups"],
  ["tooling/tester/languages/templates/files/library/guide.md", "cli#build"],
  ["tooling/tester/languages/templates/files/library/guide.md", "playground#build"],
  ["tooling/tester/playground/starters/1.ts", "glomers#build"],
  ["tooling/release/src/packing/relink.ts", "cli#manuals"],
  ["tooling/config/tsup.preset.ts", "echo#build"],
  ["tooling/fault-scenarios/src/scenarios.ts", "kafka#test"],
  ["tooling/tester/test-utils/corpus/INDEX.md", "cli#test:slow"],
  ["tooling/tester/core/diagnostics/test/patterns.ts", "cli#test"],
  ["tooling/tester/core/engine/test/trace-builder.ts", "report#test"],
  ["tooling/tester/core/challenges/src/challenges.ts", "echo#maelstrom"],
  ["glomers.json", "echo#maelstrom"],
  [".github/actions/toolchains/action.yml", "go#test:slow"],
  [".github/actions/toolchains/action.yml", "ci#test:real"],
])("editing %s reruns %s", (file, task) => {
  expect(listReruns(file)).toContain(task);
});

const LANGUAGES = ["go", "javascript", "python", "rust"];

test.each(LANGUAGES)("editing %s reruns no task of another language", (name) => {
  const pattern = new RegExp(`^(${LANGUAGES.join("|")})#`);
  const reruns = filterReruns(`tooling/tester/languages/${name}/src/runtime.ts`, pattern);
  expect(reruns).toContain(`${name}#build`);
  expect(reruns.filter((task) => !task.startsWith(`${name}#`))).toEqual([]);
});

test.each(solutions)("editing %s reruns no task of the CLI or of another solution", (name) => {
  const pattern = new RegExp(`^(cli|${solutions.join("|")})#`);
  const reruns = filterReruns(`packages/${name}/src/bin.ts`, pattern);
  expect(reruns).toContain(`${name}#maelstrom`);
  expect(reruns.filter((task) => !task.startsWith(`${name}#`))).toEqual([]);
});

test.each([
  ["tooling/tester/playground/src/main.tsx", /^cli#|#maelstrom/],
  ["tooling/fault-scenarios/src/scenarios.ts", /#(build|maelstrom)/],
  ["tooling/tester/test-utils/src/browser.ts", /#(build|maelstrom)|^(protocol|echo)#/],
  ["tooling/tester/core/diagnostics/test/patterns.ts", /#(build|maelstrom)/],
  ["tooling/tester/core/engine/test/services.test.ts", /^(?!engine#|ci#)/],
  ["packages/protocol/README.md", /#(build|maelstrom)/],
])("editing %s reruns no task that matches %s", (file, pattern) => {
  expect(filterReruns(file, pattern)).toEqual([]);
});

test.each([
  ["docs/internals/releasing.md", []],
  ["docs/guides/debug.md", ["ci#test:real"]],
  ["packages/kafka/README.md", ["ci#test:write-ups"]],
])("editing %s reruns only the checks of all pages, and %j", (page, ownTasks) => {
  expect(filterReruns(page, /^(?!kafka#test)/)).toEqual(["ci#test", "ci#test:docs", ...ownTasks]);
});

test("a build hashes its sources in a download that another repository ignores", {
  tags: "nightly",
}, async () => {
  const outer = createProject({ ".gitignore": "download/" });
  execFileSync("git", ["init", "--quiet"], { cwd: outer });
  const download = join(outer, "download");
  for (const file of tracked.filter((file) => !/\/(corpus|test)\//.test(file))) {
    cpSync(join(root, file), join(download, file));
  }
  const listSources = (plan: readonly Task[]): string[] =>
    plan
      .filter(({ taskId, command }) => taskId.endsWith("#build") && command !== "<NONEXISTENT>")
      .flatMap(({ directory, inputs }) => Object.keys(inputs).map((input) => join(directory, input)))
      .filter((file) => /\.tsx?$/.test(file) && tracked.includes(file));

  const hashed = listSources(await planTasks(download, ["build"]));
  expect(hashed).toContain("packages/echo/src/server.ts");
  expect(listSources(tasks).filter((file) => !hashed.includes(file))).toEqual([]);
});

test("a slow test of this package that reads the manual is in the task that hashes it", () => {
  const slowTests = tracked.filter((file) =>
    /^tooling\/ci\/.*(?<!-in-documents)\.slow\.test\.ts$/.test(file),
  );
  const readsPages = (file: string): boolean =>
    /^import \{[^}]*\b(documents|pages)\b/m.test(readFileSync(join(root, file), "utf8"));
  expect(slowTests.filter(readsPages), "rename these to NAME-in-documents.slow.test.ts").toEqual([]);
});

describe("a relative path that leaves its package", () => {
  const RELATIVE_PATH = /(?<=["`])(?:\.\.\/)+\.?\w[^"`\s]*/g;
  // Skip `ci` and `site`, whose tasks hash everything that they read, and files that no cached task runs.
  const EXEMPT_FILES =
    /^tooling\/(ci|site|tester\/languages\/templates)\/|\/(bench|fixtures)\/|\.nightly\.test\.ts$/;

  const sources = tracked.filter((file) => /\.tsx?$/.test(file) && !EXEMPT_FILES.test(file));
  const references = listPackages(root)
    .flatMap(({ path: folder }) =>
      sources.filter((file) => file.startsWith(`${folder}/`)).map((file) => ({ file, folder })),
    )
    .flatMap(({ file, folder }) => {
      const paths = readFileSync(join(root, file), "utf8").match(RELATIVE_PATH) ?? [];
      return paths.map((path) => ({ file, folder, target: join(dirname(file), path) }));
    })
    .filter(({ folder, target }) => !`${target}/`.startsWith(`${folder}/`));

  test("does not lead into another package", () => {
    expect(references.filter(({ target }) => /^(packages|tooling)\/./.test(target))).toEqual([]);
  });

  test("is an input of the task that reads it", () => {
    const read = references.filter(({ target }) => tracked.includes(target));
    expect(read).not.toEqual([]);
    for (const { file, folder, target } of read) {
      const tier = /\.(slow|real)\.test\.ts$/.exec(file)?.[1];
      const testTask = tier === undefined ? "test" : `test:${tier}`;
      const task = /\/test\/|\.test\.ts$/.test(file) ? testTask : "build";
      expect.soft(listReruns(target), `${file} reads ${target}`).toContain(`${basename(folder)}#${task}`);
    }
  });
});
