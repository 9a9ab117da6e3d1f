/** A watch loads one version of a program after another. Each must run as if it were the first. */
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseTestArguments, type RunOutcome, runAndJudge } from "@gossip-glomers/engine";
import type { LoadedProgram } from "@gossip-glomers/host/loaded-program";
import { ForkServer } from "@gossip-glomers/host/process/fork-server";
import { readReports } from "@gossip-glomers/host/testing/outcomes";
import { useTempDirectories } from "@gossip-glomers/host/testing/temp-directories";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { buildPythonProgram } from "../src/build/build.ts";
import { loadProgram } from "../src/worker.ts";
import { listPythons } from "./toolchains/python.ts";

const createDirectory = useTempDirectories();

const OPTIONS = parseTestArguments("-w echo --node-count 1 --time-limit 1 --module node.py".split(" "));

const NODE = `
import importlib, json, sys, uuid, names
def read(module):
    try:
        return getattr(importlib.import_module(module), "MARK", "unmarked")
    except ImportError:
        return "absent"
for name in ["names", "computed", "uuid", "package", "sys"]:
    print(f"{name}: {read(name)}", file=sys.stderr)
print(f"prefix: {sys.prefix}", file=sys.stderr)
for line in sys.stdin:
    request = json.loads(line)
    body = {**request["body"], "in_reply_to": request["body"]["msg_id"], "type": request["body"]["type"] + "_ok"}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
`;

function run(loaded: LoadedProgram): Promise<RunOutcome> {
  return runAndJudge({
    options: OPTIONS,
    seed: 1,
    again: "",
    environment: loaded.prepareRun(OPTIONS, false)(() => {}).environment,
  });
}

describe.each(listPythons())("a new version, with Python $version", { timeout: 60_000 }, (python) => {
  const SITE = `venv/lib/python${python.version}/site-packages`;

  /** Its `save` writes files, and returns what a node of the new version reports. */
  function watchProject() {
    const { path: directory } = createDirectory();
    const createEnvironment = (name: string) =>
      execFileSync(python.executable, ["-m", "venv", "--without-pip", join(directory, name)]);
    createEnvironment("venv");
    const fork = vi.spyOn(ForkServer.prototype, "fork");
    let loaded: LoadedProgram | undefined;
    onTestFinished(() => {
      loaded?.close?.();
      fork.mockRestore();
    });
    const build = () => buildPythonProgram(join(directory, "node.py"), [], { directory });
    async function save(files: Readonly<Record<string, string>>) {
      for (const [name, text] of Object.entries(files)) {
        mkdirSync(dirname(join(directory, name)), { recursive: true });
        writeFileSync(join(directory, name), text);
      }
      const program = await build();
      loaded = loaded?.replace?.(program) ?? loadProgram(program);
      const outcome = await run(loaded);
      return { events: outcome.events, reports: readReports(outcome), server: fork.mock.contexts.at(-1) };
    }
    return { directory, createEnvironment, build, save };
  }

  it("keeps the fork server through edits, and has the trace of a first version", async () => {
    const { save, build } = watchProject();
    const first = await save({ "node.py": NODE, "names.py": "MARK = 1", "computed.py": "MARK = 1" });
    const second = await save({ "names.py": "MARK = 2", "computed.py": "MARK = 3" });
    expect(second.reports).toMatchObject({ names: "2", computed: "3" });
    expect(second.server).toBe(first.server);

    const fresh = loadProgram(await build());
    onTestFinished(() => fresh.close?.());
    expect((await run(fresh)).events).toEqual(second.events);
    await expect(save({ "names.py": "def (" })).rejects.toThrow("names.py:1:5: SyntaxError");
    expect((await save({ "names.py": "MARK = 1" })).reports.names).toBe("1");
  });

  it("sees a module or a package that has come to shadow a standard one", { tags: "nightly" }, async () => {
    const { save, directory } = watchProject();
    expect((await save({ "node.py": NODE, "names.py": "", "uuid/notes.txt": "" })).reports.uuid).toBe(
      "unmarked",
    );
    expect((await save({ "uuid/__init__.py": "MARK = 1" })).reports.uuid).toBe("1");
    rmSync(join(directory, "uuid"), { recursive: true });
    expect((await save({})).reports.uuid).toBe("unmarked");
    expect((await save({ "uuid.py": "MARK = 2" })).reports.uuid).toBe("2");
  });

  it("sees a new package, a .pth file and its edit, and another interpreter", async () => {
    const { save, createEnvironment, directory } = watchProject();
    expect((await save({ "node.py": NODE, "names.py": "" })).reports.package).toBe("absent");
    expect((await save({ [`${SITE}/package/__init__.py`]: "MARK = 1" })).reports.package).toBe("1");
    expect((await save({ [`${SITE}/mark.pth`]: "import sys; sys.MARK = 1" })).reports.sys).toBe("1");
    expect((await save({ [`${SITE}/mark.pth`]: "import sys, package; sys.MARK = 2" })).reports.sys).toBe("2");
    // The fork server has now imported the package.
    expect((await save({ [`${SITE}/package/__init__.py`]: "MARK = 22" })).reports.package).toBe("22");
    createEnvironment(".venv");
    expect((await save({})).reports.prefix).toBe(join(directory, ".venv"));
  });

  it("replaces a fork server that was killed meanwhile", async () => {
    const { save } = watchProject();
    const first = await save({ "node.py": NODE, "names.py": "" });
    const hasEnded = vi.spyOn(ForkServer.prototype, "hasEnded").mockReturnValue(true);
    onTestFinished(() => hasEnded.mockRestore());
    expect((await save({})).server).not.toBe(first.server);
  });
});
