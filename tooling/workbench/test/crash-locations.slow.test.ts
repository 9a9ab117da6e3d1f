/**
 * Real runtimes crash inside a library or a template's helper, and the report must name the line that called it.
 * That line of each program ends in the comment HERE.
 */
import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { GO_BUILD_TIMEOUT_MS } from "@gossip-glomers/config/go";
import { describe, it } from "vitest";
import { environment, glomers, glomersInChild, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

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
}

const PROTOCOL = import.meta.resolve("@gossip-glomers/protocol");

const GO_FILES = {
  "main.go": `package main
import ("strings"; maelstrom "github.com/jepsen-io/maelstrom/demo/go")
func main() {
	n := maelstrom.NewNode()
	n.Handle("echo", func(msg maelstrom.Message) error {
		return n.Reply(msg, strings.Repeat("a", -1)) // HERE
	})
	n.Run()
}`,
};

const JAVASCRIPT_FILES = {
  "node.mjs": `#!/usr/bin/env node
import { send, serve } from "./maelstrom.mjs";
serve({
  echo: () => send("n0", { id: 1n }), // HERE
});`,
};

const RUST_BUILD =
  "cargo build --release --quiet --offline --target-dir target --config profile.release.debug=1";

const CRASHES: Readonly<Record<string, Crash>> = {
  "Go, in the standard library": {
    needs: "go",
    template: "go",
    files: GO_FILES,
    build: "go build -o node .",
    subject: ["--bin", "node"],
    message: "negative Repeat count",
  },
  "JavaScript, in the template's helper": {
    template: "js",
    files: JAVASCRIPT_FILES,
    subject: ["--bin", "node.mjs"],
    message: "serialize a BigInt",
  },
  "JavaScript in virtual time, in the template's helper": {
    template: "js",
    files: JAVASCRIPT_FILES,
    subject: ["--module", "node.mjs"],
    message: "serialize a BigInt",
  },
  "TypeScript in virtual time, in a package, before init": {
    files: {
      "bin.ts": `import { check } from "library";
const id: number = 0;
check(id); // HERE
process.stdin.resume();`,
      "node_modules/library/index.js": 'exports.check = () => { throw new Error("the id is unknown"); };',
    },
    subject: ["--module", "bin.ts"],
    message: "the id is unknown",
  },
  "a module, in our library, before init": {
    files: {
      "server.ts": `export function server(node: { id: string }): void {
  console.error(node.id); // HERE
}`,
    },
    subject: ["--module", "server.ts"],
    message: "id, nodeIds and peers are unknown before init",
  },
  "a module, in a handler whose exception our library catches": {
    files: {
      "server.mjs": `import { echo } from "${PROTOCOL}";
export function server(node) {
  node.serve(echo, {
    echo: () => ({ echo: new Array(-1) }), // HERE
  });
}`,
    },
    subject: ["--module", "server.mjs"],
    message: "Invalid array length",
  },
  "Python, in the standard library below the template's helper": {
    needs: "python3",
    template: "python",
    files: {
      "node.py": `#!/usr/bin/env python3
from maelstrom import send, serve
def handle(body, src):
    send("n0", {"seen": {1}})  # HERE
serve(handle)`,
    },
    subject: ["--bin", "node.py"],
    message: "set is not JSON serializable",
  },
  "Ruby, in the standard library below the template's helper": {
    needs: "ruby",
    template: "ruby",
    files: {
      "node.rb": `#!/usr/bin/env ruby
require_relative "maelstrom"
serve do |body|
  send_message("n0", { mean: 0.0 / 0 }) # HERE
end`,
    },
    subject: ["--bin", "node.rb"],
    message: "NaN not allowed in JSON",
  },
  // The template's own helper needs serde_json, which may not be there offline.
  "Rust, in the standard library below a helper like the template's": {
    needs: "cargo",
    files: {
      "src/main.rs": `fn main() {
    let left = node::subtract(std::env::args().count() as u64); // HERE
    println!("{left:?}");
}`,
      "src/lib.rs": `use std::time::Duration;
pub fn subtract(seconds: u64) -> Duration { Duration::ZERO - Duration::from_secs(seconds) }`,
      "Cargo.toml": '[package]\nname = "node"\nversion = "0.1.0"\nedition = "2021"\n',
    },
    build: RUST_BUILD,
    subject: ["--bin", "target/release/node"],
    message: "overflow when subtracting durations",
  },
  "Java, in the standard library, in a package of a Maven module": {
    needs: "javac",
    files: {
      "echo/src/main/java/com/me/Node.java": `package com.me;
public class Node {
  public static void main(String[] args) {
    new java.util.ArrayList<String>().get(1); // HERE
  }
}`,
    },
    build: "javac -d echo/target echo/src/main/java/com/me/Node.java",
    subject: ["--bin", "java -cp echo/target com.me.Node"],
    message: "Index 1 out of bounds",
  },
};

describe.concurrent.each(Object.entries(CRASHES))("%s", (_, crash) => {
  it.skipIf(!isInstalled(crash.needs))(
    "names the author's line and keeps the message, in the terminal and in --json",
    async ({ expect }) => {
      const folder = await createProject(crash);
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

      // A client waits five seconds for a node that has crashed, so the two runs overlap.
      const [{ out, err }, json] = await Promise.all([
        glomersInChild({}, folder, ...args),
        glomersInChild({}, folder, ...args, "--json", "--store", "other"),
      ]);
      const screen = `${out} ${err}`.replace(/\s+/g, " ");
      expect(/own code is (\S+)\./.exec(screen)?.[1]?.split("/").at(-1)).toBe(`${basename(file)}:${line}`);
      expect(screen).toContain(crash.message);

      const [finding] = JSON.parse(json.out).tests[0].findings;
      expect(finding).toMatchObject({ file, line });
      expect(`${finding.headline} ${finding.cause}`).toContain(crash.message);
    },
    GO_BUILD_TIMEOUT_MS,
  );
});

function isInstalled(command: string | undefined): boolean {
  if (command === undefined) return true;
  const isFound = spawnSync(command, ["--version"]).error === undefined;
  if (!isFound) process.emitWarning(`There is no ${command} on the PATH, so its crash is not tested.`);
  return isFound;
}

async function createProject({ template, files, build }: Crash): Promise<string> {
  const { path } = createDirectory();
  const folder = join(path, "node");
  if (template !== undefined) await glomers(path, "new", "node", "--lang", template, "-w", "echo");
  for (const [name, source] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), source, { mode: 0o755 });
  }
  if (build !== undefined) await promisify(execFile)("sh", ["-c", build], { cwd: folder, env: environment });
  return folder;
}
