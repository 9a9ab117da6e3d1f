import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { launch } from "./launch.ts";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "glomers launch-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function writeScript(name: string, command: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${command}\n`, { mode: 0o755 });
}

async function readOutput(env: NodeJS.ProcessEnv): Promise<readonly string[]> {
  const lines: string[] = [];
  await launch({
    launcher: join(folder, "maelstrom"),
    argv: ["test", "two words"],
    directory: folder,
    env,
    outputFile: join(folder, "output.log"),
    line: (line) => lines.push(line),
    signal: new AbortController().signal,
    groups: { adopt: () => {}, terminate: () => {}, kill: async () => {} },
  });
  return lines;
}

it("starts the JVM with UTF-8 as its charset, and leaves the environment that nodes inherit", async () => {
  writeScript("maelstrom", 'exec java -jar maelstrom.jar "$@"');
  writeScript("java", 'printf "%s\\n" "$@" "$PATH" "$JAVA_TOOL_OPTIONS" "$LC_ALL"');
  expect(await readOutput({ PATH: folder, JAVA_TOOL_OPTIONS: "-Xmx1g", LC_ALL: "C" })).toEqual([
    "-Dfile.encoding=UTF-8",
    "-jar",
    "maelstrom.jar",
    "test",
    "two words",
    folder,
    "-Xmx1g",
    "C",
  ]);
});

it("shows a launcher no java if the PATH has none", async () => {
  writeScript("maelstrom", "command -v java || echo none");
  expect(await readOutput({ PATH: folder })).toEqual(["none"]);
});
