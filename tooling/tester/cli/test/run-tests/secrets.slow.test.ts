/** The CLI replaces secrets as its process starts, so these tests run it in a child process. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { bin, createTestDirectory, environment, glomersInChild } from "../utils/glomers.ts";

const SECRET = "made-up-7f3a91 'x";
const TEST = "test -w unique-ids --module node.mjs --node-count 1 --time-limit 1 --seed 1".split(" ");

/** Its IDs collide only if it gets the whole token. */
const SERVER = `
export function server(node) {
  const generate = { type: "generate", replyType: "generate_ok", checkRequest: null, checkReply: null };
  let count = 0;
  node.on(generate, () => {
    const token = process.env.API_TOKEN;
    count += 1;
    return { id: token.length === ${SECRET.length} ? 0 : count };
  });
}`;

function createProject(): string {
  const { path } = createTestDirectory();
  writeFileSync(join(path, "node.mjs"), SERVER);
  return path;
}

function listLeakingFiles(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return listLeakingFiles(path);
    if (!entry.isFile()) return [];
    const content = path.endsWith(".gz") ? gunzipSync(readFileSync(path)) : readFileSync(path);
    return content.includes("7f3a91") ? [path] : [];
  });
}

function readAgain(folder: string): string {
  return JSON.parse(readFileSync(join(folder, "store/latest/run.json"), "utf8")).command;
}

test("a listing names the variable instead of showing its value", async () => {
  const folder = createProject();
  const { code, out } = await glomersInChild({ API_TOKEN: SECRET }, folder, ...TEST, "--junit", "r.xml");
  expect(code).toBe(exitCode.failed);
  expect(out).toContain('"$API_TOKEN"');
  expect(out).not.toContain("7f3a91");
  expect(listLeakingFiles(folder)).toEqual([]);
});

test.each([
  { origin: "an exported variable", env: { VAULT: SECRET }, name: "VAULT" },
  { origin: "the command line", env: {}, name: "API_TOKEN" },
])(
  "a value from $origin reaches the nodes through --env, and the run can be repeated",
  async ({ env, name }) => {
    const folder = createProject();
    const { code, out } = await glomersInChild(
      env,
      folder,
      ...TEST,
      "--env",
      `API_TOKEN=${SECRET}`,
      "--json",
    );
    expect(code).toBe(exitCode.failed);
    expect(out).not.toContain("7f3a91");

    const again = readAgain(folder);
    expect(again).toContain(`--env API_TOKEN="$${name}"`);
    const script = `"$0" "$1" ${again.slice(again.indexOf(" test "))} >/dev/null; echo $?`;
    const options = { cwd: folder, env: { ...environment, [name]: SECRET }, encoding: "utf8" } as const;
    expect(execFileSync("/bin/sh", ["-c", script, process.execPath, bin], options)).toBe(
      `${exitCode.failed}\n`,
    );

    const withoutVariable = await glomersInChild({}, folder, "shrink", "store/latest");
    expect(withoutVariable.code).toBe(exitCode.badArguments);
    expect(withoutVariable.err).toContain(name);
    const shrunk = await glomersInChild({ [name]: SECRET }, folder, "shrink", "store/latest");
    expect(shrunk.code).toBe(exitCode.failed);
    expect(shrunk.out).not.toContain("7f3a91");
    expect(listLeakingFiles(folder)).toEqual([]);
  },
);

test("results and remembered programs refer to the variable", async () => {
  const folder = createProject();
  const env = { VAULT: SECRET, XDG_STATE_HOME: join(folder, "state") };
  const flags = ["--module", "node.mjs", "--env", `API_TOKEN=${SECRET}`];
  const named = await glomersInChild(env, folder, "challenges", "2", "--virtual", ...flags);
  const remembered = await glomersInChild(env, folder, "challenges", "2", "--virtual");
  expect([named.code, remembered.code]).toEqual([exitCode.failed, exitCode.failed]);
  expect(remembered.out).toContain('API_TOKEN="$VAULT"');
  const unset = await glomersInChild({ ...env, VAULT: undefined }, folder, "challenges", "2", "--virtual");
  expect(unset.code).toBe(exitCode.badArguments);
  expect(named.out + remembered.out).not.toContain("7f3a91");
  expect(listLeakingFiles(folder)).toEqual([]);
});
