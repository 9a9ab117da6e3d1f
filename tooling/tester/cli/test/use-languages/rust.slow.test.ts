/** A Cargo project in virtual time. The shim's own tests are in `languages/rust`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { chooseProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { challenge } from "../utils/echo-runs.ts";
import { allowProcessRun, environment, glomers } from "../utils/glomers.ts";
import { createCrate, ECHO, isSupported, MANIFEST, WRONG_ECHO } from "../utils/rust-programs.ts";

allowProcessRun();

describe.runIf(isSupported)("a Cargo project", () => {
  it("is guessed for virtual time, leaves only its store and lockfile behind, and is then unchanged", async () => {
    const folder = createCrate(ECHO);
    const result = await challenge(folder);
    expect(result).toMatchObject({ verdict: "passed", program: { kind: "module", name: "src/main.rs" } });
    expect(result.movedRuns).toBeUndefined();
    expect(readdirSync(folder).sort()).toEqual(["Cargo.lock", "Cargo.toml", "src", "store"]);
    expect(readFileSync(join(folder, "Cargo.toml"), "utf8")).toBe(MANIFEST);
    expect(await challenge(folder, "--changed")).toMatchObject({ unchanged: true });
    writeFiles(folder, { "src/main.rs": WRONG_ECHO });
    expect(await challenge(folder, "--changed")).toMatchObject({ verdict: "failed" });
  });

  it("has in virtual time the inputs and passes that it has in real time", async () => {
    const directory = createCrate(ECHO);
    const context = { directory, env: environment, version: "0.0.0" };
    const named = { kind: "bin", file: "src/main.rs" } as const;
    const chosen = chooseProgram(
      { ...NO_FLAGS, named },
      { workload: "echo", part: "1" },
      new Folder(context),
    );
    if (!("subject" in chosen)) throw new Error("The program was not found.");
    const store = join(directory, "store");
    const asProcess = await snapshotInputs(chosen.subject, store, context);
    const asModule = await snapshotInputs({ kind: "module", file: ".", args: [] }, store, context);
    expect(asModule?.scope).toEqual(asProcess?.scope);
    expect(asModule?.processDigest).toEqual(asProcess?.digest ?? "a digest");
  });

  it("is not run if it does not compile, and shows Cargo's error", async () => {
    const folder = createCrate(ECHO.replace("// start", "missing();"));
    const { code, err } = await glomers(folder, "challenges", "1");
    expect(readdirSync(folder)).not.toContain("target");
    expect(err).toMatch(/101: cargo build --release --bin=echo\nerror\[E0425\]/);
    expect(code).toBe(exitCode.badArguments);
  });
});
