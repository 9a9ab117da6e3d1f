/** The lines that reports cite for a Rust program, in an optimized build of a workspace. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { canTest } from "@gossip-glomers/config/languages";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { useDebianCrates } from "./debian-crates.ts";
import { createTempDirectory, fixture, glomers, readStoredText, type TempDirectory } from "./glomers.ts";
import { writeFiles } from "./released/user.ts";

const SOURCES = {
  "src/main.rs": readFileSync(fixture("rust-reports/main.rs"), "utf8"),
  "wire/src/lib.rs": readFileSync(fixture("rust-reports/wire.rs"), "utf8"),
};

const describePackage = (name: string): string =>
  `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "2021"\n`;

const FEW_REQUESTS = ["--concurrency", "1", "--rate", "10", "--time-limit", "1"];
const CONTENTION = ["--concurrency", "4", "--rate", "300", "--time-limit", "5"];

/** Returns `file:line` for the line with this label. */
function locate(label: string, sources: Readonly<Record<string, string>> = SOURCES): string {
  for (const [file, text] of Object.entries(sources)) {
    const index = text.split("\n").findIndex((line) => line.endsWith(`// <${label}>`));
    if (index >= 0) return `${file}:${index + 1}`;
  }
  throw new Error(`No line has the label ${label}.`);
}

/** Lists each type of message that n0 has sent in the project's latest run, with its line. */
function listSenders(project: string): string[] {
  const lines = readStoredText(join(project, "store/latest/trace.jsonl")).trim().split("\n");
  const sends = lines
    .map((line) => JSON.parse(line))
    .filter(({ kind, src }) => kind === "send" && src === "n0");
  const senders = sends.map(
    ({ body, source }) => `${body.type} ${source ? `${source.file}:${source.line}` : "none"}`,
  );
  return [...new Set(senders)];
}

const isSupported = canTest("cargo") && process.platform === "linux" && process.arch === "x64";

describe.runIf(isSupported)("a report on Rust", () => {
  let folder: TempDirectory;
  beforeAll(() => {
    folder = createTempDirectory();
    writeFiles(folder.path, {
      ...SOURCES,
      "Cargo.toml": `${describePackage("node")}[dependencies]\nwire = { path = "wire" }\n[workspace]\n`,
      "wire/Cargo.toml": describePackage("wire"),
    });
  });
  afterAll(() => folder.remove());

  async function run(mistake: string, load: readonly string[]) {
    const options = [
      "-w",
      "unique-ids",
      "--node-count",
      "1",
      "--availability",
      "total",
      "--seed",
      "2",
      ...load,
    ];
    const { code, out, err } = await glomers(folder.path, "test", ...options, "--module", ".", "--", mistake);
    return { code, text: (out + err).replace(/\s+/g, " ") };
  }

  it("names the sender in a closure of an async function and in a library crate, and not their helper", async () => {
    const { text } = await run("alike", FEW_REQUESTS);
    expect(text).toContain(locate("answers"));
    expect(listSenders(folder.path)).toEqual([
      `init_ok ${locate("greets")}`,
      `generate_ok ${locate("answers")}`,
    ]);
  });

  it("names no line for a message that a writer's thread has printed", async () => {
    await run("writer", FEW_REQUESTS);
    expect(listSenders(folder.path)).toEqual([`init_ok ${locate("greets")}`, "generate_ok none"]);
  });

  it("takes no stacks in a run that passes", async () => {
    expect(await run("gap", FEW_REQUESTS)).toMatchObject({ code: exitCode.valid });
    expect(listSenders(folder.path)).toEqual(["init_ok none", "generate_ok none"]);
  });

  it("names the line at which a thread was paused between two locks", async () => {
    const { text } = await run("gap", CONTENTION);
    expect(text).toMatch(new RegExp(`was preempted at (${locate("reads")}|${locate("writes")}) `));
    // The repeat is used only if its trace is the same, with all of its pauses.
    expect(listSenders(folder.path)).toContain(`init_ok ${locate("greets")}`);
  });

  it("leads with a line of a deadlock, and lists the other", async () => {
    const { text } = await run("order", CONTENTION);
    const lines = [locate("second-next"), locate("second-issued")];
    expect(text).toMatch(new RegExp(`its handler waits for a lock at (${lines.join("|")})\\.`));
    for (const line of lines) expect(text).toContain(`${line}: `);
    expect(text).not.toContain("goroutine");
  });

  it("leads with the main loop for which requests are queued, and not with a bystander", async () => {
    const { text } = await run("timer", FEW_REQUESTS);
    expect(text).toContain(`its handler waits for a lock at ${locate("main-loop")}.`);
    expect(text).toContain(`1 thread of n0 waited for a lock at ${locate("bystander")} `);
  });

  it("does not blame the idle workers of a pool for a request that they have ignored", async () => {
    const { code, text } = await run("pool", FEW_REQUESTS);
    expect(code).toBe(exitCode.invalid);
    expect(text).not.toMatch(/wait(s|ed) (for a lock|to receive)/);
  });

  it.each([
    ["panic", "panics"],
    ["file", "lacks"],
  ])("names the line of a %s", async (mistake, label) => {
    expect((await run(mistake, FEW_REQUESTS)).text).toContain(locate(label));
  });
});

/** The first build compiles serde_json. */
describe.runIf(isSupported)("a challenge on the Rust template", { timeout: 600_000 }, () => {
  const sources = { "src/main.rs": readFileSync(fixture("rust-reports/on-template.rs"), "utf8") };
  let folder: TempDirectory;
  let project: string;
  beforeAll(async () => {
    folder = createTempDirectory();
    project = join(folder.path, "node");
    await glomers(folder.path, "new", project, "--lang", "rust");
    useDebianCrates(project);
    writeFiles(project, sources);
  });
  afterAll(() => folder.remove());

  async function challenge(id: string, ...args: string[]) {
    const { code, out } = await glomers(project, "challenges", id, "--seed", "1", "--module", ".", ...args);
    return { code, text: out.replace(/\s+/g, " ") };
  }

  it("names the author's call of the library, and no line for a reply that a handler returns", async () => {
    const { text } = await challenge("4");
    expect(text).toContain(locate("cas", sources));
    expect(text).not.toContain("lib.rs");
    expect(listSenders(project).sort()).toEqual([
      "add_ok none",
      `cas ${locate("cas", sources)}`,
      `init_ok ${locate("init", sources)}`,
      `read ${locate("read", sources)}`,
      "read_ok none",
    ]);
  });

  it("fails a deadlock that leaves the run valid, and lists its lines", async () => {
    const { code, text } = await challenge("5a");
    expect(code).toBe(exitCode.invalid);
    expect(text).toContain("blocked handler in the smoke run");
    expect(text).toContain(`its handler waits for a lock at ${locate("second-lock", sources)}.`);
    expect(text).toContain(`${locate("first-lock", sources)}: `);
  });

  it("does not take a slow holder of a lock for a deadlock", async () => {
    const { code, text } = await challenge("5a", "--", "slow");
    expect(text).not.toContain("blocked handler in");
    expect(code).toBe(exitCode.valid);
  });
});
