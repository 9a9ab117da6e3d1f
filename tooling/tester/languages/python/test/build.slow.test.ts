import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { needsRealTime } from "@gossip-glomers/engine";
import { BuildCache } from "@gossip-glomers/host/build/build-cache";
import type { RunSelfTest } from "@gossip-glomers/host/self-test";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, vi } from "vitest";
import { buildPythonProgram } from "../src/build/build.ts";
import { assertRunnerWorks } from "../src/build/self-test.ts";
import type { PythonProgram } from "../src/program.ts";
import { listPythons } from "./toolchains/python.ts";

const createDirectory = useTempDirectories();

describe.each(listPythons())("with Python $version", ({ version, executable }) => {
  const PATH = `${dirname(executable)}:${process.env.PATH}`;
  const hasLazyImports = Number(version.split(".")[1]) >= 15;

  function build(directory: string, file = "node.py", env = {}) {
    return buildPythonProgram(join(directory, file), [], { directory, env: { PATH, ...env } });
  }

  describe("the interpreter", () => {
    it("is the python3 on the PATH, and none of the program runs", async () => {
      const directory = createProject({ "node.py": 'open("ran", "w")' });
      expect((await build(directory)).version).toMatch(`${version}.`);
      expect(readdirSync(directory)).toEqual(["node.py"]);
    });

    it("is that of a virtual environment above the script, before the shebang's", async () => {
      const directory = createProject({ "src/node.py": "#!/nowhere/python3" });
      execFileSync(executable, ["-m", "venv", "--without-pip", join(directory, ".venv")]);
      expect((await build(directory, "src/node.py")).interpreter).toBe(join(directory, ".venv/bin/python"));
    });

    it("is found behind a shim, whose variables it keeps", async () => {
      const shims = createProject({ python3: `#!/bin/sh\nFROM_SHIM=1 exec ${executable} "$@"` });
      const directory = createProject({ node: "#!/usr/bin/env python3" });
      const program = await build(directory, "node", { PATH: `${shims}:${PATH}` });
      expect(program).toMatchObject({ interpreter: executable, environment: { FROM_SHIM: "1" } });
    });

    it("may be newer than any that we have tested, but not older", async () => {
      // The fake interpreter changes the version in the interpreter's answer to the probe.
      function buildWith(minor: number) {
        const script = `#!/bin/sh\n${executable} "$@" | sed 's/"version": [^]]*/"version": [3, ${minor}, 0/'`;
        const standIn = createProject({ python3: script });
        return build(createProject({ "node.py": "" }), "node.py", { PATH: `${standIn}:${PATH}` });
      }
      expect((await buildWith(99)).version).toBe("3.99.0");
      await expect(buildWith(8)).rejects.toSatisfy(needsRealTime);
    });

    it("is found behind a launcher that is written in Python", async () => {
      const launcher = `import os, sys\nos.execve(sys.executable, [sys.executable, sys.argv[1]], {**os.environ, "LAUNCHED": "1"})`;
      const tools = createProject({ "run.py": launcher });
      const directory = createProject({ "node.py": `#!/usr/bin/env -S python3 ${tools}/run.py` });
      expect((await build(directory)).environment.LAUNCHED).toBe("1");
    });

    it("keeps the flags of the shebang, and nothing of the probe", async () => {
      const directory = createProject({ "node.py": "#!/usr/bin/env -S python3 -u -O" });
      const { environment } = await build(directory, "node.py", { PYTHONPATH: "lib", PYTHONUNBUFFERED: "" });
      expect(environment).toMatchObject({ PYTHONUNBUFFERED: "1", PYTHONOPTIMIZE: "1", PYTHONPATH: "lib" });
      expect(environment.GLOMERS_PROBED_SCRIPT).toBeUndefined();
      expect(environment.PYTHONDONTWRITEBYTECODE).toBe(process.env.PYTHONDONTWRITEBYTECODE);
    });

    it("has compiled nothing ahead after an edit of the shebang's -O, which drops assertions", async () => {
      const directory = createProject({ "node.py": `#!${executable}` });
      await build(directory);
      writeFileSync(join(directory, "node.py"), `#!${executable} -O`);
      expect((await build(directory)).compiledFiles).toEqual([]);
      writeFileSync(join(directory, "node.py"), `#!${executable} -O\npass`);
      expect((await build(directory)).compiledFiles).not.toEqual([]);
    });

    it.each(["python3 -I", "python3 -uS", "PYTHONPATH=lib python3", "no-such-launcher"])(
      "is unknown behind env -S %s, and the program does not run",
      async (words) => {
        const directory = createProject({ "node.py": `#!/usr/bin/env -S ${words}\nopen("ran", "w")` });
        await expect(build(directory)).rejects.toSatisfy(needsRealTime);
        expect(existsSync(join(directory, "ran"))).toBe(false);
      },
    );
  });

  describe("the user's files", () => {
    it("are those that the program imports, also from a folder above it", async () => {
      const directory = createProject({
        "echo/node.py": "import json, helper\ndef late():\n    from shared import library",
        "echo/helper.py": "",
        "echo/other.py": "",
        "shared/__init__.py": "",
        "shared/library.py": "from . import wire",
        "shared/wire.py": "",
      });
      const { sources, root } = await build(directory, "echo/node.py");
      expect(Array.from(sources.values(), ({ file }) => file)).toEqual([
        "echo/helper.py",
        "echo/node.py",
        "shared/__init__.py",
        "shared/library.py",
        "shared/wire.py",
      ]);
      expect(root).toBe(directory);
    });

    it("leave out one that is not in UTF-8, whose text would change", async () => {
      const latin = Buffer.from('# coding: latin-1\nNAME = "\xe9"', "latin1");
      const directory = createProject({ "node.py": "import names", "names.py": latin });
      expect([...(await build(directory)).sources.keys()]).toEqual([join(directory, "node.py")]);
    });

    it.each([
      ["the script", { "node.py": "\nawait x" }, "node.py:2:1: SyntaxError"],
      ["an import", { "node.py": "import a", "a.py": "if 1:\nx" }, "a.py:2:1: IndentationError"],
    ])("fail the build for a syntax error in %s", async (_, files, message) => {
      await expect(build(createProject(files))).rejects.toThrow(message);
    });

    it.each([
      "pass",
      "def never():\n    import broken",
      "try:\n    import broken\nexcept SyntaxError:\n    pass",
      ...(hasLazyImports ? ["lazy import broken"] : []),
    ])("do not fail it for a broken file that the program may do without: %j", async (text) => {
      await expect(build(createProject({ "node.py": text, "broken.py": "def (" }))).resolves.toBeDefined();
    });

    it("fail the build for a package that is not installed", async () => {
      const directory = createProject({ "node.py": "import json, a", "a.py": "\nfrom absent.b import c" });
      await expect(build(directory)).rejects.toThrow(/a\.py:2:1: .*'absent'\n +2 \| from absent/);
    });

    it.each([
      "try:\n    import absent\nexcept ImportError:\n    pass",
      "import paths\nimport shared",
      "import lib.shared",
    ])("do not fail it for a package that the program may find, or do without: %j", async (text) => {
      const files = {
        "node.py": text,
        "paths.py": "import sys; sys.path.append('lib')",
        "lib/shared.py": "",
      };
      await expect(build(createProject(files))).resolves.toBeDefined();
    });
  });

  describe("the self-test", () => {
    function replyAfter(seconds: number): RunSelfTest<PythonProgram> {
      const send = (type: string, at: number) =>
        ({ kind: "send", at, id: 0, src: "", dest: "", body: { type } }) as const;
      return vi.fn(async () => [send("echo", 0), send("echo_ok", seconds * 1e9)]);
    }

    it("is repeated after a failure, and not after a pass", async () => {
      const program = await build(createProject({ "node.py": "" }));
      const cache = new BuildCache(createDirectory().path);
      const crash: RunSelfTest<PythonProgram> = () => Promise.reject(new Error("cannot fork"));
      await expect(assertRunnerWorks(program, crash, cache)).rejects.toSatisfy(needsRealTime);
      await expect(assertRunnerWorks(program, replyAfter(0), cache)).rejects.toSatisfy(needsRealTime);

      const pass = replyAfter(0.4);
      await assertRunnerWorks(program, pass, cache);
      await assertRunnerWorks(program, pass, cache);
      expect(pass).toHaveBeenCalledTimes(1);
      await assertRunnerWorks({ ...program, version: "3.99.0" }, pass, cache);
      expect(pass).toHaveBeenCalledTimes(2);
    });

    it("moves a future version to real time if it fails, and says that this is untested", async () => {
      const program = { ...(await build(createProject({ "node.py": "" }))), version: "3.99.0" };
      const result = assertRunnerWorks(program, replyAfter(0), new BuildCache(createDirectory().path));
      await expect(result).rejects.toSatisfy(needsRealTime);
      await expect(result).rejects.toThrow("was tested only up to");
    });
  });
});
