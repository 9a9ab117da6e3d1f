/**
 * Checks the tasks' inputs against Turborepo's own plan, because it silently accepts globs that match
 * nothing.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, matchesGlob, resolve } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listSolutions } from "@gossip-glomers/release/published";
import { beforeAll, describe, expect, test } from "vitest";
import type { ViteUserConfig } from "vitest/config";
import { listPages, REAL_TIME_TASK, VIRTUAL_TIME_TASKS } from "./page-tasks.ts";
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
  readonly excludedOutputs: readonly string[] | null;
  readonly dependencies: readonly string[];
  readonly resolvedTaskDefinition: { readonly inputs: readonly string[] };
}

interface Plan {
  readonly tasks: readonly Task[];
  readonly globalCacheInputs: { readonly files: Readonly<Record<string, string>> };
}

let tasks: readonly Task[] = [];
/** The files that are part of every task's hash. */
let globalFiles: readonly string[] = [];

const tracked = execFileSync("git", ["ls-files", "-z"], { cwd: root, encoding: "utf8" })
  .split("\0")
  .filter((file) => file !== "" && existsSync(join(root, file)));

beforeAll(async () => {
  const { code, stdout, output } = await runProgram(
    join(root, "node_modules/.bin/turbo"),
    [
      "run",
      "build",
      "manuals",
      "typecheck",
      "test",
      "test:slow",
      "test:docs",
      "test:real",
      "maelstrom",
      "--dry=json",
    ],
    { cwd: root },
  );
  expect(code, output).toBe(0);
  const plan: Plan = JSON.parse(stdout.slice(stdout.indexOf("{")));
  tasks = plan.tasks;
  globalFiles = Object.keys(plan.globalCacheInputs.files);
});

function findTask(id: string): Task {
  const found = tasks.find(({ taskId }) => taskId === id);
  if (found === undefined) throw new Error(`turbo plans no ${id}, only ${tasks.map((task) => task.taskId)}`);
  return found;
}

const solutions = listSolutions(root).map(({ folder }) => basename(folder));

