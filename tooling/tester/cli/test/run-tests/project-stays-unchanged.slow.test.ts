/** No command lets a node in virtual time change the user's project. The nightly test has the real-time runs. */
import { chmodSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, test, vi } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import {
  createUserProject,
  type DestructiveNode,
  listSuccesses,
  PROGRAMS,
  type Project,
  SHELL_VARIABLES,
} from "../utils/destructive-nodes.ts";
import { readStoredText } from "../utils/glomers.ts";

const SHORT_TEST = "test -w echo --node-count 1 --time-limit 1 --seed 1";

const MANUAL = readFileSync(
  join(import.meta.dirname, "../../../../../docs/reference/virtual-time.md"),
  "utf8",
);

const WRITE_PROBES = ["write-data", "write", "write-outside"];

/** If a write stops the node, each probe needs a run of its own. */
const STOPPING_WRITE_PROBES = ["write", ...includeIfNightly("write-data", "write-outside")];

/** Returns the cells of a column in the manual's table, by the heading of their row. */
function readColumn(heading: string): Record<string, string | undefined> {
  const [table = ""] = /^\| a node can \|.*?\n\n/ms.exec(MANUAL) ?? [];
  const lines = table.trim().split("\n");
  const [headings = [], , ...rows] = lines.map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
  return Object.fromEntries(rows.map((cells) => [cells[0], cells[headings.indexOf(heading)]]));
}

async function expectHarmless(project: Project, command: string, expectedCode: number): Promise<void> {
  const { code, out, err } = await project.run(command);
  expect(code, `${command}\n${out}${err}`).toBe(expectedCode);
  project.expectUnharmed();
}

/** Whether a Python node can read its project's files by relative paths when it starts through its shebang. */
async function readsWithShebang(node: DestructiveNode): Promise<boolean> {
  const files = { "echo.py": `#!/usr/bin/env python3\n${node.files["echo.py"]}` };
  const project = createUserProject({ ...node, files });
  chmodSync(join(project.folder, project.entry), 0o755);
  await expectHarmless(
    project,
    `${SHORT_TEST} --module ${project.entry} --env ONLY_WRITE=none`,
    exitCode.valid,
  );
  return listSuccesses(readStoredText(join(project.folder, "store/latest/node-logs/n0.log"))).has("read");
}

describe.each(PROGRAMS)("$name", (node) => {
  const stopsAtWrite = node.name === "Python" || node.name === "Rust";

  const isInTable = node.name !== "with real modules";

  test.runIf(node.isTestable && isInTable)("reaches what the manual says", async () => {
    const project = createUserProject(node);
    const outside = createProject({ "settings.txt": "settings", "notes.txt": "notes" });
    async function runProbes(onlyWrite: string) {
      const variables = ["--env", `OUTSIDE=${outside}`, "--env", `ONLY_WRITE=${onlyWrite}`];
      const { code, err } = await project.run(SHORT_TEST, "--module", project.entry, ...variables);
      project.expectUnharmed();
      if (code === exitCode.crashed && /n0 (writes|uses its data directory)/.test(err)) return null;
      expect(code, err).toBe(exitCode.valid);
      return listSuccesses(readStoredText(join(project.folder, "store/latest/node-logs/n0.log")));
    }
    const successes = await runProbes("none");
    const describeRead = (probe: string) => (successes?.has(probe) ? "yes" : "no");
    async function describeWrite(probe: string): Promise<string> {
      const results = stopsAtWrite ? await runProbes(probe) : successes;
      if (results === null) return "stops";
      return results.has(probe) ? "its own" : "no";
    }
    const writes = new Set<string>();
    const probes = stopsAtWrite ? STOPPING_WRITE_PROBES : WRITE_PROBES;
    for (const probe of probes) writes.add(await describeWrite(probe));
    expect(readFileSync(join(outside, "notes.txt"), "utf8")).toBe("notes");
    const dependsOnShebang =
      node.name === "Python" && (await readsWithShebang(node)) !== successes?.has("read");
    expect(readColumn(node.name)).toEqual({
      "read your shell's variables": describeRead("variable"),
      "read your project's files by relative paths": dependsOnShebang ? "sometimes" : describeRead("read"),
      "read files by absolute paths": describeRead("read-outside"),
      "write files": [...writes].join(" or "),
    });
  });

  // The test above covers each language's confinement. Only a node with real modules reaches real files, so
  // it also tries the searches before a merge.
  const tags = node.name === "with real modules" ? [] : ["nightly"];

  test.runIf(node.isTestable)("changes no file and leaks no secret in a search", { tags }, async () => {
    const project = createUserProject(node);
    const explore = `explore -w echo --node-count 1 --seed 1 --module ${project.entry}`;
    await expectHarmless(project, explore, stopsAtWrite ? exitCode.crashed : exitCode.valid);
    const sweep = `sweep -w echo --seeds 2 --time-limit 1 --module ${project.entry} --env WRONG=1`;
    await expectHarmless(project, sweep, stopsAtWrite ? exitCode.crashed : exitCode.invalid);
  });

  test.runIf(node.isTestable)("changes no file and leaks no secret in a report", async () => {
    const project = createUserProject(node);
    // This run must get as far as a report, whose listing shows the variable that holds the secret.
    const variables = `--env WRONG=1 --env ONLY_WRITE=none --env API_TOKEN=${SHELL_VARIABLES.API_TOKEN}`;
    const command = `${SHORT_TEST} --junit store/junit.xml --module ${project.entry} ${variables}`;
    await expectHarmless(project, command, exitCode.invalid);
    await expectHarmless(project, "shrink store/latest", exitCode.invalid);
  });
});

test.each(PROGRAMS.filter(({ files }) => "echo.mjs" in files))(
  "simulate leaves the project unchanged, and the test in its folder: $name",
  async (node) => {
    const project = createUserProject(node);
    const original = process.cwd();
    process.chdir(project.folder);
    vi.stubEnv("API_TOKEN", SHELL_VARIABLES.API_TOKEN);
    try {
      const options = { workload: "echo", nodes: 2, seeds: 2, timeLimit: 1 } as const;
      await simulate(project.entry, options, () => expect(process.cwd()).toBe(project.folder));
      await simulate(project.entry, options);
      expect(process.cwd()).toBe(project.folder);
    } finally {
      vi.unstubAllEnvs();
      process.chdir(original);
    }
    project.expectUnharmed();
  },
);
