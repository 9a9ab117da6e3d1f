/**
 * Runs the steps of the Maelstrom action as `action.yml` wires them. Each step gets only the environment
 * declared there, which catches an input that is not passed on or an output that no step sets. `uses:` steps
 * are skipped.
 */
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CHECKER_CORPUS } from "@gossip-glomers/checkers/testing";
import { root } from "@gossip-glomers/site/documents";
import { afterEach, beforeEach, expect, test } from "vitest";
import { parse } from "yaml";
import { runProgram } from "./run-program.ts";

interface Step {
  readonly name: string;
  readonly id?: string;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
}

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly outputs: Readonly<Record<string, { readonly value: string }>>;
  readonly runs: { readonly steps: readonly Step[] };
}

const actionFolder = join(root, ".github/actions/maelstrom");
const action: Action = parse(readFileSync(join(actionFolder, "action.yml"), "utf8"));
const readme = readFileSync(join(actionFolder, "README.md"), "utf8");
let folder = "";

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-action-")));
  mkdirSync(join(folder, "bin"));
  for (const name of ["gnuplot", "dot"]) {
    writeFileSync(join(folder, "bin", name), "#!/bin/sh\n");
    chmodSync(join(folder, "bin", name), 0o755);
  }
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the steps until one fails. Returns the action's outputs and the last exit code. */
async function runAction(inputs: Readonly<Record<string, string>>, runnerEnv: NodeJS.ProcessEnv) {
  const inputValues = Object.entries(action.inputs).map(([name, { default: value }]) => [
    name,
    inputs[name] ?? value,
  ]);
  const values = new Map(inputValues.map(([name, value]) => [`inputs.${name}`, value ?? ""]));
  const evaluate = (text: string): string =>
    text.replace(/\$\{\{ (.*?) \}\}/g, (_, expression: string) => {
      const value = values.get(expression);
      if (value === undefined) throw new Error(`no input or step output defines ${expression}`);
      return value;
    });
  let code: number | null = 0;
  for (const [index, { id, run, env = {} }] of action.runs.steps.entries()) {
    if (run === undefined || code !== 0) continue;
    const output = join(folder, `output-${index}`);
    const stepEnv = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, evaluate(value)]));
    const outcome = await runProgram("/bin/bash", ["--noprofile", "--norc", "-eo", "pipefail", "-c", run], {
      cwd: folder,
      env: {
        PATH: `${join(folder, "bin")}:${process.env.PATH}`,
        HOME: folder,
        GITHUB_ACTION_PATH: actionFolder,
        GITHUB_OUTPUT: output,
        GITHUB_STEP_SUMMARY: join(folder, "summary"),
        STAND_IN_CALLS: join(folder, "calls"),
        ...runnerEnv,
        ...stepEnv,
      },
    });
    code = outcome.code;
    const lines = existsSync(output) ? readFileSync(output, "utf8").trimEnd().split("\n") : [];
    for (const line of lines) {
      const [name, value] = line.split(/=(.*)/s);
      values.set(`steps.${id}.outputs.${name}`, value ?? "");
    }
  }
  const outputs = Object.entries(action.outputs).map(([name, { value }]) => [name, evaluate(value)]);
  return { code, outputs: Object.fromEntries(outputs) };
}

const standIn = join(import.meta.dirname, "stand-in-cli.js");

function readCalls(): readonly unknown[] {
  const text = readFileSync(join(folder, "calls"), "utf8");
  return text
    .trimEnd()
    .split("\n")
    .map((line): unknown => JSON.parse(line));
}

test("every input reaches the CLI, and every output comes from a step", async () => {
  mkdirSync(join(folder, "nodes"));
  const sha256 = "c".repeat(64);
  const { code, outputs } = await runAction(
    {
      bin: "./node",
      workload: "echo",
      args: "--rate 5 -- --slow",
      version: "0.2.2",
      sha256,
      cli: standIn,
      "working-directory": "nodes",
    },
    {},
  );
  const store = join(folder, "nodes/store");
  expect(code).toBe(0);
  expect(outputs).toEqual({ verdict: "valid", store });
  expect(readCalls()).toEqual([
    ["maelstrom", "install", "--version", "0.2.2", "--sha256", sha256],
    ["maelstrom", "doctor", "--bin", "./node"],
    ["maelstrom", "test", "-w", "echo", "--bin", "./node", "--store", store, "--rate", "5", "--", "--slow"],
  ]);
});

test("rows run on the runner's own Maelstrom, and a verdict other than valid fails the action", async () => {
  const runnerEnv = { GLOMERS_MAELSTROM: "/opt/maelstrom", STAND_IN_CODE: "2" };
  const { code, outputs } = await runAction({ rows: "5b 5c", cli: standIn }, runnerEnv);
  expect({ code, outputs }).toEqual({
    code: 2,
    outputs: { verdict: "unknown", store: join(folder, "store") },
  });
  expect(readCalls()).toEqual([
    ["maelstrom", "doctor"],
    [
      "maelstrom",
      "challenges",
      "5b",
      "5c",
      "--store",
      join(folder, "store"),
      "--summary",
      expect.any(String),
    ],
  ]);
});

test.each([
  { run: "012", verdict: "valid", code: 0 },
  { run: "015", verdict: "invalid", code: 1 },
])(
  "with the built CLI, the verdict $verdict leaves a store and a summary",
  async ({ run, verdict, code }) => {
    const inputs = {
      bin: join(root, "packages/echo/dist/bin.js"),
      workload: "echo",
      args: "--node-count 2 --time-limit 1",
    };
    const result = await runAction(inputs, {
      // As on GitHub, where programs print colours even without a terminal.
      CI: "true",
      GLOMERS_MAELSTROM: join(root, "tooling/tester/cli/test/fixtures/stand-in-maelstrom.mjs"),
      STAND_IN_REPLAY: join(CHECKER_CORPUS, "echo", run),
    });
    expect(result).toEqual({ code, outputs: { verdict, store: join(folder, "store") } });
    expect(join(folder, "store/latest/results.edn")).toSatisfy(existsSync);
    const summary = readFileSync(join(folder, "summary"), "utf8");
    expect(summary).toContain(`**${verdict}**`);
    expect(summary).not.toContain("\u001b");
  },
);

test.each(["inputs", "outputs"] as const)("the README lists exactly the action's %s", (kind) => {
  const section = readme.split(/^## /m).find((text) => text.toLowerCase().startsWith(kind)) ?? "";
  const names = [...section.matchAll(/^- `([\w-]+)`/gm)].map(([, name]) => name);
  expect(names.sort()).toEqual(Object.keys(action[kind]).sort());
});
