/** The lines that reports cite for a program on the Rust template. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { useDebianCrates } from "../utils/debian-crates.ts";
import { readFailedRun } from "../utils/extra-tests.ts";
import { createTempDirectory, fixture, glomers, type TempDirectory } from "../utils/glomers.ts";
import { isSupported, listSenders, locate } from "../utils/rust-programs.ts";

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

  it("names the user's call of the library, and no line for a reply that a handler returns", async () => {
    const { text } = await challenge("4");
    expect(text).toContain(basename(locate("cas", sources)));
    expect(text).not.toContain("lib.rs");
    expect(listSenders(project).sort()).toEqual([
      "add_ok none",
      `cas ${locate("cas", sources)}`,
      `init_ok ${locate("init", sources)}`,
      `read ${locate("read", sources)}`,
      "read_ok none",
    ]);
  });

  it("fails a deadlock that stops only sends, and lists its lines", async () => {
    const { code, text } = await challenge("5a");
    expect(code).toBe(exitCode.invalid);
    expect(text).toContain("incorrect behaviour");
    expect(await readFailedRun(project)).toBe("smoke");
    expect(text).toContain(`its handler waits for a lock at ${locate("second-lock", sources)}.`);
    expect(text).toContain(basename(locate("first-lock", sources)));
  });

  it("fails sends that hang although the holder of their lock has a timer", async () => {
    const { code, text } = await challenge("5a", "--", "slow");
    expect(text).toContain("incorrect behaviour");
    expect(await readFailedRun(project)).toBe("smoke");
    expect(code).toBe(exitCode.invalid);
  });
});