test("a build's inputs include its configuration, and exclude tests and docs", () => {
  for (const { directory, inputs, taskId } of tasks.filter(({ task }) => /^(build|bundle)$/.test(task))) {
    const files = Object.keys(inputs);
    const buildInputs = ["package.json", "tsconfig.json", "tsconfig.build.json", "tsup.config.ts"];
    expect(files, taskId).toEqual(
      expect.arrayContaining(buildInputs.filter((name) => existsSync(join(root, directory, name)))),
    );
    // A template's guide is part of the product.
    const sources = files.filter((file) => !/(^|\/)templates\//.test(file));
    expect(
      sources.filter((file) => /\.(test|bench)\.ts$|\.md$|^(test|bench)\//.test(file)),
      taskId,
    ).toEqual([]);
  }
});

// An explicit glob also matches ignored files. `.ci/bare-machine` adds `.DS_Store` files, so hashing them
// would stop `.ci/run` from reusing its results.
test("a task that hashes a whole folder excludes Finder's files", () => {
  for (const { taskId, resolvedTaskDefinition } of tasks) {
    const globs = resolvedTaskDefinition.inputs;
    const hashesFolder = globs.some((glob) => !glob.startsWith("!") && glob.endsWith("*"));
    if (hashesFolder) expect(globs, taskId).toContain("!../../**/.DS_Store");
  }
});

test("an edit of a README repeats no build", () => {
  for (const task of tasks.filter(({ task }) => task === "build")) {
    const readmes = [...collectHashedFiles(task)].filter((file) => basename(file) === "README.md");
    expect(readmes, task.taskId).toEqual([]);
  }
});

/** Lists the modules of `config` that nothing in `packages/` uses. */
function listToolingHelpers(): string[] {
  // The preset names its setup files by URL, and does not import them.
  const entries = [
    ...tracked.filter((file) => file.startsWith("packages/")),
    "tooling/config/vitest.setup.ts",
    "tooling/config/vitest.global-setup.ts",
  ];
  const used = listReachedFiles(entries, { root, tracked, readsData: false });
  return tracked.filter((file) => matchesGlob(file, "tooling/config/**/*.ts") && !used.includes(file));
}

const toolingHelpers = listToolingHelpers();

test("the helpers for Python and for fonts belong to the tooling", () => {
  expect(toolingHelpers).toEqual(
    expect.arrayContaining(["tooling/config/python.ts", "tooling/config/fonts.ts"]),
  );
});

describe.each(solutions)("the solution %s", (name) => {
  const ownFolders = [`packages/${name}/`, "packages/protocol/", "packages/kv-client/", "tooling/config/"];
  const listForeignFiles = (task: string): string[] =>
    [...collectHashedFiles(findTask(`@gossip-glomers/${name}#${task}`))].filter(
      (file) => !ownFolders.some((folder) => file.startsWith(folder)),
    );

  test.each(["build", "typecheck", "test"])("needs only the libraries and the presets for %s", (task) => {
    expect(listForeignFiles(task)).toEqual([".gitattributes"]);
  });

  test.each(["build", "typecheck", "test", "maelstrom"])(
    "does not repeat %s for a helper of the tooling",
    (task) => {
      const hashed = collectHashedFiles(findTask(`@gossip-glomers/${name}#${task}`));
      expect(toolingHelpers.filter((file) => hashed.has(file))).toEqual([]);
    },
  );

  test("is not run on Maelstrom again for a change to another solution, the playground, a page or a test", () => {
    const files = [...collectHashedFiles(findTask(`@gossip-glomers/${name}#maelstrom`))];
    expect(files.filter((file) => /\.md$|\.test\.ts$/.test(file))).toEqual([]);
    const foreignFiles = listForeignFiles("maelstrom");
    expect(foreignFiles.filter((file) => /^(packages|tooling\/playground)\//.test(file))).toEqual([]);
  });

  test("is run on Maelstrom again for a change to its bin, its rows or the code that judges it", () => {
    const task = findTask(`@gossip-glomers/${name}#maelstrom`);
    const hashed = collectHashedFiles(task);
    const mustBeHashed = [
      `packages/${name}/src/bin.ts`,
      "glomers.json",
      "tooling/engine/src/challenges/challenges.ts",
      ".ci/maelstrom",
      ...listJudgeSources(),
    ];
    expect(mustBeHashed.filter((file) => !hashed.has(file))).toEqual([]);
    expect(task.outputs).toEqual(["maelstrom/**"]);
  });
});

/** Lists the sources of the workbench and of all our packages that it imports, except the playground. */
function listJudgeSources(): string[] {
  const listSources = (name: string): string[] =>
    tracked.filter((file) => file.includes(`/${name}/src/`) && !/\.(test|bench)\.ts$|\.md$/.test(file));
  const names = new Set(["workbench"]);
  for (const file of listSources("workbench")) {
    const text = readFileSync(join(root, file), "utf8");
    for (const [, name = ""] of text.matchAll(/(?:from |import\()"@gossip-glomers\/([\w-]+)/g))
      names.add(name);
  }
  names.delete("playground");
  return [...names].flatMap(listSources);
}

test("every package of packages/ that has a bin is run on Maelstrom", () => {
  const withBins = listFolder(join(root, "packages")).filter((name) =>
    existsSync(join(root, "packages", name, "src/bin.ts")),
  );
  expect(solutions).toEqual(withBins);
});

test.each(["test", "test:slow", "test:real"])(
  "an edit of a solution does not repeat the workbench's %s",
  (task) => {
    const files = [...collectHashedFiles(findTask(`@gossip-glomers/workbench#${task}`))];
    expect(files.filter((file) => solutions.some((name) => file.startsWith(`packages/${name}/`)))).toEqual(
      [],
    );
  },
);

test.each(["typecheck", "test", "test:slow", "test:real"])(
  "an edit of a test of the playground does not repeat the workbench's %s",
  (task) => {
    const files = [...collectHashedFiles(findTask(`@gossip-glomers/workbench#${task}`))];
    expect(files.filter((file) => matchesGlob(file, "tooling/playground/**/*.test.ts"))).toEqual([]);
  },
);

test.each(["test", "test:slow", "test:real"])(
  "editing a guide or one of the workbench's nightly tests does not rerun its %s",
  (task) => {
    const files = [...collectHashedFiles(findTask(`@gossip-glomers/workbench#${task}`))];
    expect(
      files.filter((file) => /^docs\/guides\/|^tooling\/workbench\/.*\.nightly\.test\.ts$/.test(file)),
    ).toEqual([]);
  },
);

test.each(["test:slow", "test:real"])("bumping a pinned language reruns %s", (name) => {
  for (const task of tasks.filter(({ task }) => task === name)) {
    expect(collectHashedFiles(task).has(".github/actions/toolchains/action.yml"), task.taskId).toBe(true);
  }
});

const CI = "@gossip-glomers/ci";
const PAGE_TASKS = [...VIRTUAL_TIME_TASKS, REAL_TIME_TASK];

/** These hash only some pages, although `documents.ts` loads all of them. They have their own tests below. */
const PARTIAL_READERS = [`${CI}#test:slow`, `${CI}#${REAL_TIME_TASK}`];

test.each([
  ["docs/internals/releasing.md", []],
  ["packages/kafka/README.md", ["test:pages-kafka"]],
  ["docs/guides/debug.md", ["test:real"]],
])("editing %s reruns only the checks of all pages, and %j", (page, ownTasks) => {
  const rerun = tasks.filter((task) => task.directory === "tooling/ci" && collectHashedFiles(task).has(page));
  expect(rerun.map(({ task }) => task).sort()).toEqual(["test", "test:docs", ...ownTasks]);
});

test.each(PAGE_TASKS)("%s reruns when its pages, its code, the CLI or a solution changes", (name) => {
  const task = findTask(`${CI}#${name}`);
  expect(task.command).toBe(`vitest run --mode ${name.replace("test:", "")}`);
  const testFiles = name === REAL_TIME_TASK ? "**/*.real.test.ts" : "test/commands-in-documents.slow.test.ts";
  const entries = tracked.filter((file) => matchesGlob(file, `tooling/ci/{vitest.config.ts,${testFiles}}`));
  const solutionFiles = tracked.filter((file) => /^packages\/[^/]+\/(src|attempts|examples)\//.test(file));
  const mustBeHashed = [
    ...listPages(name).map(({ path }) => path),
    ...listReachedFiles(entries, { root, tracked, readsData: false }),
    ...listJudgeSources(),
    ...solutionFiles.filter((file) => !/\.(test|bench)\.ts$/.test(file)),
  ];
  const hashed = collectHashedFiles(task);
  expect(mustBeHashed.filter((file) => !hashed.has(file))).toEqual([]);
});

test("this package's other slow tests hash everything but the manual, and do not import its pages", async () => {
  const task = findTask(`${CI}#test:slow`);
  const hashed = collectHashedFiles(task);
  expect(tracked.filter((file) => !hashed.has(file) && !/^(docs|packages)\/.*\.md$/.test(file))).toEqual([]);
  for (const file of await listEntryFiles(task)) {
    const source = readFileSync(join(root, file), "utf8");
    expect(source, `Rename ${file} to NAME-in-documents.slow.test.ts`).not.toMatch(
      /^import \{[^}]*\b(documents|pages)\b/m,
    );
  }
});

/** Returns the files hashed by a task or its dependencies. Paths are relative to the root. */
function collectHashedFiles(task: Task): ReadonlySet<string> {
  const files = new Set(globalFiles);
  const reached = new Set([task]);
  for (const { directory, inputs, dependencies } of reached) {
    for (const file of Object.keys(inputs)) files.add(join(directory, file));
    for (const id of dependencies) reached.add(findTask(id));
  }
  return files;
}

/** Returns a task's entry files within its own package. */
async function listEntryFiles({ task, directory, inputs }: Task): Promise<string[]> {
  let files = Object.keys(inputs).filter((file) => !file.startsWith("../"));
  if (task.startsWith("test")) {
    const { default: exported } = await import(join(root, directory, "vitest.config.ts"));
    const mode = task.split(":")[1] ?? "quick";
    const config: ViteUserConfig = typeof exported === "function" ? exported({ mode }) : exported;
    const { include = [], exclude = [] } = config.test ?? {};
    files = files.filter((file) => matchesAny(file, include) && !matchesAny(file, exclude));
    expect(files, `${directory} ${task}`).not.toEqual([]);
    files.push("vitest.config.ts");
  }
  return files.map((file) => join(directory, file));
}

function matchesAny(file: string, globs: readonly string[]): boolean {
  return globs.some((glob) => matchesGlob(file, glob));
}

describe("no cached result outlives a change to a file that it depends on", () => {
  test.each(["build", "bundle", "fonts", "typecheck", "test", "test:slow", "test:docs", "test:real"])(
    "%s hashes all that its code names",
    async (name) => {
      const planned = tasks.filter(({ task, command }) => task === name && command !== "<NONEXISTENT>");
      expect(planned).not.toEqual([]);
      for (const task of planned.filter(({ taskId }) => !PARTIAL_READERS.includes(taskId))) {
        const hashed = collectHashedFiles(task);
        const entries = await listEntryFiles(task);
        const reached = listReachedFiles(entries, { root, tracked, readsData: name !== "typecheck" });
        const missing = reached.filter((file) => !file.startsWith(`${task.directory}/`) && !hashed.has(file));
        expect.soft(missing.slice(0, 5), `add these to the inputs of ${task.taskId}`).toEqual([]);
      }
    },
  );

  test.each(["protocol", "kv-client"])("the workbench hashes all that it copies of %s", (library) => {
    const folder = `packages/${library}`;
    const manifest: { files: string[] } = JSON.parse(
      readFileSync(join(root, folder, "package.json"), "utf8"),
    );
    const copied = tracked.filter((file) =>
      manifest.files.some((name) => file.startsWith(`${folder}/${name}`)),
    );
    for (const name of ["@gossip-glomers/workbench", "glomers"]) {
      const build = collectHashedFiles(findTask(`${name}#build`));
      const manuals = collectHashedFiles(findTask(`${name}#manuals`));
      expect(copied.filter((file) => !(file.endsWith(".md") ? manuals : build).has(file))).toEqual([]);
    }
  });

  test.each([
    [
      "@gossip-glomers/workbench#bundle",
      ["@gossip-glomers/workbench#build", "@gossip-glomers/workbench#manuals"],
    ],
    ["glomers#build", ["glomers#manuals"]],
  ])("%s caches no file of the tasks that follow it", (id, followers) => {
    const laterOutputs = followers.flatMap((follower) => findTask(follower).outputs);
    expect(findTask(id).excludedOutputs).toEqual(laterOutputs);
  });
});
