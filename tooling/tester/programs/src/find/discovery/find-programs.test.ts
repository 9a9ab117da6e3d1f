import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { findPrograms } from "./find-programs.ts";

function findNodes(files: Files) {
  const { candidates } = findPrograms(createProject(files));
  return candidates
    .filter(({ isNode }) => isNode)
    .map(({ launch: { start, build } }) => ({
      file: start.file,
      build: build?.words.join(" "),
      folder: build?.folder,
    }));
}

const listNames = (files: Files): readonly string[] => findNodes(files).map(({ file }) => file);

const GO_NODE = 'package main\nimport maelstrom "github.com/jepsen-io/maelstrom/demo/go"\nfunc main() {}\n';
const REPLIES = 'reply("init_ok")\n';

describe("Go", () => {
  it("has a program for each main package outside of vendor", () => {
    const files = { "cmd/a/main.go": GO_NODE, "b/b.go": GO_NODE, "vendor/c/main.go": GO_NODE };
    expect(listNames(files)).toEqual(["b", "cmd/a"]);
  });

  it("has a program for each file, if one folder has several main functions", () => {
    expect(listNames({ "a.go": GO_NODE, "b.go": GO_NODE, "c_test.go": GO_NODE })).toEqual(["a.go", "b.go"]);
  });

  it("takes the folder's own main.go for the program even if it does not compile", () => {
    const { candidates } = findPrograms(createProject({ "main.go": "package main\nfunc mian() {" }));
    expect(candidates).toMatchObject([{ launch: { start: { file: "." } } }]);
  });

  it("takes a package for a node if a library that it imports speaks the protocol", () => {
    const files = {
      "internal/wire/wire.go": `package wire\n${REPLIES}`,
      "cmd/a/main.go": 'package main\nimport "example/internal/wire"\nfunc main() {}',
      "cmd/plot/main.go": "package main\nfunc main() {}",
    };
    expect(listNames(files)).toEqual(["cmd/a"]);
  });
});

describe("Cargo", () => {
  it("has the package's binary, those in src/bin, and those that the manifest declares", () => {
    const files = {
      "Cargo.toml":
        '[lib]\nname = "library"\n[package]\nname = "own"\n[[bin]]\nname = "renamed"\npath = "src/bin/b.rs"',
      "src/main.rs": REPLIES,
      "src/bin/a/main.rs": "",
      "src/bin/a/store.rs": "",
      "src/bin/b.rs": "",
    };
    expect(listNames(files).toSorted()).toEqual(
      ["a", "own", "renamed"].map((name) => `target/release/${name}`),
    );
  });

  it("builds a member of a workspace into the workspace's target", () => {
    const files = {
      "rust/Cargo.toml": '[workspace]\nmembers = ["a"]',
      "rust/a/Cargo.toml": '[package]\nname = "first"',
      "rust/a/src/main.rs": REPLIES,
    };
    expect(findNodes(files)).toEqual([
      {
        file: "rust/target/release/first",
        build: "cargo build --release --config profile.release.package.first.debug=1 --bin=first",
        folder: "rust/a",
      },
    ]);
  });

  it("reuses the debug build of a user who has no other", () => {
    const files = { "Cargo.toml": 'package = { name = "a" }', "src/main.rs": REPLIES, "target/debug/a": "" };
    expect(findNodes(files)).toMatchObject([{ file: "target/debug/a", build: "cargo build --bin=a" }]);
  });
});

describe("Java", () => {
  const main = `package a.b;\nclass Node { public static void main(String[] args) { ${REPLIES} } }`;

  it("runs a Maven project with its dependencies", () => {
    const [node] = findNodes({ "pom.xml": "", "src/main/java/a/b/Node.java": main });
    expect(node).toMatchObject({
      file: 'java -cp "target/classes:target/dependency/*" a.b.Node',
      build: expect.stringMatching(/^mvn /),
    });
  });

  it("prefers Maven's wrapper", () => {
    const [node] = findNodes({ "pom.xml": "", mvnw: "#!/bin/sh", "src/main/java/a/b/Node.java": main });
    expect(node?.build).toMatch(/^\.\/mvnw /);
  });

  it.each([
    [
      "application { mainClass = 'a.b.Node'; applicationName = 'x' }",
      "installDist",
      "app/build/install/x/lib/*",
    ],
    ["plugins { id 'java' }", "jar", "app/build/libs/*"],
    ["application { mainClass = 'a.b.Node' }", "installDist", "app/build/install/app/lib/*"],
  ])("builds a Gradle project that has %s with the task %s", (script, task, classPath) => {
    const files = {
      gradlew: "#!/bin/sh",
      "settings.gradle": "",
      "app/build.gradle": script,
      "app/src/main/java/a/b/Node.java": main,
    };
    expect(findNodes(files)).toMatchObject([
      { file: `java -cp "${classPath}" a.b.Node`, build: `./gradlew -q ${task}` },
    ]);
  });

  it("compiles other sources from the root of their packages", () => {
    expect(findNodes({ "src/a/b/Node.java": main })).toMatchObject([
      {
        file: "java -cp build/classes/src a.b.Node",
        build: "javac -d build/classes/src -sourcepath src -cp build/classes/src src/a/b/Node.java",
      },
    ]);
  });
});

