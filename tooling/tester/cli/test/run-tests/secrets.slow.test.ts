/** The CLI replaces secrets as its process starts, so these tests run it in a child process. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { bin, createTestDirectory, environment, glomersInChild } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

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

/** Sends the same ID each time, which shows the lengths of a key from a file and of its first flag's value. */
const FILE_READING_SERVER = `
import { readFileSync } from "node:fs";
export const options = { "api-key": { type: "string" }, token: { type: "string" } };
export const createServer = (values) => (node) => {
  const generate = { type: "generate", replyType: "generate_ok", checkRequest: null, checkReply: null };
  node.on(generate, () => {
    const key = readFileSync("keys.txt", "utf8");
    const id = "id-of-length-" + key.length + "-" + values.token.length;
    return { id };
  });
};`;

/** Loads `.env` as python-dotenv does, and changes the case of each echo. */
const PYTHON_NODE = `
import json, os, sys
for entry in open(".env"):
    name, value = entry.strip().split("=", 1)
    os.environ.setdefault(name, value)

def handle(body):
    token = os.environ["API_TOKEN"]
    if body["type"] == "init":
        return {"type": "init_ok"}
    return {"type": "echo_ok", "echo": body["echo"].lower()}

for line in sys.stdin:
    m = json.loads(line)
    reply = {**handle(m["body"]), "in_reply_to": m["body"]["msg_id"]}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
`.trimStart();

function createProject(): string {
  const { path } = createTestDirectory();
  writeFileSync(join(path, "node.mjs"), SERVER);
  return path;
}

function createPythonProject(): string {
  const { path } = createTestDirectory();
  writeFileSync(join(path, "node.py"), PYTHON_NODE);
  writeFileSync(join(path, ".env"), "API_TOKEN=made-up-7f3a91\n");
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

test("a report hides a key from any file, and a flag's credential, but shows an ID that was sent", async () => {
  const folder = createProject();
  writeFileSync(join(folder, "node.mjs"), FILE_READING_SERVER);
  writeFileSync(join(folder, "keys.txt"), "made-up-key-7f3a91");
  const entry = { module: "node.mjs", args: ["--api-key", "pass-7f3a91"] };
  writeFileSync(join(folder, "glomers.json"), JSON.stringify({ parts: { 2: entry } }));
  const test = TEST.filter((word) => word !== "--module" && word !== "node.mjs");
  const { code, out } = await glomersInChild({}, folder, ...test, "--", "--token=flag-7f3a91");
  expect(code).toBe(exitCode.failed);
  expect(out).not.toContain("7f3a91");
  const listing = readFileSync(join(folder, "store/latest/code.json"), "utf8");
  expect(listing).toContain("<hidden>");
  expect(listing).toContain("id-of-length-18-11");
  expect(listLeakingFiles(join(folder, "store"))).toEqual([]);
});

test.each([
  { origin: "the command line", env: {}, name: "API_TOKEN" },
  ...includeIfNightly({ origin: "an exported variable", env: { VAULT_TOKEN: SECRET }, name: "VAULT_TOKEN" }),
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
    expect(again).toContain(`--env API_TOKEN="\${${name}?}"`);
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

test.runIf(canTest("python3"))("neither a value from .env nor a typed credential is stored", async () => {
  const folder = createPythonProject();
  const typed = ["DB_PASS=pass-7f3a91", "STRIPE_KEY=key-7f3a91", "DATABASE_URL=postgres://u:7f3a91@db/x"];
  const flags = ["--module", "node.py", "--seed", "1", ...typed.flatMap((variable) => ["--env", variable])];
  const env = { XDG_STATE_HOME: join(folder, "state") };
  const { code, out } = await glomersInChild(env, folder, "challenges", "1", ...flags);
  expect(code).toBe(exitCode.failed);
  expect(out).not.toContain("7f3a91");
  expect(readFileSync(join(folder, "store/latest/code.json"), "utf8")).toContain("$API_TOKEN");
  expect(listLeakingFiles(folder)).toEqual([join(folder, ".env")]);
});

test.runIf(canTest("python3"))(
  "a typed argument does not become a variable with the same value",
  { tags: "nightly" },
  async () => {
    const folder = createPythonProject();
    const env = { NODE_ENV: "production", XDG_STATE_HOME: join(folder, "state") };
    const course = ["challenges", "1", "--virtual", "--seed", "1"];
    await glomersInChild(env, folder, ...course, "--module", "node.py", "--", "--profile", "production");
    await glomersInChild({ ...env, NODE_ENV: undefined }, folder, ...course, "--save");
    expect(readFileSync(join(folder, "glomers.json"), "utf8")).toContain('["--profile", "production"]');
    expect(readAgain(folder)).toContain("-- --profile production");
  },
);

test("--save hides a long exported value and a typed password, and lists the variables to export", async () => {
  const folder = createProject();
  const flags = ["--module", "node.mjs", "--env", `STRIPE=${SECRET}`, "--", "redis://u:7f3a91@db/x"];
  const { out } = await glomersInChild({ STRIPE_SK: SECRET }, folder, "challenges", "2", "--save", ...flags);
  expect(out).toMatch(/export.*PASSWORD_FOR_U_AT_DB STRIPE_SK/);
  expect(listLeakingFiles(folder)).toEqual([]);
});

test("results and remembered programs refer to the variable", async () => {
  const folder = createProject();
  const env = { VAULT_TOKEN: SECRET, XDG_STATE_HOME: join(folder, "state") };
  const flags = ["--module", "node.mjs", "--env", `API_TOKEN=${SECRET}`];
  const named = await glomersInChild(env, folder, "challenges", "2", "--virtual", ...flags);
  const remembered = await glomersInChild(env, folder, "challenges", "2", "--virtual");
  expect([named.code, remembered.code]).toEqual([exitCode.failed, exitCode.failed]);
  expect(remembered.out).toContain(`API_TOKEN="\${VAULT_TOKEN?}"`);
  const unset = await glomersInChild(
    { ...env, VAULT_TOKEN: undefined },
    folder,
    "challenges",
    "2",
    "--virtual",
  );
  expect(unset.code).toBe(exitCode.badArguments);
  expect(named.out + remembered.out).not.toContain("7f3a91");
  expect(listLeakingFiles(folder)).toEqual([]);
});
