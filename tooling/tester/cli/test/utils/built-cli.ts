/** Runs the built CLI synchronously in a child process, with its own state folder and with the process run enabled. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { onTestFinished } from "vitest";
import { SHORT_RUN_FLAGS } from "./v8-flags.ts";

const BIN = join(import.meta.dirname, "../../dist/bin.js");

export type Files = Readonly<Record<string, string>>;

/** Returns a folder that lasts as long as the test. */
export function createFolder(files: Files = {}): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "glomers-user-")));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFiles(folder, files);
  return folder;
}

export function writeFiles(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
  }
}

/** @param line - the arguments, separated by spaces */
export function glomers(folder: string, line: string, variables: Readonly<Record<string, string>> = {}) {
  const env = {
    ...process.env,
    NO_COLOR: "1",
    GITHUB_ACTIONS: undefined,
    JENKINS_URL: undefined,
    XDG_STATE_HOME: join(folder, ".state"),
    // A user's pass includes the process run, which no load may fail.
    GLOMERS_TEST_FORBID_REAL_TIME: undefined,
    ...variables,
  };
  const options = { cwd: folder, env, encoding: "utf8", timeout: 2 * HANG_TIMEOUT_MS } as const;
  const args = [...SHORT_RUN_FLAGS, BIN, ...line.split(" ")];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { code: status, out: stdout, err: stderr };
}

export function createTemplate(options: string): string {
  const parent = createFolder();
  const { code, err } = glomers(parent, `new mine ${options}`);
  if (code !== 0) throw new Error(err);
  return join(parent, "mine");
}

export const ECHO = `import { createInterface } from "node:readline";
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = body.type === "init" ? { type: "init_ok" } : { type: "echo_ok", echo: body.echo };
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
});
`;

export const WRONG_ECHO = ECHO.replace("body.echo", '"wrong"');

/** The project whose digests are in the stored passes of `test/stored-data`. */
export const HASHED_PROJECT: Files = {
  "echo.mjs": ECHO,
  "other.mjs": WRONG_ECHO,
  "package.json": "{}",
  ".gitignore": "ignored.mjs",
  "ignored.mjs": "",
  "old/echo.mjs": WRONG_ECHO,
  "test/more.test.mjs": "",
  "vendor/library.mjs": "",
};
