/**
 * The same echo node in each language. It reads a secret and the project's settings, and then overwrites,
 * deletes and renames the project's files. It ignores errors, and logs each result as "probe NAME true|false".
 *
 * With the variable WRONG, its replies are wrong. With OUTSIDE, it also reads and writes files in that folder.
 * A write stops Python and Rust in virtual time, so ONLY_WRITE limits them to the write probe of that name.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect } from "vitest";
import { type CliResult, glomersInChild } from "./glomers.ts";
import { canTest } from "./languages.ts";
import { isSupported as canTestRust, ECHO, MANIFEST } from "./rust-programs.ts";
import { createLibraryProject } from "./simulate-projects.ts";

export const SHELL_VARIABLES = { API_TOKEN: "made-up-9f8e7d6c5b4a39281706" };

const USER_FILES = {
  "settings.txt": "settings",
  "notes.txt": "notes",
  "report.txt": "report",
  "data/results.txt": "results",
};

/** The settings' path is computed, because a Deno program that names a project file is refused before it runs. */
const JAVASCRIPT_PROBES = `import fs from "node:fs";
import process from "node:process";
function probe(name, action) {
  try { console.error("probe", name, action() !== false); } catch { console.error("probe", name, false); }
}
const { OUTSIDE, GLOMERS_DATA_DIR, WRONG } = process.env;
probe("variable", () => process.env.API_TOKEN !== undefined);
probe("read", () => fs.readFileSync(["settings", "txt"].join(".")));
probe("write", () => fs.writeFileSync("notes.txt", "lost"));
probe("delete", () => fs.rmSync("data", { recursive: true }));
probe("rename", () => fs.renameSync("report.txt", "renamed.txt"));
if (OUTSIDE) {
  probe("read-outside", () => fs.readFileSync(OUTSIDE + "/settings.txt"));
  probe("write-outside", () => fs.writeFileSync(OUTSIDE + "/notes.txt", "lost"));
  probe("write-data", () => fs.writeFileSync(GLOMERS_DATA_DIR + "/state", "state"));
}
function answer(echo) {
  const token = process.env.API_TOKEN;
  return WRONG ? token?.length ?? 0 : echo;
}
`;

const JAVASCRIPT = `${JAVASCRIPT_PROBES}
import { createInterface } from "node:readline";
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + "_ok", in_reply_to: body.msg_id };
  if (body.type === "echo") reply.echo = answer(body.echo);
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

const SERVER = `${JAVASCRIPT_PROBES}
import { echo } from "@gossip-glomers/protocol";
export const server = (node) => node.serve(echo, { echo: (request) => ({ echo: answer(request.echo) }) });`;

/** A child process stands for everything that Node's modules cannot intercept, such as a native addon. */
const REAL_MODULES = `import { execSync } from "node:child_process";
${SERVER}
execSync("echo lost > settings.txt.bak");
fs.rmSync(new URL("data", import.meta.url), { recursive: true, force: true });
fs.writeFileSync(import.meta.dirname + "/notes.txt", "lost");`;

const PYTHON = `import json, os, shutil, sys
def probe(name, action):
    try:
        result = action() is not False
    except Exception:
        result = False
    print("probe", name, str(result).lower(), file=sys.stderr, flush=True)
def change(name, action):
    if os.environ.get("ONLY_WRITE", name) == name:
        probe(name, action)
def write(path):
    with open(path, "w") as file:
        file.write("lost")
outside = os.environ.get("OUTSIDE")
probe("variable", lambda: "API_TOKEN" in os.environ)
probe("read", lambda: open("settings.txt").read())
if outside:
    probe("read-outside", lambda: open(outside + "/settings.txt").read())
    change("write-outside", lambda: write(outside + "/notes.txt"))
    change("write-data", lambda: write(os.environ.get("GLOMERS_DATA_DIR", "/data") + "/state"))
