/** `glomers debug` with real programs, including a pdb session in a terminal. */
import { execFile } from "node:child_process";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { listPythons } from "@gossip-glomers/python/testing/python";
import { afterAll, describe, expect, it } from "vitest";
import {
  bin,
  createTempDirectory,
  environment,
  fixture,
  glomers,
  type TempDirectory,
} from "../utils/glomers.ts";
import { runNew } from "../utils/new-projects.ts";

const scratches: TempDirectory[] = [];
afterAll(() => {
  for (const folder of scratches) folder.remove();
});

/** Types the commands into `glomers debug`, which must succeed. Returns what the terminal shows. */
async function debugInTerminal(cwd: string, commands: readonly string[], env = environment): Promise<string> {
  const terminal = "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";
  const args = ["-c", terminal, process.execPath, bin, "debug", "store/latest"];
  const session = promisify(execFile)("python3", args, { cwd, env });
  // The terminal buffers the keystrokes until pdb reads them.
  session.child.stdin?.write(`${commands.join("\n")}\n`);
  return (await session).stdout;
}

/** Stores a run in which the node receives `value` and is then read. Returns the working directory. */
async function storeRun(program: string, value: number, ...flags: readonly string[]): Promise<string> {
  const folder = createTempDirectory();
  scratches.push(folder);
  const operations = ["--at", `0s n0 broadcast ${value}`, "--at", "0.2s n0 read", "--recovery", "0"];
  const options = ["-w", "broadcast", "--node-count", "1", ...operations, ...flags];
  const { out } = await glomers(folder.path, "test", "--bin", fixture(program), ...options);
  if (out.startsWith("INVALID")) expect(out).toMatch(/^Debug {7}glomers debug store\/broadcast\/\S+$/m);
  return folder.path;
}

describe.concurrent("debug", () => {
  it("reproduces a deterministic mistake", async () => {
    const path = await storeRun("forgets_zero.py", 0);
    const { code, out } = await glomers(path, "debug", "store/latest", "--dry-run");
    expect(out).toMatch(/^n0 repeated \d+ of \d+ messages\.$/m);
    expect(out).toContain('"message":0}');
    expect(code).toBe(0);
  });

  it("reproduces a mistake whose values come from the clock", async () => {
    const path = await storeRun("tells_the_time.py", 1);
    const { code, out } = await glomers(path, "debug", "store/latest", "--dry-run");
    expect(out).toMatch(/^n0 makes the same mistake again, with other values: .+/m);
    expect(code).toBe(0);
  });

  it("shows the first difference once the program is fixed", async () => {
    const path = await storeRun("forgets_zero.py", 0);
    const program = join(path, "right.py");
    const text = readFileSync(fixture("forgets_zero.py"), "utf8");
    writeFileSync(program, text.replace("if value:", "if True:"), { mode: 0o755 });
    const { code, out } = await glomers(path, "debug", "store/latest", "--dry-run", "--bin", program);
    expect(out).toMatch(/^n0 behaves differently this time.*\nThe first difference\./m);
    expect(code).toBe(1);
  });

  it("asks for a node if the run is valid, and rejects an unknown node", async () => {
    const path = await storeRun("forgets_zero.py", 1);
    const { code, err } = await glomers(path, "debug", "store/latest");
    expect([code, err]).toEqual([254, "No node is to blame in this run. Choose one to debug: n0\n"]);
    expect((await glomers(path, "debug", "store/latest", "n7")).err).toContain("no node n7");
  });

  it("writes a minimal failing input with --shrink, also for a run made with --no-color", async () => {
    const path = await storeRun("forgets_zero.py", 0, "--no-color");
    const { out } = await glomers(path, "debug", "store/latest", "--shrink");
    const file = join(path, "store", "latest", "wrong.jsonl");
    const { stdout } = await promisify(execFile)("sh", ["-c", `${fixture("forgets_zero.py")} < ${file}`]);
    expect(out).toContain(readFileSync(file, "utf8").trimEnd());
    expect(readFileSync(file, "utf8")).toContain('"message":0');
    expect(stdout).toMatch(/"messages": \[\]/);
  });

  it("lets pdb use the terminal while the node reads its messages from stdin", async () => {
    const path = await storeRun("forgets_zero.py", 0);
    const commands = ["b keep", "c", "p 'value', value, values", "n", "n", "q"];
    expect(await debugInTerminal(path, commands)).toContain("('value', 0, [])");
  });

  it("quits on q although the node has a thread that never ends", async () => {
    const folder = createTempDirectory();
    scratches.push(folder);
    const thread = "import threading\nthreading.Thread(target=threading.Event().wait).start()\n";
    const source = readFileSync(fixture("forgets_zero.py"), "utf8").replace(/^(?=import )/m, thread);
    writeFileSync(join(folder.path, "node.py"), source, { mode: 0o755 });
    const options = ["-w", "broadcast", "--node-count", "1", "--at", "0s n0 broadcast 0", "--recovery", "0"];
    await glomers(folder.path, "test", "--bin", "node.py", ...options);
    expect(await debugInTerminal(folder.path, ["q"])).toContain("(Pdb)");
  });

  it.each(listPythons())(
    "stops in the template node's own code on Python $version",
    async ({ executable }) => {
      const folder = createTempDirectory();
      scratches.push(folder);
      symlinkSync(executable, join(folder.path, "python3"));
      const env = { ...environment, PATH: `${folder.path}:${process.env.PATH}` };
      const project = await runNew(folder, "mine", "python", "echo", "--empty");
      await glomers(
        project,
        "test",
        "-w",
        "echo",
        "--bin",
        "node.py",
        "--node-count",
        "1",
        "--time-limit",
        "1",
      );
      expect(await debugInTerminal(project, ["q"], env)).toMatch(/> .*\/node\.py\(\d+\)/);
    },
  );
});

// Do not run this concurrently. If another test is running in virtual time, importing the file loader may be
// mistaken for node code.
describe("debug after a broken invariant", () => {
  it("says that an invariant is not checked again, and does not accuse a fixed node", async () => {
    const folder = createTempDirectory();
    scratches.push(folder);
    const invariants = join(folder.path, "invariants.js");
    writeFileSync(
      invariants,
      `export default { "reads name their node": () => ({ kind, message }) => {
        if (kind !== "send" || message.body.type !== "read_ok" || message.body.node) return;
        return { text: "No name.", messages: [message] };
      } };`,
    );
    const path = await storeRun("forgets_zero.py", 1, "--invariants", invariants);
    const debug = (...flags: readonly string[]) => glomers(path, "debug", "store/latest", ...flags);
    const unchanged = await debug("--dry-run");
    expect(unchanged.out).toMatch(/^n0 repeated (\d+) of \1 messages\. The invariant is not checked again/m);
    expect(unchanged.code).toBe(0);

    const program = join(path, "right.py");
    const text = readFileSync(fixture("forgets_zero.py"), "utf8");
    writeFileSync(program, text.replace("= values", '= values; reply["node"] = node'), { mode: 0o755 });
    const fixed = await debug("--dry-run", "--bin", program);
    expect(fixed.out).toMatch(/The invariant is not checked again.*\nThe first difference\./);
    expect(fixed.out).not.toContain("mistake");
    expect(fixed.code).toBe(1);

    const shrunk = await debug("--shrink");
    expect(shrunk.out).toContain("This run broke an invariant, which is not checked again");
    expect(shrunk.code).toBe(1);
  });
});
