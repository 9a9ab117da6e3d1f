/**
 * A program crashes inside a library or a template's helper, and the report must name the line that called it.
 * That line of each program ends in the comment HERE.
 */

import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { phrase } from "@gossip-glomers/diagnostics";
import { GO_BUILD_TIMEOUT_MS } from "@gossip-glomers/go/testing/go";
import { describe, it } from "vitest";
import { environment, glomers, glomersInChild, useTempDirectories } from "./glomers.ts";
import { ANY_WORD, expectShown, readFindings, toPattern } from "./wording.ts";

interface Crash {
  /** The command that the case needs, if Node does not suffice. */
  readonly needs?: string;
  /** The template whose helper the program uses. */
  readonly template?: string;
  /** The first is the one with the mistake. */
  readonly files: Readonly<Record<string, string>>;
  readonly build?: string;
  readonly subject: readonly string[];
  readonly message: string;
  /** Whether the node survives the error. If so, the headline names the error's line. */
  readonly keepsRunning?: boolean;
}

export const JAVASCRIPT_FILES = {
  "node.mjs": `#!/usr/bin/env node
import { send, serve } from "./maelstrom.mjs";
serve({
  echo: () => send("n0", { id: 1n }), // HERE
});`,
};

export function testCrashes(crashes: Readonly<Record<string, Crash>>): void {
  const createDirectory = useTempDirectories();

  describe.concurrent.each(Object.entries(crashes))("%s", (_, crash) => {
    it.skipIf(!isInstalled(crash.needs))(
      "names the user's line and keeps the message, in the terminal and in --json",
      async ({ expect }) => {
        const folder = await buildCrashingNode(createDirectory().path, crash);
        const [file = "", source = ""] = Object.entries(crash.files)[0] ?? [];
        const line = source.split("\n").findIndex((text) => text.endsWith("HERE")) + 1;
        const args = [
          "test",
          "-w",
          "echo",
          "--node-count",
          "1",
          "--time-limit",
          "1",
          "--seed",
          "1",
          ...crash.subject,
        ];

        // Start both runs at once, because in real time a client waits five seconds for a crashed node.
        const isVirtual = crash.subject.includes("--module");
        const run = isVirtual ? glomers : glomersInChild.bind(null, {});
        const [{ out, err }, json] = await Promise.all([
          run(folder, ...args),
          run(folder, ...args, "--json", "--store", "other"),
        ]);
        const screen = `${out} ${err}`.replace(/\s+/g, " ");
        const place = { node: "n0", file: ANY_WORD + basename(file), line };
        if (crash.keepsRunning)
          expectShown(out, await readFindings(folder), "error-uncaught", { frame: { file, line } });
        else expect(screen).toMatch(toPattern(phrase("raised-at", place)));
        expect(screen).toContain(crash.message);

        const [finding] = JSON.parse(json.out).tests[0].findings;
        expect(finding).toMatchObject({ file, line });
        expect(`${finding.headline} ${finding.cause}`).toContain(crash.message);
      },
      GO_BUILD_TIMEOUT_MS,
    );
  });
}

function isInstalled(command: string | undefined): boolean {
  if (command === undefined) return true;
  const isFound = spawnSync(command, ["--version"]).error === undefined;
  if (!isFound) process.emitWarning(`There is no ${command} on the PATH, so its crash is not tested.`);
  return isFound;
}

async function buildCrashingNode(path: string, { template, files, build }: Crash): Promise<string> {
  const folder = join(path, "node");
  if (template !== undefined) await glomers(path, "new", "node", "--lang", template, "-w", "echo");
  for (const [name, source] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), source, { mode: 0o755 });
  }
  if (build !== undefined) await promisify(execFile)("sh", ["-c", build], { cwd: folder, env: environment });
  return folder;
}
