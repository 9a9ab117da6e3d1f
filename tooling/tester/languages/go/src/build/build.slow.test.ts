import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import { asSimulatedProcesses } from "@gossip-glomers/host/simulation/environment";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { afterEach, describe, expect, test, vi } from "vitest";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "../../test/toolchains/go.ts";
import { createInstrumenter } from "../instrumenter.ts";
import type { GoProgram } from "../program.ts";
import { loadGoProgram } from "../run/go-instance.ts";
import { buildGoProgram, type Instrumenter } from "./build.ts";

type Files = Readonly<Record<string, string>>;

const createDirectory = useTempDirectories();

function writeFiles(files: Files, root: string = createDirectory().path): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

function readFiles(root: string): Files {
  const names = readdirSync(root, { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => statSync(join(root, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(root, name), "utf8")]));
}

/** A program that logs `expression` and exits. It imports nothing of the standard library, to link quickly. */
function mainFile(expression: string, importPath?: string): string {
  const imports = importPath === undefined ? "" : `import "${importPath}"\n`;
  return `package main\n${imports}func main() { println(${expression}) }\n`;
}

function goMod(name: string, ...directives: readonly string[]): string {
  return [`module example.com/${name}`, "go 1.19", ...directives, ""].join("\n");
}

const WORDS = 'package words\nconst Greeting = "hello"\n';
const REQUIRE_WORDS = "require example.com/words v1.0.0";
const USES_WORDS = mainFile("words.Greeting", "example.com/words");
const WITH_REPLACE: Files = {
  "node/go.mod": goMod("node", REQUIRE_WORDS, "replace example.com/words => ../words"),
  "node/main.go": USES_WORDS,
  "words/go.mod": goMod("words"),
  "words/words.go": WORDS,
};

async function readFirstLog(program: GoProgram): Promise<string | undefined> {
  const options = parseTestArguments(["-w", "echo", "--module", ".", "--node-count", "1"]);
  const { events } = await runAndJudge({
    options,
    seed: 1,
    again: "",
    environment: asSimulatedProcesses(loadGoProgram(program)),
  });
  return events.find((event) => event.kind === "log")?.line;
}

afterEach(() => {
  vi.unstubAllEnvs();
});

