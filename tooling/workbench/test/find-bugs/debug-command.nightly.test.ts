/** `glomers debug` with real programs, including a pdb session in a terminal. */
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, it } from "vitest";
import {
  bin,
  createTempDirectory,
  environment,
  fixture,
  glomers,
  type TempDirectory,
} from "../utils/glomers.ts";

const scratches: TempDirectory[] = [];
afterAll(() => {
  for (const folder of scratches) folder.remove();
});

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
    // The terminal buffers the keystrokes until pdb reads them.
    const keystrokes = ["b keep", "c", "p 'value', value, values", "n", "n", "q", ""].join("\n");
    const terminal = "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";
    const child = execFile("python3", ["-c", terminal, process.execPath, bin, "debug", "store/latest"], {
      cwd: path,
      env: environment,
    });
    const shown: string[] = [];
    child.stdout?.on("data", (text: string) => shown.push(text));
    child.stdin?.write(keystrokes);
    const code = await new Promise((resolve) => child.once("close", resolve));
    expect(shown.join("")).toContain("('value', 0, [])");
    expect(code).toBe(0);
  });
});

// Not concurrent: during a run in virtual time, the import of the file loader may count as a node's code.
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
