import { appendFileSync, chmodSync, mkdirSync, rmSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { InputWatcher } from "./input-watcher.ts";
import { findInputScope } from "./scope.ts";

const FILES: Files = {
  ".gitignore": "state.json\ngenerated.c\ndist/",
  "node.py": '#!/usr/bin/env python3\nopen("state.json")',
  "go/go.mod": "module m\nreplace shared => ../shared",
  "go/main.go": 'package main\nimport "shared"\nfunc main() {}',
  "shared/shared.go": "package shared",
  "shared/go.mod": "module shared",
  "work/go.work": "use (\n  node\n  library\n  other\n)",
  "work/node/go.mod": "module node",
  "work/node/main.go": 'package main\nimport "library/rpc"\nfunc main() {}',
  "work/library/rpc/rpc.go": "package rpc",
  "work/other/go.mod": "module other",
  "work/other/main.go": "package main\nfunc main() {}",
  "work/library/go.mod": "module library",
  "dist/node.jar": "",
};

const SUBJECTS = {
  "a script": { kind: "bin", file: "node.py", args: [] },
  "a Go module": { kind: "module", file: "go", args: [] },
  "a Go workspace": { kind: "module", file: "work/node", args: [] },
  "a build": { kind: "bin", file: "dist/node", build: "make", args: [] },
  "a command line": { kind: "bin", file: "sh dist/node.jar", args: [] },
} as const;

/** Returns a function that makes a change, and says whether the watcher has noticed it. */
async function watch(subject: Subject, directory: string): Promise<(change: () => void) => boolean> {
  const watcher = new InputWatcher([await findInputScope(subject, join(directory, "runs"), directory)]);
  return (change) => {
    // Let the watcher's file list settle first. Until then, every read rescans the inputs, and would catch
    // changes that polling misses.
    watcher.read();
    watcher.read();
    const before = JSON.stringify(watcher.read());
    change();
    return JSON.stringify(watcher.read()) !== before;
  };
}

let editCount = 0;

/** Sets the folder's time too, because the file system's clock is too coarse to tell these edits apart. */
function edit(path: string): void {
  const topFolder = mkdirSync(dirname(path), { recursive: true });
  appendFileSync(path, "\n");
  editCount += 1;
  utimesSync(dirname(topFolder ?? path), editCount, editCount);
}

it.each([
  [
    "a script",
    "node.py lib/helper.py app/store/log.py build/rpc.py table.csv README.md",
    "state.json node.log node.py~ runs/passed.json runs/echo/history.edn __pycache__/a.pyc node_modules/a.js",
  ],
  ["a Go module", "go/main.go go/new/a.go go/embedded.txt shared/a.go shared/embedded.txt", "node.py"],
  ["a Go workspace", "work/go.work work/library/rpc/a.go", "go/main.go work/other/main.go"],
  ["a build", "node.c Makefile", "dist/node node.o generated.c state.db"],
  ["a command line", "dist/node.jar Main.java", "n0.db data/n0.json"],
] as const)("for %s, it notices %s, and not %s", async (name, watched, unwatched) => {
  const directory = createProject(FILES);
  const notices = await watch(SUBJECTS[name], directory);
  const files = `${watched} ${unwatched}`.split(" ");
  expect(files.filter((file) => notices(() => edit(join(directory, file)))).join(" ")).toBe(watched);
});

it("notices a file in a folder that was empty", async () => {
  const directory = createProject(FILES);
  mkdirSync(join(directory, "empty"));
  const notices = await watch(SUBJECTS["a script"], directory);
  expect(notices(() => edit(join(directory, "empty/a.py")))).toBe(true);
});

it("notices that a script loses and regains its execute permission", async () => {
  const directory = createProject(FILES);
  const notices = await watch(SUBJECTS["a script"], directory);
  expect(notices(() => chmodSync(join(directory, "node.py"), 0o644))).toBe(true);
  expect(notices(() => chmodSync(join(directory, "node.py"), 0o755))).toBe(true);
});

it("a source that a build writes again unchanged is no change", async () => {
  const directory = createProject(FILES);
  const notices = await watch(SUBJECTS["a build"], directory);
  expect(notices(() => utimesSync(join(directory, "node.py"), 1, 1))).toBe(false);
});

it("of a compiled program, it watches only the executable, also while a build replaces it", async () => {
  const directory = createProject(FILES);
  const path = join(directory, "node");
  const compile = (): void => appendFileSync(path, "\u007fELF\0", { mode: 0o755 });
  compile();
  const notices = await watch({ kind: "bin", file: "node", args: [] }, directory);
  expect(notices(() => edit(join(directory, "go/main.go")))).toBe(false);
  expect(notices(() => rmSync(path))).toBe(true);
  expect(notices(compile)).toBe(true);
});

it("notices an edit in a project with too many sources to know all inputs", async () => {
  const sources = Array.from({ length: 1_001 }, (_, index) => [`many/${index}.py`, ""]);
  const script = "#!/usr/bin/env python3\nimport helper";
  const directory = createProject({ ...FILES, ...Object.fromEntries(sources), "node.py": script });
  const notices = await watch(SUBJECTS["a script"], directory);
  expect(notices(() => edit(join(directory, "helper.py")))).toBe(true);
});

it("notices an edit of tsconfig.json, of what it extends, and of a file behind its paths", async () => {
  const parent = createProject({
    "app/package.json": "{}",
    "app/tsconfig.json": '{ "extends": "../base" }',
    "app/src/node.ts": 'import "@shared/log";',
    "base.json": '{ "compilerOptions": { "paths": { "@shared/*": ["./shared/*"] } } }',
    "shared/log.ts": 'import "@shared/entry";',
    "shared/entry.ts": "",
    "other/unused.ts": "",
  });
  const notices = await watch({ kind: "module", file: "src/node.ts", args: [] }, join(parent, "app"));
  const inputs = ["app/tsconfig.json", "base.json", "shared/log.ts", "shared/entry.ts"];
  const noticed = [...inputs, "other/unused.ts"].filter((file) => notices(() => edit(join(parent, file))));
  expect(noticed).toEqual(inputs);
});
