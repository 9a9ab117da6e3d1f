/** A Python process imports an editable install from the copy of the user's folder. */
import { execFileSync } from "node:child_process";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { confineScript } from "@gossip-glomers/programs/copy/choose-copy";
import { enterScratchFolders } from "@gossip-glomers/programs/scratch-folders";
import { RunFolders } from "@gossip-glomers/simulator/node";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished } from "vitest";
import { glomersInChild } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

const PROJECT = {
  "pyproject.toml": "",
  "src/mynode/__init__.py": "",
  "src/mynode/storage.py": "",
  "echo/keep": "",
};

/** Like the import hook that setuptools installs, it maps a package's name to an absolute path. */
const FINDER = `import sys
from importlib.util import spec_from_file_location
class Finder:
    @classmethod
    def find_spec(cls, name, path=None, target=None):
        if name == "mynode":
            return spec_from_file_location(name, "PROJECT/src/mynode/__init__.py")
sys.meta_path.append(Finder)
`;

const PATH_FILE = { "mynode.pth": "PROJECT/src\n" };
const IMPORT_HOOK = { "mynode.pth": "import mynode_finder\n", "mynode_finder.py": FINDER };

/** Creates a virtual environment with the given files in `site-packages`, and returns its interpreter. */
function install(environment: string, files: Files, project: string): string {
  execFileSync("python3", ["-m", "venv", "--without-pip", environment]);
  const python = join(environment, "bin/python");
  const packages = execFileSync(python, ["-c", "import site; print(site.getsitepackages()[0])"]);
  for (const [name, text] of Object.entries(files))
    writeFiles(packages.toString().trim(), { [name]: text.replace("PROJECT", project) });
  return python;
}

/** Returns the output of `code`, and the copy's root. */
async function runInCopy(python: string, directory: string, code: string, variables: NodeJS.ProcessEnv = {}) {
  const folders = new RunFolders();
  onTestFinished(folders.remove);
  const program = await confineScript(
    { file: python, args: ["-c", code], cwd: directory, env: variables },
    directory,
  );
  const { file, args, cwd = "", env } = await enterScratchFolders(program, folders);
  const output = execFileSync(file, args, { cwd, env: { ...process.env, ...env }, encoding: "utf8" });
  return { output: output.trim(), root: cwd.slice(0, -directory.length) };
}

describe.runIf(canTest("python3"))("Python in a copy", () => {
  it.each([
    { kind: "a .pth file", files: PATH_FILE, environment: "mine/.venv", directory: "mine" },
    { kind: "an import hook", files: IMPORT_HOOK, environment: "mine/.venv", directory: "mine/echo" },
    { kind: "a .pth file", files: PATH_FILE, environment: "elsewhere", directory: "mine" },
  ])(
    "follows $kind in $environment into the copy, from $directory",
    async ({ files, environment, directory }) => {
      const parent = createProject({});
      const project = join(parent, "mine");
      writeFiles(project, PROJECT);
      const python = install(join(parent, environment), files, project);
      const code = "from mynode import storage; print(storage.__file__)";
      const { output, root } = await runInCopy(python, join(parent, directory), code);
      expect(output).toBe(join(root, project, "src/mynode/storage.py"));
    },
  );

  it("imports from a ZIP file that the program names by its original path", async () => {
    const project = createProject({ "dep.py": "NAME = 'zipped'" });
    execFileSync("python3", ["-m", "zipfile", "-c", "deps.zip", "dep.py"], { cwd: project });
    const python = install(join(project, ".venv"), {}, project);
    const code = `import sys; sys.path.insert(0, ${JSON.stringify(join(project, "deps.zip"))}); import dep; print(dep.NAME)`;
    expect((await runInCopy(python, project, code)).output).toBe("zipped");
  });

  it.each(["mine/.venv", "elsewhere"])(
    "a console script in %s imports from the copy",
    async (environment) => {
      const parent = createProject({});
      const project = join(parent, "mine");
      writeFiles(project, PROJECT);
      const python = install(join(parent, environment), PATH_FILE, project);
      const script = join(parent, environment, "bin/mynode");
      writeFileSync(script, `#!${python}\nimport mynode; print(mynode.__file__)\n`, { mode: 0o755 });
      const folders = new RunFolders();
      onTestFinished(folders.remove);
      // The first is how `--bin` starts the script, and the second how the process run does.
      for (const program of [
        { file: script, args: [] },
        { file: python, args: [script] },
      ]) {
        const { file, args, env } = await enterScratchFolders(await confineScript(program, project), folders);
        const output = execFileSync(file, args, { env: { ...process.env, ...env }, encoding: "utf8" });
        expect(output.trim()).toBe(`${env?.GLOMERS_COPY_ROOT}${project}/src/mynode/__init__.py`);
      }
    },
  );

  it("virtual time names the project's line that changes a file, and not the console script's", async () => {
    const project = createProject({ ...PROJECT, "src/mynode/storage.py": 'import os\nos.remove("keep")\n' });
    const python = install(join(project, ".venv"), PATH_FILE, project);
    writeFileSync(join(project, ".venv/bin/mynode"), `#!${python}\nimport mynode.storage\n`, { mode: 0o755 });
    const { out, err } = await glomersInChild(
      {},
      project,
      "test",
      "-w",
      "echo",
      "--module",
      ".venv/bin/mynode",
    );
    expect(out + err).toContain("changes a file at src/mynode/storage.py:2");
  });

  it("still runs the user's sitecustomize, and imports packages that the copy omits", async () => {
    const home = createProject({ "hooks/sitecustomize.py": "print('hook')", ".local/a": "", ".local/b": "" });
    writeFiles(home, { ".local/site-packages/installed.py": "print('installed')" });
    for (const name of ["a", "b"]) truncateSync(join(home, ".local", name), 300 * 2 ** 20);
    const variables = { PYTHONPATH: `hooks:${join(home, ".local/site-packages")}` };
    const { output } = await runInCopy("python3", home, "import installed", variables);
    expect(output).toBe("hook\ninstalled");
  });
});
