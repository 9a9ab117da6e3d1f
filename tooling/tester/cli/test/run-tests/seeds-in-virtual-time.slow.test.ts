/** `glomers test --module`: the seed determines the whole run, in any process. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fixture, glomers, glomersInChild, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Runs gossiping nodes for ten seconds, with latency and partitions, and returns the trace. */
async function recordTrace(seed: string, run = glomers): Promise<string> {
  const { path, readCurrentRun } = createDirectory();
  const { code, err } = await run(
    path,
    ...["test", "-w", "unique-ids", "--module", fixture("servers.mjs"), "--seed", seed],
    ...["--node-count", "5", "--time-limit", "10", "--rate", "20"],
    ...["--nemesis", "partition", "--nemesis-interval", "3"],
    ...["--latency", "50", "--latency-dist", "exponential"],
  );
  expect([code, err]).toEqual([0, ""]);
  return readCurrentRun("trace.jsonl");
}

describe("a run in virtual time", () => {
  it("has an identical trace in two processes for one seed, and a different trace for another seed", async () => {
    const runInChild = glomersInChild.bind(null, {});
    const [first, second, other] = await Promise.all([
      recordTrace("7"),
      recordTrace("7", runInChild),
      recordTrace("8"),
    ]);
    for (const kind of ["send", "recv", "drop", "op"]) expect(first).toContain(`"kind":"${kind}"`);
    expect(second === first).toBe(true);
    expect(other === first).toBe(false);
  });

  it("generates a seed, prints it and stores it", async () => {
    const { path, readCurrentRun } = createDirectory();
    const { out } = await glomers(
      path,
      "test",
      "-w",
      "echo",
      "--time-limit",
      "5",
      "--module",
      fixture("servers.mjs"),
    );
    const seed = /--seed (\d+)/.exec(out)?.[1];
    expect(readCurrentRun("trace.jsonl").split("\n")[0]).toContain(`"seed":${seed}`);
    expect(JSON.parse(readCurrentRun("run.json")).command).toContain(`--seed ${seed}`);
  });

  it("accepts the folder of a package as --module", async () => {
    const { path } = createDirectory();
    mkdirSync(join(path, "node"));
    copyFileSync(fixture("servers.mjs"), join(path, "node", "main.mjs"));
    writeFileSync(
      join(path, "node", "package.json"),
      JSON.stringify({ exports: { ".": { import: "./main.mjs" } } }),
    );
    const { code } = await glomers(path, "test", "-w", "echo", "--time-limit", "5", "--module", "node");
    expect(code).toBe(0);
  });

  it("names the operations that contradict each other", async () => {
    const { path } = createDirectory();
    const { code, out } = await glomers(
      path,
      ...[
        "test",
        "-w",
        "unique-ids",
        "--time-limit",
        "2",
        "--node-count",
        "2",
        "--module",
        fixture("same-id.mjs"),
      ],
    );
    expect(out).toMatch(/^INVALID .*n0.*n1.*7/m);
    expect(out.trimEnd().endsWith("Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻")).toBe(true);
    expect(code).toBe(1);
    const { findings } = JSON.parse((await glomers(path, "check", "store/latest", "--json")).out);
    expect(findings[0].story.phrases.headline).toMatchObject({
      id: "duplicate-id",
      params: { nodes: ["n0", "n1"], value: { edn: "7" } },
    });
  });

  it("is debugged with a command that names a script file, if its script is long", async () => {
    const folder = createDirectory();
    const script = Array.from({ length: 30 }, (_, index) => ["--at", `${index * 10}ms n0 generate`]);
    const options = ["-w", "unique-ids", "--module", fixture("same-id.mjs"), "--node-count", "1"];
    await glomers(folder.path, "test", ...options, ...script.flat());
    const { err } = await glomers(folder.path, "debug", "store/latest", "n0");
    const [, file = ""] = /--inspect-brk .* --script (\S+)/.exec(err) ?? [];
    expect(err).not.toContain("--at");
    expect(readFileSync(join(folder.path, file), "utf8").trim().split("\n")).toHaveLength(30);
  });
});

describe.concurrent("a module exits with 255, not 0,", () => {
  it.each<[when: string, text: string, message: RegExp]>([
    [
      "if it calls process.exit on import",
      "export function server() {} process.exit(0);",
      /^glomers: .*process\.exit\b/,
    ],
    [
      "if its server calls process.exit",
      "export const server = () => process.exit(0);",
      /\bn\d exited with code 0.*process\.exit\b/s,
    ],
    [
      "if its import never settles",
      "export function server() {} await new Promise(() => {});",
      /process\.exit\b/,
    ],
  ])("%s", async (_, text, message) => {
    const { path } = createDirectory();
    writeFileSync(join(path, "ends.mjs"), text);
    const { code, err } = await glomersInChild(
      {},
      path,
      "test",
      "-w",
      "echo",
      "--module",
      "ends.mjs",
      "--time-limit",
      "1",
    );
    expect(err).toMatch(message);
    expect(code).toBe(255);
  });
});
