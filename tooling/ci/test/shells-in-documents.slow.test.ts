/**
 * Pastes each page's commands into bash and into a default interactive zsh, the shell of macOS. Every program
 * only records its arguments, which must be the same in both. `commands-in-documents.slow.test.ts` runs the programs.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { documents } from "@gossip-glomers/site/documents";
import { afterAll, beforeEach, expect, test } from "vitest";
import { runProgram } from "./run-program.ts";
import { listShellBlocks } from "./samples.ts";

const PROGRAMS =
  `./glomers ./maelstrom bash cargo cat cd chmod cp cut find gh git glomers go grep gzip head jq mkdir node
  npm npx maelstrom mv my-node/node.py pnpm rm sed seq tail`.split(/\s+/);

/**
 * These files must exist, because the docs use them in redirections or globs, which the shell resolves
 * itself.
 */
const EXISTING_FILES = [
  "Counter/test.sh",
  "gossip/node.mjs",
  "gossip-glomers-protocol-0.tgz",
  "ids/src/main.rs",
  "PORCUPINE/test_data/kv/history",
  "my-raft/leader.ts",
  "packages/protocol/examples/raft/main.ts",
  "shell/node.mjs",
  "store/latest/wrong.jsonl",
];

const PRELUDE = [
  'record() { words=$(printf "[%s]" "$@"); printf "%s\\n" "$words" >> calls; }',
  ...PROGRAMS.map((name) => `function ${name} { record ${name} "$@"; }`),
  "PATH=/nowhere",
].join("\n");

const scratch = mkdtempSync(join(tmpdir(), "glomers-pasted-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
for (const file of EXISTING_FILES) {
  mkdirSync(dirname(join(scratch, file)), { recursive: true });
  writeFileSync(join(scratch, file), "");
}

const hasZsh = spawnSync("zsh", ["--version"]).status === 0;
beforeEach(({ skip }) => skip(!hasZsh && !process.env.REQUIRE_LANGUAGES, "zsh is not installed"));

interface Outcome {
  /** Sorted, because the programs of a pipe run concurrently. */
  readonly calls: readonly string[];
  readonly errors: readonly string[];
}

async function paste(shell: "bash" | "zsh", commands: string): Promise<Outcome> {
  writeFileSync(join(scratch, "calls"), "");
  const { output } = await runProgram(shell, shell === "zsh" ? ["-f", "-i"] : ["--norc"], {
    cwd: scratch,
    env: { PATH: process.env.PATH, HOME: scratch },
    input: `${PRELUDE}\n${commands}\n`,
  });
  const calls = readFileSync(join(scratch, "calls"), "utf8").split("\n");
  return { calls: calls.sort(), errors: output.match(/(?:bash|zsh): .*/g) ?? [] };
}

const pages = documents
  .map(({ path, text }) => ({ path, commands: listShellBlocks(text).join("\n") }))
  .filter(({ commands }) => commands !== "");

test.each(pages)("the commands in $path mean the same in bash and zsh", async ({ commands }) => {
  const inBash = await paste("bash", commands);
  expect(inBash.errors, "If a program was not found, add it to PROGRAMS").toEqual([]);
  expect(await paste("zsh", commands)).toEqual(inBash);
});

test.each([
  "npm start # a comment",
  "# a comment\nnpm start",
  'LOAD="-w kafka"\nglomers test $LOAD',
  "jq .tests[0]",
])("%j is found to differ", async (commands) => {
  expect(await paste("zsh", commands)).not.toEqual(await paste("bash", commands));
});
