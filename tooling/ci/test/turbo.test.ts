/**
 * Checks the tasks' inputs against Turborepo's own plan, because it silently accepts globs that match
 * nothing.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, matchesGlob, resolve } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import type { ViteUserConfig } from "vitest/config";
import { parse } from "yaml";
import { publishedPackages } from "../src/packages/published.ts";
import { listReachedFiles } from "./reached-files.ts";
import { runProgram } from "./run-program.ts";

const root = resolve(import.meta.dirname, "../../..");

interface Task {
  readonly taskId: string;
  readonly task: string;
  readonly directory: string;
  readonly command: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly outputs: readonly string[] | null;
  readonly dependencies: readonly string[];
}

let tasks: readonly Task[] = [];

beforeAll(async () => {
  const { code, stdout, output } = await runProgram(
    join(root, "node_modules/.bin/turbo"),
    ["run", "build", "typecheck", "test", "test:slow", "maelstrom", "--dry=json"],
    { cwd: root },
  );
  expect(code, output).toBe(0);
  const plan: { readonly tasks: readonly Task[] } = JSON.parse(stdout.slice(stdout.indexOf("{")));
  tasks = plan.tasks;
});

function findTask(id: string): Task {
  const found = tasks.find(({ taskId }) => taskId === id);
  if (found === undefined) throw new Error(`turbo plans no ${id}, only ${tasks.map((task) => task.taskId)}`);
  return found;
}

/** The solutions are the packages with a `maelstrom` script. */
const solutions = publishedPackages(root).filter(({ folder }) =>
  readFileSync(join(folder, "package.json"), "utf8").includes('"maelstrom":'),
);

test("a build's inputs include its configuration, and exclude tests and docs", () => {
  for (const { directory, inputs, taskId } of tasks.filter((task) => task.taskId.endsWith("#build"))) {
    const files = Object.keys(inputs);
    const buildInputs = ["package.json", "tsconfig.json", "tsconfig.build.json", "tsup.config.ts"];
    expect(files, taskId).toEqual(
      expect.arrayContaining(buildInputs.filter((name) => existsSync(join(root, directory, name)))),
    );
    // A template's guide is part of the product, and so are the docs of the libraries that come with it.
    const sources = files.filter(
      (file) => !/(^|\/)templates\/|\/packages\/(protocol|kv-client)\/.*\.md$/.test(file),
    );
    expect(
      sources.filter((file) => /\.(test|bench)\.ts$|\.md$|^(test|bench)\//.test(file)),
      taskId,
    ).toEqual([]);
  }
});

test.each(solutions.map(({ manifest }) => manifest.name))(
  "the Maelstrom task of %s depends only on its build, its manifest and the workbench",
  (name) => {
    const { inputs, dependencies, outputs } = findTask(`${name}#maelstrom`);
    expect([...dependencies].sort()).toEqual([`${name}#build`, "@gossip-glomers/workbench#build"].sort());
    // The flags for each challenge are in glomers.json, which is a global dependency.
    expect(Object.keys(inputs)).toEqual(["package.json"]);
    expect(outputs).toEqual(["maelstrom/**"]);
  },
);

test("there are six solutions, and a change to the challenges' table rebuilds the workbench", () => {
  expect(solutions).toHaveLength(6);
  expect(Object.keys(findTask("@gossip-glomers/engine#build").inputs)).toContain(
    "src/challenges/challenges.ts",
  );
  expect(findTask("@gossip-glomers/workbench#build").dependencies).toContain("@gossip-glomers/engine#build");
});

test("the Maelstrom workflow has one job for each solution", () => {
  const workflow = parse(readFileSync(join(root, ".github/workflows/maelstrom.yml"), "utf8"));
  const packagesInWorkflow: readonly string[] = workflow.jobs.solution.strategy.matrix.package;
  expect(packagesInWorkflow.toSorted()).toEqual(solutions.map(({ folder }) => basename(folder)).toSorted());
});

/** Returns the files that a task's hash covers, itself or through its dependencies, as paths from the root. */
function collectHashedFiles(task: Task): ReadonlySet<string> {
  const files = new Set<string>();
  const reached = new Set([task]);
  for (const { directory, inputs, dependencies } of reached) {
    for (const file of Object.keys(inputs)) files.add(join(directory, file));
    for (const id of dependencies) reached.add(findTask(id));
  }
  return files;
}

/** Returns the files of its own package with which a task starts. */
async function listEntryFiles({ task, directory, inputs }: Task): Promise<string[]> {
  let files = Object.keys(inputs).filter((file) => !file.startsWith("../"));
  if (task === "test" || task === "test:slow") {
    const { default: exported } = await import(join(root, directory, "vitest.config.ts"));
    const mode = task === "test" ? "quick" : "slow";
    const config: ViteUserConfig = typeof exported === "function" ? exported({ mode }) : exported;
    const { include = [], exclude = [] } = config.test ?? {};
    files = files.filter((file) => matchesAny(file, include) && !matchesAny(file, exclude));
    expect(files, `${directory} ${task}`).not.toEqual([]);
  }
  return files.map((file) => join(directory, file));
}

function matchesAny(file: string, globs: readonly string[]): boolean {
  return globs.some((glob) => matchesGlob(file, glob));
}

describe("no cached result outlives a change to a file that it depends on", () => {
  const tracked = execFileSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8" })
    .split("\0")
    .filter((file) => file !== "" && existsSync(join(root, file)));

  test.each(["build", "typecheck", "test", "test:slow"])(
    "%s hashes all that its code names",
    async (name) => {
      const planned = tasks.filter(({ task, command }) => task === name && command !== "<NONEXISTENT>");
      expect(planned).not.toEqual([]);
      for (const task of planned) {
        const hashed = collectHashedFiles(task);
        const entries = await listEntryFiles(task);
        const reached = listReachedFiles(entries, { root, tracked, readsData: name !== "typecheck" });
        const missing = reached.filter((file) => !file.startsWith(`${task.directory}/`) && !hashed.has(file));
        expect.soft(missing.slice(0, 5), `add these to the inputs of ${task.taskId}`).toEqual([]);
      }
    },
  );

  test.each(["protocol", "kv-client"])("the workbench's build hashes all that it copies of %s", (library) => {
    const folder = `packages/${library}`;
    const manifest: { files: string[] } = JSON.parse(
      readFileSync(join(root, folder, "package.json"), "utf8"),
    );
    const copied = tracked.filter((file) =>
      manifest.files.some((name) => file.startsWith(`${folder}/${name}`)),
    );
    const hashed = collectHashedFiles(findTask("@gossip-glomers/workbench#build"));
    expect(copied.filter((file) => !hashed.has(file))).toEqual([]);
  });
});