describe("a script", () => {
  it.each<[language: string, files: Files, program: string]>([
    ["JavaScript", { "node.mjs": REPLIES, "a.mjs": 'import { serve } from "./node.mjs";' }, "a.mjs"],
    [
      "TypeScript",
      { "lib/index.ts": REPLIES, "nodes/a.ts": "import {\n  serve,\n} from '../lib'" },
      "nodes/a.ts",
    ],
    ["Python", { "lib/node.py": REPLIES, "a.py": "from lib import node as n" }, "python3 a.py"],
    ["a Python package", { "p/node.py": REPLIES, "p/a.py": "from .node import Node" }, "python3 -m p.a"],
    ["Ruby", { "node.rb": REPLIES, "a.rb": "#!/usr/bin/ruby\nrequire_relative 'node'" }, "a.rb"],
  ])("in %s is the program, and the library that it imports is not", (_, files, program) => {
    expect(listNames(files)).toEqual([program]);
  });

  it.each<[runtime: string, files: Files, command: string]>([
    [
      "a virtual environment",
      { "a/b.py": REPLIES, ".venv/bin/python": "#!/bin/sh" },
      ".venv/bin/python a/b.py",
    ],
    ["Deno, by its configuration", { "a.ts": REPLIES, "deno.json": "{}" }, "deno run -A a.ts"],
    ["Deno, by its API", { "a.ts": `${REPLIES}Deno.stdin.readable` }, "deno run -A a.ts"],
    ["Bun", { "a.ts": REPLIES, "package.json": '{ "packageManager": "bun@1.3.0" }' }, "bun a.ts"],
  ])("starts with %s, if the project uses that", (_, files, command) => {
    expect(listNames(files)).toEqual([command]);
  });

  it("is not made a library by an import of a type, and a file of declarations is no program", () => {
    const files = {
      "index.ts": `import { answer } from "./handlers.ts";\nexport interface State {}\nfor (;;) answer();`,
      "handlers.ts": `import { State } from "./index.ts";\nexport function answer() { ${REPLIES} }`,
      "messages.ts": 'export const REPLIES = ["init_ok"];',
    };
    expect(listNames(files)).toEqual(["index.ts"]);
  });

  it.each([
    'import { z } from "some-schemas";\nexport const Reply = z.literal("init_ok");',
    'export const TYPES = ["init_ok"];\nexport type Reply =\n  (typeof TYPES)[number];',
  ])("is not rivalled by the file from which it imports types: %j", (types) => {
    const files = { "a.ts": `import type { Reply } from "./types";\n${REPLIES}`, "types.ts": types };
    expect(listNames(files)).toEqual(["a.ts"]);
  });

  it("is not made a library by an import in a comment", () => {
    expect(listNames({ "a.mjs": REPLIES, "b.mjs": '// import "./a.mjs";' })).toEqual(["a.mjs"]);
  });

  it("stays a program if only its test imports it, or if it has a main guard", () => {
    expect(listNames({ "a.mjs": REPLIES, "a.test.mjs": 'import "./a.mjs";' })).toEqual(["a.mjs"]);
    const guarded = { "node.py": `${REPLIES}if __name__ == "__main__": run()`, "bench.py": "import node" };
    expect(listNames(guarded)).toContain("python3 node.py");
  });

  it("stays a program if others import only its types, but a file of types alone is none", () => {
    const files = {
      "types.ts": 'export type Reply = "init_ok";',
      "txn.ts": 'import "./types";\nimport "./graph";\nexport type Key = number;\nnode.run();',
      "graph.ts": 'import { Key } from "./txn";\nexport class Graph {}',
    };
    expect(listNames(files)).toEqual(["txn.ts"]);
  });

  it.each(["runNode(server, {})", "runServer(server)"])(
    "that calls %s is the same program as its server",
    (call) => {
      const files = {
        "server.ts": 'import { echo } from "@gossip-glomers/protocol";\nexport function server(node) {}',
        "bin.ts": [
          'import { runNode, runServer } from "@gossip-glomers/protocol/stdio";',
          'import { server } from "./server.ts";',
          call,
        ].join("\n"),
      };
      expect(listNames(files)).toEqual(["server.ts"]);
    },
  );

  it("that calls the user's own runServer is a program", () => {
    const files = {
      "loop.js": `export function runServer(handler) { ${REPLIES} }`,
      "server.js": "export function server(request) {}",
      "main.js":
        'import { runServer } from "./loop.js";\nimport { server } from "./server.js";\nrunServer(server);',
    };
    expect(listNames(files)).toEqual(["main.js"]);
  });

  it("is no node if it tests one, is a demo of Maelstrom, or knows nothing of the protocol", () => {
    const files = {
      "run.sh": "#!/bin/sh\n./maelstrom test --bin node # expects init_ok",
      "lock.ts": 'import { defineWorkload } from "glomers/workload";',
      "maelstrom/lib/maelstrom.jar": "",
      "maelstrom/demo/ruby/echo.rb": REPLIES,
      "deploy.py": "os.makedirs(path, exist_ok=True)",
    };
    expect(listNames(files)).toEqual([]);
  });

  it("keeps any name as one word of its command", () => {
    const name = '-it\'s a "$node".py';
    expect(splitShellWords(listNames({ [name]: REPLIES })[0] ?? "")).toEqual(["python3", `./${name}`]);
  });
});

it("a link to a node outside the folder is no candidate", () => {
  const root = createProject({});
  symlinkSync(join(createProject({ "echo.py": REPLIES }), "echo.py"), join(root, "echo.py"));
  expect(findPrograms(root).candidates).toEqual([]);
});
