/**
 * One project that combines the layouts in which nodes find their files, and the ways to start its nodes.
 *
 * Each node reads those files, and throws if one is missing. As a real process, it then clears `data` beside its
 * script and `state` in its working directory. It also creates a lock file that another run must not see.
 */
import { existsSync, readdirSync, readFileSync, symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { expect } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomersInChild, readStoredText, scriptOperations, WITH_PROCESS_RUN } from "./glomers.ts";
import { canTest } from "./languages.ts";

const PYTHON = `import json, os, shutil, sys, time
from pathlib import Path
from common import linked
here = Path(__file__).parent
for name in ["../config/" + os.environ["STAGE"] + ".json", ".env", ".git/HEAD"]:
    (here / name).read_text()
if os.environ["WORKS_IN_FOLDER"] == "true":
    import outside, hidden
is_process = time.gmtime()[:3] != (2031, 6, 26)
print("script", os.path.abspath(__file__), file=sys.stderr, flush=True)
for count, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "echo":
        reply["echo"] = body["echo"]
    if body["type"] == "generate":
        reply["id"] = [message["dest"], count]
    if body["type"] == "init" and is_process:
        for folder in [here / "data", "state"]:
            shutil.rmtree(folder, ignore_errors=True)
        (here / (message["dest"] + ".lock")).touch(exist_ok=False)
        (here / "../logs/node.log").write_text("started")
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

const RUBY = `require "fileutils"
require "json"
require_relative "common/linked"
["../config/#{ENV["STAGE"]}.json", ".env", ".git/HEAD"].each { |name| File.read(File.join(__dir__, name)) }
%w[outside hidden].each { |name| require name } if ENV["WORKS_IN_FOLDER"] == "true"
warn "script #{File.expand_path(__FILE__)}"
FileUtils.rm_rf([File.join(__dir__, "data"), "state"])
File.write(File.join(__dir__, "../logs/node.log"), "started")
STDOUT.sync = true
STDIN.each_line do |line|
  message = JSON.parse(line)
  body = message["body"]
  reply = { type: body["type"] + "_ok", in_reply_to: body["msg_id"], echo: body["echo"] }.compact
  puts JSON.generate({ src: message["dest"], dest: message["src"], body: reply })
end
`;

const JAVASCRIPT = `import fs from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";
import "./common/linked.mjs";
import "../lib/outside.mjs";
import "installed";
const here = import.meta.dirname + "/";
for (const name of ["../config/" + process.env.STAGE + ".json", ".env", ".git/HEAD"]) fs.readFileSync(here + name);
if (process.env.WORKS_IN_FOLDER === "true") fs.readFileSync(".deps/hidden.py");
console.error("script", import.meta.filename);
for (const folder of [here + "data", "state"]) fs.rmSync(folder, { recursive: true, force: true });
fs.writeFileSync(here + "../logs/node.log", "started");
let count = 0;
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "init") fs.writeFileSync(here + dest + ".lock", "", { flag: "wx" });
  const id = body.type === "generate" ? [dest, count++] : undefined;
  const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo, id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
`;

/** In virtual time, Go has an empty disk. So its process run needs no copy. */
const GO = `package main

import (
	"encoding/json"
	"os"
)

