/** The results for programs: `--json`, `--junit` and annotations. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import {
  type CliResult,
  createTempDirectory,
  fixture,
  glomers,
  glomersInChild,
  glomersWithEnv,
} from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

const SHORT_RUN = ["--node-count", "1", "--time-limit", "1", "--seed", "1"];
const ECHO_TEST = ["test", "-w", "echo", ...SHORT_RUN];
const SAME_ID = ["-w", "unique-ids", "--module", fixture("same-id.mjs")];

/** Writes an echo node whose fourth line handles a request, and returns its path. */
function writeEchoNode(folder: string, handler: string): string {
  mkdirSync(join(directory.path, folder));
  const lines = [
    'require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {',
    "  const { src, dest, body } = JSON.parse(line);",
    '  if (body.type === "init") return console.log(JSON.stringify({ src: dest, dest: src, body: { type: "init_ok", in_reply_to: body.msg_id } }));',
    `  ${handler}`,
    "});",
  ];
  writeFileSync(join(directory.path, folder, "node.cjs"), lines.join("\n"));
  return `${folder}/node.cjs`;
}

function replyWith(echo: string): string {
  return `console.log(JSON.stringify({ src: dest, dest: src, body: { type: "echo_ok", echo: ${echo}, in_reply_to: body.msg_id } }));`;
}

async function runForJson(...args: readonly string[]) {
  return readJson(await glomers(directory.path, ...args, "--json"));
}

function readJson({ code, out }: CliResult) {
  const result = JSON.parse(out);
  expect(result.exitCode).toBe(code);
  expect(out.length).toBeLessThan(4000);
  return result;
}

describe("--json", () => {
  it("of a failed test has the line, the page and the command to repeat", async () => {
    const file = writeEchoNode("wrong", replyWith('"hello"'));
    const { verdict, exitCode, tests } = await runForJson(...ECHO_TEST, "--module", file);
    expect([verdict, exitCode]).toEqual(["failed", 1]);
    expect(tests).toHaveLength(1);
    expect(tests[0].findings[0]).toMatchObject({ severity: "error", file, line: 4 });
    expect(tests[0].again).toBe(
      `glomers test -w echo --node-count 1 --time-limit 1 --module ${file} --seed 1`,
    );
    expect(existsSync(join(directory.path, tests[0].page))).toBe(true);
  });

  it.each([
    ["throws", "body.missing.field;", "failed", "exited"],
    ["does not compile", "const = 1;", "error", "cannot-run"],
  ])("of a node that %s has the line", async (name, handler, verdict, kind) => {
    const file = writeEchoNode(name.replaceAll(" ", "-"), handler);
    // Only a child process shows whether the node's error reaches the real stdout, or keeps `glomers` from exiting.
    const result = await glomersInChild({}, directory.path, ...ECHO_TEST, "--module", file, "--json");
    expect(readJson(result)).toMatchObject({
      verdict,
      tests: [
        { verdict, findings: expect.arrayContaining([expect.objectContaining({ kind, file, line: 4 })]) },
      ],
    });
  });

  it("is all of stdout, even if a module prints and ends the process", async () => {
    const source = 'console.log("loading"); process.exit(0); export function server() {}';
    writeFileSync(join(directory.path, "exits.mjs"), source);
    const result = await glomersInChild({}, directory.path, ...ECHO_TEST, "--module", "exits.mjs", "--json");
    expect(readJson(result)).toMatchObject({
      verdict: "error",
      exitCode: 255,
    });
  });

  it.each([
    [["test", "--bogus"], "--bogus"],
    [["sweep", ...SAME_ID, "--seeds", "many"], "--seeds"],
    [["test", ...SAME_ID, "--watch"], "--watch"],
    [["test", ...SAME_ID, "--junit", "."], "--junit"],
  ])("of %j names the bad option", async (args, text) => {
    const { code, out } = await glomers(directory.path, ...args, "--json");
    expect(code).toBe(254);
    expect(JSON.parse(out)).toMatchObject({
      verdict: "error",
      tests: [{ findings: [{ kind: "cannot-run", headline: expect.stringContaining(text) }] }],
    });
  });

  it("of challenges has a test for each, with the run that decided it", async () => {
    const file = writeEchoNode("right", replyWith("body.echo"));
    const { out } = await glomers(
      directory.path,
      "challenges",
      "1",
      "2",
      "--virtual",
      "--module",
      file,
      "--json",
    );
    expect(JSON.parse(out)).toMatchObject({
      verdict: "failed",
      tests: [
        { name: "1", verdict: "passed", findings: [] },
        { name: "2", verdict: "failed", again: expect.stringContaining("test -w unique-ids") },
      ],
    });
  });

  it("of a sweep has one shrunk run per cause", async () => {
    const range = ["--seeds", "3", "--time-limit", "1", "--node-counts", "1", "--rate", "10", "--jobs", "1"];
    const { out } = await glomers(directory.path, "sweep", ...SAME_ID, ...range, "--json");
    const { verdict, tests } = JSON.parse(out);
    expect(verdict).toBe("failed");
    expect(tests).toMatchObject([{ name: "unique-ids: duplicate-id", verdict: "failed" }]);
    expect(existsSync(join(directory.path, tests[0].store, "bug.mjs"))).toBe(true);
  });
});

it("--junit and the annotations come in addition to the report", async () => {
  const env = { GITHUB_ACTIONS: "true" };
  const args = ["test", ...SAME_ID, ...SHORT_RUN, "--junit", "reports/ids.xml"];
  const { code, out, err } = await glomersWithEnv(env, directory.path, ...args);
  expect(code).toBe(1);
  expect(out).toMatch(/^INVALID/m);
  expect(out).not.toContain("--junit");
  expect(err).toMatch(/^::error file=\S*same-id\.mjs,line=4,title=glomers%3A unique-ids%2C seed 1::/m);
  const xml = readFileSync(join(directory.path, "reports/ids.xml"), "utf8");
  expect(xml).toContain('type="duplicate-id"');
  expect(xml).toMatch(/<testcase [^>]* time="(?!0\.000)\d+\.\d{3}" file="[^"]+" line="4">/);
});

it.each([
  ["", / file="[^"]+" line="\d+">$/],
  ["https://jenkins.example", / time="[\d.]+">$/],
])(
  "--junit with JENKINS_URL=%j has a suite without the seed, and a testcase that ends in %s",
  async (url, end) => {
    const file = writeEchoNode(url === "" ? "for-gitlab" : "for-jenkins", replyWith('"wrong"'));
    await glomersWithEnv(
      { JENKINS_URL: url },
      directory.path,
      ...ECHO_TEST,
      "--module",
      file,
      "--junit",
      "echo.xml",
    );
    const xml = readFileSync(join(directory.path, "echo.xml"), "utf8");
    expect(xml).toContain('<testsuite name="glomers test" ');
    expect(xml.split("\n").find((line) => line.includes("<testcase "))).toMatch(end);
  },
);
