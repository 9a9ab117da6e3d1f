import { cpSync, globSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type LintSession, TEMPLATES, writeEmptyNodes } from "./session.ts";

const INSTALL = "micromamba install -c conda-forge --file .ci/rust-linters.txt";
const PACKAGE = "tooling/tester/languages/rust";
const DEBIAN_CRATES = "/usr/share/cargo/registry";

/**
 * Checks our Rust with rustfmt, and the shim and the templates also with Clippy. The templates get the tools'
 * defaults, as in a learner's folder.
 */
export function lintRust(session: LintSession): void {
  writeEmptyNodes("rust", `${session.scratch}/%.rs`);
  if (session.hasTool("rustfmt", INSTALL)) checkFormat(session);
  if (session.hasTool("clippy-driver", INSTALL)) {
    lintShim(session);
    lintTemplates(session);
  }
}

/** rustfmt also follows the `mod` declarations of the files that it gets. */
function checkFormat(session: LintSession): void {
  const flags = session.options.fixes ? [] : ["--check"];
  const ownFiles = globSync([
    `${PACKAGE}/src/shim/{lib,hooks,self_test}.rs`,
    `${PACKAGE}/test/fixtures/{*,*/src}/main.rs`,
    "tooling/tester/cli/{bench/nodes,test/fixtures/*}/*.rs",
  ]);
  session.run("rustfmt", [...flags, "--config-path", `${PACKAGE}/rustfmt.toml`, ...ownFiles]);
  const templates = globSync([`${TEMPLATES}/rust/{src,src/bin,tests}/*.rs`, `${session.scratch}/*.rs`]);
  session.run("rustfmt", [...flags, "--edition", "2021", ...templates]);
}

function lintShim(session: LintSession): void {
  const crate = ["--crate-type=cdylib", "--edition=2021", "--target=x86_64-unknown-linux-gnu"];
  const output = ["--emit=metadata", `--out-dir=${session.scratch}`];
  const lints = ["-Dwarnings", "-Dclippy::undocumented_unsafe_blocks"];
  session.run("clippy-driver", [`${PACKAGE}/src/shim/lib.rs`, ...crate, ...output, ...lints], {
    env: { CLIPPY_CONF_DIR: PACKAGE },
  });
}

/** One crate contains all the nodes as its binaries, and the empty broadcast node as its main one. */
function lintTemplates(session: LintSession): void {
  const crate = join(session.scratch, "node");
  cpSync(`${TEMPLATES}/rust`, crate, { recursive: true });
  cpSync(`${TEMPLATES}/conversations/broadcast.json`, `${crate}/conversation.json`);
  cpSync(`${session.scratch}/broadcast.rs`, `${crate}/src/main.rs`);

  // With Debian's serde_json, Cargo needs no network.
  if (globSync(`${DEBIAN_CRATES}/serde_json-[0-9]*`).length > 0) {
    mkdirSync(`${crate}/.cargo`);
    const config = `[source]\ncrates-io.replace-with = "debian"\ndebian.directory = "${DEBIAN_CRATES}"\n`;
    writeFileSync(`${crate}/.cargo/config.toml`, config);
  }
  // The target folder is kept, so that serde_json is compiled only the first time.
  const env = { CARGO_TARGET_DIR: resolve("node_modules/.cache/clippy"), CARGO_INCREMENTAL: "0" };
  const args = ["clippy", "--quiet", "--lib", "--bins", "--test", "node", "--", "-Dwarnings"];
  session.run("cargo", args, { cwd: crate, env });
}