func main() {
	os.RemoveAll("state")
	decoder := json.NewDecoder(os.Stdin)
	for {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		if decoder.Decode(&request) != nil {
			return
		}
		reply := map[string]any{"type": request.Body["type"].(string) + "_ok", "in_reply_to": request.Body["msg_id"]}
		if echo, isEcho := request.Body["echo"]; isEcho {
			reply["echo"] = echo
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": reply})
	}
}
`;

const SOURCES = { "node.py": PYTHON, "node.rb": RUBY, "node.mjs": JAVASCRIPT, "main.go": GO };

const PROJECT = {
  "config/dev.json": "{}",
  "logs/old.log": "",
  "lib/outside.py": "",
  "lib/outside.rb": "",
  "lib/outside.mjs": "",
  "mine/.env": "",
  "mine/.git/HEAD": "",
  "mine/.gitignore": "data\nstate\n",
  "mine/.deps/hidden.py": "",
  "mine/.deps/hidden.rb": "",
  "mine/libs/maelstrom/linked.py": "",
  "mine/libs/maelstrom/linked.rb": "",
  "mine/libs/maelstrom/linked.mjs": "",
  "mine/node_modules/installed/package.json": { name: "installed", main: "index.js" },
  "mine/node_modules/installed/index.js": "",
  "mine/package.json": { scripts: { start: "node node.mjs" } },
  "mine/start.sh": "#!/bin/sh\nexec node node.mjs\n",
  "mine/data/keep": "",
  "mine/state/keep": "",
};

export interface Start {
  readonly tier: "slow" | "real" | "nightly";
  readonly file: keyof typeof SOURCES;
  /** The program that must be installed, other than Node. */
  readonly needs?: Parameters<typeof canTest>[0];
  /** Makes the file executable. */
  readonly shebang?: string;
  /** `~` stands for the user's folder. */
  readonly bin?: string;
  /** The arguments of `challenges`. Without them, the node runs in `test`. */
  readonly challenges?: string;
  /** The working directory. The script runs from a copy unless this is "in place". */
  readonly works: "in a copy" | "in an empty folder" | "in place";
}

const python = { file: "node.py", needs: "python3" } as const;
const ruby = { file: "node.rb", needs: "ruby" } as const;
const node = { file: "node.mjs" } as const;

const STARTS: readonly Start[] = [
  { tier: "slow", ...python, challenges: "1 --module node.py", works: "in a copy" },
  { tier: "real", ...python, bin: "python3 -u node.py", works: "in a copy" },
  { tier: "real", ...node, shebang: "node", bin: "./node.mjs", works: "in an empty folder" },
  { tier: "real", ...node, bin: "sh start.sh", works: "in place" },
  { tier: "nightly", ...python, works: "in a copy" },
  { tier: "nightly", ...python, shebang: "python3", works: "in an empty folder" },
  { tier: "nightly", ...python, shebang: "python3", bin: "./node.py -v", works: "in a copy" },
  { tier: "nightly", ...python, bin: "python3 -m node", works: "in a copy" },
  { tier: "nightly", ...python, bin: "python3 ~/node.py", works: "in a copy" },
  { tier: "nightly", ...python, bin: "env python3 node.py", works: "in place" },
  {
    tier: "nightly",
    ...python,
    shebang: "python3",
    challenges: "1 --module node.py",
    works: "in an empty folder",
  },
  { tier: "nightly", ...python, challenges: "1 2 --jobs 2 --module node.py", works: "in a copy" },
  { tier: "nightly", ...ruby, works: "in a copy" },
  { tier: "nightly", ...ruby, bin: "ruby -w node.rb", works: "in a copy" },
  { tier: "nightly", ...ruby, shebang: "ruby", bin: "./node.rb", works: "in an empty folder" },
  { tier: "nightly", ...node, bin: "node --enable-source-maps node.mjs", works: "in a copy" },
  { tier: "nightly", ...node, bin: "npm start --silent", works: "in place" },
  { tier: "nightly", ...node, bin: "node node.mjs", challenges: "1 2 --jobs 2", works: "in a copy" },
  { tier: "nightly", ...node, needs: "bun", bin: "bun node.mjs", works: "in a copy" },
  { tier: "nightly", ...node, needs: "deno", bin: "deno run -A node.mjs", works: "in a copy" },
  {
    tier: "nightly",
    file: "main.go",
    needs: "go",
    challenges: "1 --module main.go",
    works: "in an empty folder",
  },
];

/** Returns the rows of a tier whose language is installed, each with a title. */
export function listStarts(tier: Start["tier"]): [string, Start][] {
  const starts = STARTS.filter((start) => start.tier === tier && (!start.needs || canTest(start.needs)));
  return starts.map((start) => [describeStart(start), start]);
}

function describeStart({ file, shebang, bin, challenges, works }: Start): string {
  const command = challenges === undefined ? "test" : `challenges ${challenges}`;
  return `${command} runs ${bin ?? file}${shebang === undefined ? "" : " with a shebang"} ${works}`;
}

/** Expects the node to find its files and pass, and to change the user's folder only if it runs in place. */
export async function expectConfinement({ file, shebang, bin, challenges, works }: Start): Promise<void> {
  const source = shebang === undefined ? SOURCES[file] : `#!/usr/bin/env ${shebang}\n${SOURCES[file]}`;
  const parent = createProject({ ...PROJECT, [`mine/${file}`]: source });
  const folder = join(parent, "mine");
  symlinkSync("libs/maelstrom", join(folder, "common"));
  const temporary = createProject({});
  const variables = {
    ...WITH_PROCESS_RUN,
    TMPDIR: temporary,
    STAGE: "dev",
    PYTHONPATH: "../lib:.deps",
    RUBYLIB: "../lib:.deps",
    WORKS_IN_FOLDER: String(works !== "in an empty folder"),
  };
  const args =
    challenges === undefined
      ? ["test", "-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hello"')]
      : ["challenges", ...challenges.split(" ")];
  if (bin !== undefined) args.push("--bin", bin.replace("~", folder));

  const { code, out, err } = await glomersInChild(variables, folder, ...args, "--seed", "1");
  expect(code, out + err).toBe(exitCode.valid);
  expect(out).not.toContain("a run as a process");
  for (const name of ["data/keep", "state/keep"]) {
    expect(existsSync(join(folder, name)), name).toBe(works !== "in place");
  }
  expect(existsSync(join(parent, "config/dev.json"))).toBe(true);
  expect(readdirSync(temporary).filter((name) => name.startsWith("glomers-run-"))).toEqual([]);
  // Everything outside the current folder is real. This file also proves that a process ran.
  if (file !== "main.go") expect(readFileSync(join(parent, "logs/node.log"), "utf8")).toBe("started");
  if (challenges !== undefined) return;
  const log = readStoredText(join(folder, "store/latest/node-logs/n0.log"));
  expect(log).toContain(`script ${join(folder, file)}\n`);
}

/** Adds a file that is too large for the copy, and returns the folder. */
export function addVideo(folder: string): string {
  writeFiles(folder, { "video.mp4": "" });
  truncateSync(join(folder, "video.mp4"), 2 ** 30);
  return folder;
}

/** Counts the notes that name the file of `addVideo`. */
export function countNotes(stderr: string): number {
  return stderr.match(/^note: .*"video.mp4"/gm)?.length ?? 0;
}