describe.skipIf(!hasGo)("buildGoProgram", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  test.each<[layout: string, path: string, files: Files, ownFiles: string[]]>([
    [
      "a file that stands for its package, inside a module",
      "cmd/node/main.go",
      {
        "go.mod": goMod("node"),
        "cmd/node/main.go": mainFile("greeting"),
        "cmd/node/greeting.go":
          'package main\nimport "example.com/node/words"\nconst greeting = words.Greeting\n',
        "words/words.go": WORDS,
      },
      ["../../words/words.go", "greeting.go", "main.go"],
    ],
    [
      "one of two programs in a folder without go.mod",
      "echo.go",
      {
        "echo.go": mainFile("greeting"),
        "broadcast.go": mainFile('"other"'),
        "shared.go": 'package main\nconst greeting = "hello"\n',
      },
      ["echo.go", "shared.go"],
    ],
    [
      "a module in a workspace",
      "node",
      {
        "go.work": "go 1.19\nuse ./node\nreplace example.com/words => ./words\n",
        ...WITH_REPLACE,
        "node/go.mod": goMod("node", REQUIRE_WORDS),
      },
      ["main.go"],
    ],
    [
      "a module with a vendor folder",
      ".",
      {
        "go.mod": goMod("node", REQUIRE_WORDS),
        "main.go": USES_WORDS,
        "vendor/modules.txt": "# example.com/words v1.0.0\n## explicit\nexample.com/words\n",
        "vendor/example.com/words/words.go": WORDS,
      },
      ["main.go"],
    ],
  ])("builds %s, and writes nothing there", async (_, path, files, ownFiles) => {
    const root = writeFiles(files);
    const program = await buildGoProgram(join(root, path), []);
    expect(await readFirstLog(program)).toBe("hello");
    expect([...program.ownFiles.values()].sort()).toEqual(ownFiles);
    expect(readFiles(root)).toEqual(files);
  });

  test("leaves go.mod alone even if GOFLAGS lets Go add a requirement to it", async () => {
    vi.stubEnv("GOFLAGS", "-mod=mod");
    const files = { ...WITH_REPLACE, "node/go.mod": goMod("node", "replace example.com/words => ../words") };
    const root = writeFiles(files);
    expect(await readFirstLog(await buildGoProgram(join(root, "node"), []))).toBe("hello");
    expect(readFiles(root)).toEqual(files);
  });

  test("reuses a build, also one of two concurrent ones, until a dependency changes", async () => {
    const createOverlay = vi.fn(async () => new Map());
    const instrumenter: Instrumenter = { version: "counting", createOverlay, reportFailure: () => {} };
    const root = writeFiles(WITH_REPLACE);
    const build = async () => readFirstLog(await buildGoProgram(join(root, "node"), [], instrumenter));

    expect(await Promise.all([build(), build()])).toEqual(["hello", "hello"]);
    createOverlay.mockClear();
    expect(await build()).toBe("hello");
    expect(createOverlay).not.toHaveBeenCalled();

    writeFiles({ "words/words.go": WORDS.replace("hello", "hallo") }, root);
    expect(await build()).toBe("hallo");
  });

  test("instruments each version with the present types of its imports", async () => {
    const notify = vi.fn();
    const root = writeFiles(WITH_REPLACE);
    async function save(files: Files): Promise<string | undefined> {
      writeFiles(files, root);
      return readFirstLog(await buildGoProgram(join(root, "node"), [], createInstrumenter(notify)));
    }
    const print = (expression: string) => ({ "node/main.go": mainFile(expression, "example.com/words") });

    expect(await save({})).toBe("hello");
    await expect(save(print("words.Farewell"))).rejects.toThrow(/main\.go:3.*Farewell/);
    expect(await save({ "words/words.go": `${WORDS}const Farewell = "bye"\n` })).toBe("bye");
    const laterVersions = includeIfNightly<[files: Files, log: string]>(
      [
        {
          ...print("words.Other"),
          "node/go.mod": goMod("node", REQUIRE_WORDS, "replace example.com/words => ../other"),
          "other/go.mod": goMod("words"),
          "other/words.go": 'package words\nconst Other = "other"\n',
        },
        "other",
      ],
      [{ "node/main.go": mainFile("1") }, "1"],
      [{ "node/main.go": mainFile("strconv.Itoa(2)", "strconv") }, "2"],
    );
    for (const [files, log] of laterVersions) expect(await save(files)).toBe(log);
    // Outdated types would make the instrumenter fail, and the build would report that it skipped
    // instrumentation.
    expect(notify).not.toHaveBeenCalled();
  });

  test.each<[problem: string, files: Files, message: RegExp]>([
    [
      "a compile error",
      { "main.go": mainFile("missing") },
      /^\S*main\.go:2:\d+: undefined: missing\n +2 \| .*missing.*\n +\| +\^\n.*go1/,
    ],
    [
      "a package that is not main",
      { "words.go": WORDS, "cmd/echo/main.go": mainFile("1") },
      /package words, but a program must be package main\. Pass one of its folders: cmd\/echo$/,
    ],
    [
      "a module without a package at its root",
      { "echo/main.go": mainFile("1") },
      /no Go files.*folders: echo$/,
    ],
    [
      "cgo",
      {
        "main.go": mainFile("answer()"),
        "c.go": 'package main\nimport "C"\nfunc answer() int { return 1 }\n',
      },
      /example\.com\/node uses cgo.*--bin/,
    ],
    [
      "a system call that WebAssembly lacks",
      { "main.go": mainFile("syscall.Flock(0, 0) == nil", "syscall") },
      /compiles for this machine, but not for WebAssembly.*--bin/,
    ],
  ])("explains %s", async (_, files, message) => {
    const root = writeFiles({ "go.mod": goMod("node"), ...files });
    await expect(buildGoProgram(root, [])).rejects.toThrow(message);
  });

  test.each<[source: string, files: Files]>([
    ["its go.mod", { "node/go.mod": "module example.com/node\ngo 1.999.0\n" }],
    ["its go.work", { "go.work": "go 1.999.0\nuse ./node\n" }],
  ])("says that Go is too old for %s", async (source, files) => {
    // A newer Go would try to download that release.
    vi.stubEnv("GOTOOLCHAIN", "local");
    const root = writeFiles({ ...WITH_REPLACE, ...files });
    await expect(buildGoProgram(join(root, "node"), [])).rejects.toThrow(`${source} asks for Go 1.999.`);
  });

  test("names the files for this system that it leaves out, and no others", async () => {
    const constrain = (constraint: string, code: string) => `//go:build ${constraint}\n\n${code}\n`;
    const root = writeFiles({
      ...WITH_REPLACE,
      "node/sync.go": constrain("unix", "package main"),
      "node/sync_other.go": constrain("!unix", "package main"),
      "node/sync_windows.go": "package main\n",
      "node/tuning.go": constrain("unix && tuned", "package main"),
      "words/lock.go": constrain("linux || darwin", "package words"),
      "words/network.go": constrain("!js", "package words"),
    });
    const { notices } = await buildGoProgram(join(root, "node"), [], undefined, root);
    expect(notices).toEqual([
      expect.stringMatching(/without node\/sync\.go, example\.com\/words\/lock\.go, which.*--bin/),
    ]);
  });
});

describe("buildGoProgram, without a suitable Go,", () => {
  test("says where to get Go, and offers --bin", async () => {
    const root = writeFiles({ "main.go": mainFile("1") });
    vi.stubEnv("PATH", root);
    await expect(buildGoProgram(root, [])).rejects.toThrow(/no go command on the PATH.*go\.dev.*--bin/);
  });

  test("names a version that is too old", async () => {
    const root = writeFiles({
      "main.go": mainFile("1"),
      go: `#!/bin/sh\necho '{"GOVERSION": "go1.18.1"}'\n`,
    });
    chmodSync(join(root, "go"), 0o755);
    vi.stubEnv("PATH", root);
    await expect(buildGoProgram(root, [])).rejects.toThrow(
      /Go 1\.19 or newer, but yours is go1\.18\.1.*--bin/,
    );
  });
});
