import { appendFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { toReference } from "@gossip-glomers/trace";
import { expect, it, onTestFinished, vi } from "vitest";
import { snapshotInputs } from "./snapshot.ts";

const PROTOCOL = '"init_ok echo_ok in_reply_to"';
const GO_MAIN = `package main\nimport "shared"\nfunc main() { read(os.Stdin, ${PROTOCOL}) }`;
const PYTHON_MAIN = `#!/bin/sh\nif __name__ == "__main__": print(sys.stdin, ${PROTOCOL})`;

const FILES: Files = {
  ".gitignore": "build/\nout/",
  "js/.gitignore": "local*",
  "go/.gitignore": "local*",
  ".env": "",
  "README.md": "",
  "glomers.json": "",
  "store/passed.json": "",
  "js/node.mjs": `import "../lib/rpc"; import "linked"; read("local.json", process.stdin, ${PROTOCOL});`,
  "js/tables/5.csv": "",
  "js/local.json": "",
  "js/local.txt": "",
  "lib/rpc.ts": 'import "./limits.json";',
  "lib/limits.json": "",
  "linked/index.js": "",
  "node_modules/other/index.js": "",
  "go/go.mod": "module m\nreplace shared => ../shared",
  "go/a/main.go": GO_MAIN,
  "go/b/main.go": GO_MAIN,
  "go/b/handler.go": "package main",
  "go/local/generated.go": "",
  "shared/go.mod": "module shared",
  "shared/cmd/go.mod": "replace shared => ../",
  "shared/cmd/main.go": GO_MAIN,
  "shared/shared.go": "",
  "first.py": PYTHON_MAIN,
  "second.py": `${PYTHON_MAIN}\nimport first\nos.environ["INTERVAL"]`,
  "third.py": PYTHON_MAIN,
  "fourth.py": `${PYTHON_MAIN}\nhandle("third")`,
  "run.sh": "#!/bin/sh\njava -cp out Main",
  "out/Main.class": "",
  "node.c": "",
  "py/node.py": PYTHON_MAIN,
  "py/store/log.py": "",
  "out/node.mjs": 'import "./lib.mjs"; process.stdin;',
  "out/lib.mjs": "",
  "out/version.c": "",
  "build/node": "",
};

const SUBJECTS = {
  JavaScript: { kind: "module", file: "js/node.mjs", args: [] },
  Go: { kind: "module", file: "go/a", args: [] },
  "a nested module": { kind: "module", file: "shared/cmd", args: [] },
  Python: { kind: "bin", file: "second.py", args: [] },
  "a dispatcher": { kind: "bin", file: "first.py", args: ["third"] },
  "a script that says another's name": { kind: "bin", file: "fourth.py", args: [] },
  "a launcher": { kind: "bin", file: "run.sh", args: [] },
  C: { kind: "bin", file: "build/node", build: "make", args: [] },
  "a script in a subfolder": { kind: "bin", file: "py/node.py", args: [] },
  "an ignored module": { kind: "module", file: "out/node.mjs", args: [] },
} as const;

async function digest(
  subject: Subject,
  directory: string,
  env = {},
  version = "1.0.0",
): Promise<string | null | undefined> {
  const snapshot = await snapshotInputs(subject, join(directory, "store"), { directory, env, version });
  expect(snapshot?.digest).toBeTypeOf("string");
  return snapshot?.digest;
}

it.each([
  [
    "JavaScript",
    "js/tables/5.csv js/local.json lib/rpc.ts lib/limits.json linked/index.js",
    "js/local.txt first.py",
  ],
  ["Go", "go/a/main.go go/a/new.go go/local/generated.go shared/shared.go", "go/b/main.go"],
  ["a nested module", "shared/shared.go", "first.py"],
  ["Python", "second.py first.py .env", "third.py README.md glomers.json store/passed.json"],
  ["a dispatcher", "third.py", "second.py"],
  ["a launcher", "out/Main.class", "build/node"],
  ["C", "node.c", "build/node"],
] as const)("the digest of %s covers %s, and not %s", async (name, covered, uncovered) => {
  const directory = createProject(FILES);
  symlinkSync("../linked", join(directory, "node_modules/linked"));
  const noticed: string[] = [];
  for (const file of `${covered} ${uncovered}`.split(" ")) {
    const before = await digest(SUBJECTS[name], directory);
    appendFileSync(join(directory, file), "\n");
    if ((await digest(SUBJECTS[name], directory)) !== before) noticed.push(file);
  }
  expect(noticed.join(" ")).toBe(covered);
});

it.each([
  [
    "Go",
    "go/a/main.go go/a/new.go shared/shared.go",
    "go/b/main.go go/b/handler.go go/a/notes.txt shared/cmd/main.go",
  ],
  ["Python", "second.py first.py", "third.py"],
  ["a script that says another's name", "fourth.py", "third.py"],
  ["a script in a subfolder", "py/node.py py/store/log.py", "node.c first.py"],
  ["an ignored module", "out/node.mjs out/lib.mjs", "first.py"],
  ["C", "node.c", "out/version.c js/local.c"],
] as const)("the code of %s includes %s, and not %s", async (name, covered, uncovered) => {
  const directory = createProject(FILES);
  const context = { directory, env: {}, version: "1.0.0" };
  const read = async () =>
    (await snapshotInputs(SUBJECTS[name], join(directory, "store"), context))?.codeDigest;
  const noticed: string[] = [];
  for (const file of `${covered} ${uncovered}`.split(" ")) {
    const before = await read();
    appendFileSync(join(directory, file), "\n");
    if ((await read()) !== before) noticed.push(file);
  }
  expect(noticed.join(" ")).toBe(covered);
});

it("the digest covers our version, arguments and the variables that a node may read, but not its folder's path", async () => {
  const directory = createProject(FILES);
  const { Python } = SUBJECTS;
  const plain = await digest(Python, directory);
  expect(await digest(Python, directory, {}, "1.1.0")).not.toBe(plain);
  expect(await digest({ ...Python, args: ["-v"] }, directory)).not.toBe(plain);
  expect(await digest({ ...Python, env: { A: "1" } }, directory)).not.toBe(plain);
  expect(await digest(Python, directory, { INTERVAL: "5" })).not.toBe(plain);
  expect(await digest(Python, createProject(FILES), { WINDOWID: "5" })).toBe(plain);
});

it("the machine's own files are no inputs, although code names them", async () => {
  const directory = createProject({ "second.py": '#!/bin/sh\n"/proc/self/stat" "/usr" "/dev/stdin"' });
  const snapshot = await snapshotInputs(SUBJECTS.Python, join(directory, "store"), {
    directory,
    env: {},
    version: "1.0.0",
  });
  const paths = [...(snapshot?.hashes.keys() ?? [])];
  expect(paths).toContain(join(directory, "second.py"));
  expect(paths.filter((path) => /^\/(proc|usr|dev|bin)\//.test(path))).toEqual([]);
});

it("a library outside the folder is an input, but the folders that its code names are not", async () => {
  const parent = createProject({ ...FILES, "shared/shared.go": '"../js"' });
  const directory = join(parent, "go");
  const snapshot = await snapshotInputs({ ...SUBJECTS.Go, file: "a" }, join(directory, "store"), {
    directory,
    env: {},
    version: "1.0.0",
  });
  expect(snapshot?.hashes.has(join(parent, "shared/shared.go"))).toBe(true);
  expect(snapshot?.hashes.has(join(parent, "js/node.mjs"))).toBe(false);
});

it.each([
  { place: "an argument", settings: { args: [toReference("NODE_SETTINGS")] } },
  { place: "--env", settings: { env: { SETTINGS: toReference("NODE_SETTINGS") } } },
])("the digest covers a file that $place names through a variable", async ({ settings }) => {
  const root = createProject({ "mine/second.py": PYTHON_MAIN, "shared/settings.json": "" });
  vi.stubEnv("NODE_SETTINGS", "../shared/settings.json");
  onTestFinished(() => void vi.unstubAllEnvs());
  const subject = { ...SUBJECTS.Python, ...settings };
  const before = await digest(subject, join(root, "mine"));
  appendFileSync(join(root, "shared/settings.json"), "\n");
  expect(await digest(subject, join(root, "mine"))).not.toBe(before);
});
