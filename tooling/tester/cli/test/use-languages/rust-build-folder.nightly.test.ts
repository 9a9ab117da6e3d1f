/** Cargo decides where an executable goes, and what has to be compiled again. */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { environment, glomers } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

const MANIFEST = '[package]\nname = "echo"\nversion = "0.1.0"\nedition = "2021"\n';

/** A program that prints a marker and exits, so that a real-time part ends immediately. */
const TELLTALE = 'fn main() { eprintln!("fresh build, without echo_ok"); std::process::exit(3) }';

describe.runIf(canTest("cargo"))("a crate", () => {
  it("runs from where its own configuration puts it, and not as an old build", async () => {
    const path = createProject({
      "echo/Cargo.toml": MANIFEST,
      "echo/.cargo/config.toml": '[build]\ntarget-dir = "elsewhere"',
      "echo/src/main.rs": TELLTALE,
      "echo/target/release/echo": "#!/bin/sh\necho old build >&2",
    });
    const { out } = await glomers(path, "challenges", "1");
    expect(out).toMatch(/^Program {2}--module echo\/src\/main\.rs {3}\(its name fits the challenge\)$/m);
    expect(out).toContain("fresh build");
    const named = await glomers(path, "test", "-w", "echo", "--bin", "echo/src/main.rs");
    expect(named.err).toMatch(
      /fresh build.*^Again +glomers test -w echo --bin echo\/src\/main\.rs --seed \d+$/ms,
    );
  });

  it("reuses in real time the dependencies that its owner has compiled", async () => {
    const path = createProject({
      "Cargo.toml": `${MANIFEST}[dependencies]\nhelper = { path = "helper" }`,
      "src/main.rs": TELLTALE,
      "helper/Cargo.toml": MANIFEST.replace("echo", "helper"),
      "helper/src/lib.rs": "",
    });
    execFileSync("cargo", ["build", "--release", "--quiet"], { cwd: path, env: environment });
    expect((await glomers(path, "challenges", "1", "--bin", "src/main.rs")).out).toContain("fresh build");
    // Cargo 1.100 keeps them in another subfolder than older versions do.
    const built = readdirSync(join(path, "target"), { recursive: true, encoding: "utf8" });
    const libraries = built.filter((name) => name.endsWith(".rlib"));
    expect(libraries).toHaveLength(1);
  });
});