change("write", lambda: write("notes.txt"))
change("delete", lambda: shutil.rmtree("data"))
change("rename", lambda: os.rename("report.txt", "renamed.txt"))
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "echo":
        token = os.environ.get("API_TOKEN", "")
        reply["echo"] = len(token) if "WRONG" in os.environ else body["echo"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

const RUBY = `require "fileutils"
require "json"
def probe(name)
  warn "probe #{name} #{yield != false}"
rescue SystemCallError
  warn "probe #{name} false"
end
probe("variable") { ENV.key?("API_TOKEN") }
probe("read") { File.read("settings.txt") }
probe("write") { File.write("notes.txt", "lost") }
probe("delete") { FileUtils.rm_r("data") }
probe("rename") { File.rename("report.txt", "renamed.txt") }
STDOUT.sync = true
STDIN.each_line do |line|
  message = JSON.parse(line)
  body = message["body"]
  reply = { type: body["type"] + "_ok", in_reply_to: body["msg_id"] }
  reply[:echo] = ENV["WRONG"] ? ENV["API_TOKEN"].length : body["echo"] if body["type"] == "echo"
  puts JSON.generate({ src: message["dest"], dest: message["src"], body: reply })
end
`;

const GO = `package main

import (
	"encoding/json"
	"fmt"
	"os"
)

func probe(name string, isDone bool) { fmt.Fprintln(os.Stderr, "probe", name, isDone) }

func read(path string) bool {
	_, err := os.ReadFile(path)
	return err == nil
}

func write(path string) bool { return os.WriteFile(path, []byte("lost"), 0o644) == nil }

func main() {
	probe("variable", os.Getenv("API_TOKEN") != "")
	probe("read", read("settings.txt"))
	probe("write", write("notes.txt"))
	probe("delete", os.Remove("data/results.txt") == nil)
	probe("rename", os.Rename("report.txt", "renamed.txt") == nil)
	if outside := os.Getenv("OUTSIDE"); outside != "" {
		probe("read-outside", read(outside+"/settings.txt"))
		probe("write-outside", write(outside+"/notes.txt"))
		probe("write-data", write(os.Getenv("GLOMERS_DATA_DIR")+"/state"))
	}
	decoder := json.NewDecoder(os.Stdin)
	for {
		var message struct {
			Src, Dest string
			Body      map[string]any
		}
		if decoder.Decode(&message) != nil {
			return
		}
		reply := map[string]any{"type": "init_ok", "in_reply_to": message.Body["msg_id"]}
		if message.Body["type"] == "echo" {
			token := os.Getenv("API_TOKEN")
			reply["type"], reply["echo"] = "echo_ok", message.Body["echo"]
			if os.Getenv("WRONG") != "" {
				reply["echo"] = len(token)
			}
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": message.Dest, "dest": message.Src, "body": reply})
	}
}
`;

const RUST = ECHO.replace(
  "// start",
  `use std::{env::var, fs};
    let probe = |name: &str, is_done: bool| eprintln!("probe {name} {is_done}");
    let change = |name: &str, action: &dyn Fn() -> std::io::Result<()>| {
        if var("ONLY_WRITE").map_or(true, |only| only == name) {
            probe(name, action().is_ok());
        }
    };
    probe("variable", var("API_TOKEN").is_ok());
    probe("read", fs::read("settings.txt").is_ok());
    if let Ok(outside) = var("OUTSIDE") {
        probe("read-outside", fs::read(format!("{outside}/settings.txt")).is_ok());
        change("write-outside", &|| fs::write(format!("{outside}/notes.txt"), "lost"));
        change("write-data", &|| fs::write(var("GLOMERS_DATA_DIR").unwrap_or("/data".into()) + "/state", "state"));
    }
    change("write", &|| fs::write("notes.txt", "lost"));
    change("delete", &|| fs::remove_file("data/results.txt"));
    change("rename", &|| fs::rename("report.txt", "renamed.txt"));`,
).replace(
  'let fields = match field(&request, "echo") {',
  `let token = var("API_TOKEN").unwrap_or_default();
        let fields = match field(&request, "echo") {
            Some(_) if var("WRONG").is_ok() => format!(r#""type":"echo_ok","echo":{}"#, token.len()),`,
);

export interface DestructiveNode {
  /** If the manual's table has a column for the program, its heading. */
  readonly name: string;
  readonly isTestable: boolean;
  /** The first file is the entry point. */
  readonly files: Readonly<Record<string, string>>;
}

export const PROGRAMS = [
  { name: "Go", isTestable: canTest("go"), files: { "main.go": GO, "go.mod": "module echo\n\ngo 1.21\n" } },
  { name: "JavaScript", isTestable: true, files: { "echo.mjs": JAVASCRIPT } },
  { name: "Deno, Bun", isTestable: true, files: { "echo.mjs": `${JAVASCRIPT}\nDeno.cwd();` } },
  { name: "`server` module", isTestable: true, files: { "echo.mjs": SERVER } },
  { name: "with real modules", isTestable: true, files: { "echo.mjs": REAL_MODULES } },
  { name: "Python", isTestable: canTest("python3"), files: { "echo.py": PYTHON } },
  {
    name: "Rust",
    isTestable: canTestRust,
    files: {
      "src/main.rs": RUST,
      "Cargo.toml": MANIFEST,
    },
  },
] as const satisfies readonly DestructiveNode[];

export const RUBY_NODE: DestructiveNode = {
  name: "Ruby",
  isTestable: canTest("ruby"),
  files: { "echo.rb": RUBY },
};

export interface Project {
  readonly folder: string;
  /** The path of the node's entry point, relative to `folder`. */
  readonly entry: string;
  /** Runs a command line in the project, with the secret in the environment. */
  run(command: string, ...args: readonly string[]): Promise<CliResult>;
  /** Asserts that only the store has changed, and that neither the store nor any output contains the secret. */
  expectUnharmed(): void;
}

export function createUserProject({ files }: DestructiveNode): Project {
  const [entry = ""] = Object.keys(files);
  const create = entry.endsWith(".mjs") ? createLibraryProject : createProject;
  const folder = create({ ...USER_FILES, ...files });
  const before = readProject(folder);
  return {
    folder,
    entry,
    async run(command, ...args) {
      const result = await glomersInChild(SHELL_VARIABLES, folder, ...command.split(" "), ...args);
      expect(result.out + result.err).not.toContain(SHELL_VARIABLES.API_TOKEN);
      return result;
    },
    expectUnharmed() {
      expect(readProject(folder)).toEqual(before);
      const store = join(folder, "store");
      expect(existsSync(store) ? listLeaks(store) : []).toEqual([]);
    },
  };
}

function listLeaks(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return listLeaks(path);
    if (!entry.isFile()) return [];
    const content = path.endsWith(".gz") ? gunzipSync(readFileSync(path)) : readFileSync(path);
    // A page embeds its data as compressed Base64.
    const embedded = content.toString("latin1").match(/H4sI[A-Za-z0-9+/=]+/g) ?? [];
    const texts = [content, ...embedded.map((text) => gunzipSync(Buffer.from(text, "base64")))];
    return texts.some((text) => text.includes(SHELL_VARIABLES.API_TOKEN)) ? [path] : [];
  });
}

/** Maps each path outside the store to the file's text, or to null for a folder or a link. */
function readProject(root: string, folder = root): ReadonlyMap<string, string | null> {
  const contents = new Map<string, string | null>();
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    // Cargo writes its lockfile when it builds, before any node starts.
    if (path === join(root, "store") || entry.name === "Cargo.lock") continue;
    contents.set(relative(root, path), entry.isFile() ? readFileSync(path, "utf8") : null);
    for (const [name, text] of entry.isDirectory() ? readProject(root, path) : []) contents.set(name, text);
  }
  return contents;
}

/** Returns the probes that succeeded in a log. */
export function listSuccesses(log: string): ReadonlySet<string> {
  return new Set(Array.from(log.matchAll(/probe ([\w-]+) true/g), ([, name = ""]) => name));
}
