/**
 * Tests whether a Cargo project runs in virtual or real time, and which settings apply in both. Each test
 * compiles its own program.
 */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { challenge, ONE_ECHO } from "../utils/echo-runs.ts";
import { environment, glomers, glomersInChild, spawnGlomers } from "../utils/glomers.ts";
import { createCrate, ECHO, isSupported, MANIFEST, WRONG_ECHO } from "../utils/rust-programs.ts";

/** Returns environment variables that replace rustc with a wrapper. The wrapper runs `commands` first. */
function wrapRustc(commands: string) {
  const folder = createProject({ rustc: `#!/bin/sh\n${commands}\nexec rustc "$@"\n` });
  return { RUSTC: join(folder, "rustc"), XDG_CACHE_HOME: join(folder, "cache") };
}

describe.runIf(isSupported)("a Cargo project", () => {
  it("is not mistaken for a crate of the same name that shares its owner's build folder", async () => {
    // Cargo assumes that a source file is unchanged if it predates the last build.
    const wrong = createCrate(WRONG_ECHO);
    const right = createCrate(ECHO);
    const env = { CARGO_BUILD_BUILD_DIR: createProject({}) };
    const test = (folder: string) => glomersInChild(env, folder, "test", "--module", ".", ...ONE_ECHO);
    expect(await test(right)).toMatchObject({ code: 0 });
    expect(await test(wrong)).toMatchObject({ code: exitCode.invalid });
  });

  it("stays in real time with --bin, when that is remembered or configured, and with a build of the user's", async () => {
    const expected = { code: exitCode.invalid, program: { kind: "bin", name: "target/release/echo" } };
    const folder = createCrate(WRONG_ECHO);
    expect(await challenge(folder, "--build", "cargo build --release")).toMatchObject(expected);
    expect(await challenge(folder, "--bin", "src/main.rs")).toMatchObject(expected);
    expect(await challenge(folder)).toMatchObject(expected);
    writeFiles(folder, { "glomers.json": JSON.stringify({ parts: { 1: { bin: "src/main.rs" } } }) });
    expect(await challenge(folder)).toMatchObject(expected);
    const { out } = await glomers(folder, "test", ...ONE_ECHO);
    expect(out).toMatch(/a run repeats exactly: glomers test .*--module src\/main\.rs/s);
  });

  it("keeps its profile, features and arguments, and has lines and pauses at locks despite strip and LTO", async () => {
    const start = `assert!(cfg!(feature = "on") && cfg!(configured));
    let count: u8 = std::env::args().nth(1).unwrap().parse().unwrap(); println!("{}", count + 1);`;
    const folder = createCrate(ECHO.replace("// start", start), {
      "Cargo.toml": `${MANIFEST}[features]\ndefault = ["on"]\non = []\n[profile.release]\nstrip = true\nlto = true\noverflow-checks = true`,
      ".cargo/config.toml": '[build]\nrustflags = ["--cfg", "configured"]',
    });
    const { out, err } = await glomersInChild({}, folder, "test", ...ONE_ECHO, "--module", ".", "--", "255");
    expect(out + err).toContain("attempt to add with overflow");
    expect(out + err).toContain("src/main.rs:7");
    expect(err).not.toContain("not tested");
  });

  it("is not taken for a loop that waits while it computes, and gets distinct readings of the wall clock", async () => {
    const start = `use std::hint::black_box;
    let shared = std::sync::Arc::new(0);
    for _ in 0..3_000_000 { black_box(shared.clone()); }
    std::thread::sleep(std::time::Duration::from_millis(1));
    thread_local!(static LEFT: std::cell::Cell<u32> = std::cell::Cell::new(300_000));
    while LEFT.with(|left| left.replace(left.get() - 1) > 1) { drop(black_box(Box::new(0u8))); }
    std::thread::sleep(std::time::Duration::from_millis(1));
    let readings: Vec<_> = (0..2_048).map(|_| std::time::SystemTime::now()).collect();
    assert!(readings.windows(2).all(|pair| pair[0] < pair[1]));`;
    const folder = createCrate(ECHO.replace("// start", start));
    expect(await glomersInChild({}, folder, "test", ...ONE_ECHO, "--module", ".")).toMatchObject({
      code: exitCode.valid,
    });
  });

  it("compiles with a variable from its build script whose name a shell would drop", async () => {
    const folder = createCrate(ECHO.replace("// start", 'assert_eq!(env!("git-hash"), "abc");'), {
      "build.rs": 'fn main() { println!("cargo:rustc-env=git-hash=abc"); }',
    });
    expect(await glomersInChild({}, folder, "test", ...ONE_ECHO, "--module", ".")).toMatchObject({
      code: exitCode.valid,
    });
  });

  it("keeps the hooks if the linker removes the symbols", async () => {
    const folder = createCrate(ECHO, { ".cargo/config.toml": '[build]\nrustflags = ["-Clink-arg=-s"]' });
    const { code, err } = await glomersInChild({}, folder, "test", ...ONE_ECHO, "--module", ".");
    expect(err).not.toContain("not tested");
    expect(code).toBe(exitCode.valid);
  });

  it.each([
    ["the hooks do not compile", 'case "$*" in *crate-name=glomers_hooks*) exit 1;; esac'],
    ["the program does not build with them", 'case "$*" in *"crate-name echo"*sancov*) exit 1;; esac'],
    [
      "the compiler ignores their pass for atomics",
      'for word; do shift; case "$word" in *"(tsan)") ;; *) set -- "$@" "$word";; esac; done',
    ],
  ])("passes in virtual time, and says what it has not tested, if %s", async (_what, commands) => {
    const { code, out } = await glomersInChild(wrapRustc(commands), createCrate(ECHO), "challenges", "1");
    expect(out).toContain("not tested: races at locks and atomics");
    expect(out).not.toContain("real time");
    expect(code).toBe(exitCode.valid);
  });

  it("is compiled through the owner's own wrapper, with the hooks", async () => {
    const folder = createCrate(ECHO.replace("// start", "assert!(cfg!(wrapped));"), {
      ".cargo/config.toml": '[build]\nrustc-workspace-wrapper = "tools/it\'s a wrapper"',
      "tools/it's a wrapper": '#!/bin/sh\nexec "$@" --cfg wrapped\n',
    });
    const { code, err } = await glomersInChild({}, folder, "test", ...ONE_ECHO, "--module", ".");
    expect(err).not.toContain("not tested");
    expect(code).toBe(exitCode.valid);
  });

  it("has no hooks in a run that is rerun in real time", async () => {
    const start = `std::process::Command::new("true").status().unwrap();
    let name = ["glomers", "attach", "hooks"].join(std::hint::black_box("_"));
    let executable = std::fs::read("/proc/self/exe").unwrap();
    assert!(!executable.windows(name.len()).any(|part| part == name.as_bytes()));`;
    const { out } = await glomers(createCrate(WRONG_ECHO.replace("// start", start)), "challenges", "1");
    expect(out).toContain("is rerun in real time");
    expect(out).toContain('"wrong"');
  });

  it.each([
    [
      "a process",
      {
        "src/main.rs": WRONG_ECHO.replace(
          "// start",
          'std::process::Command::new("true").status().unwrap();',
        ),
      },
      /process/,
    ],
    [
      "a static executable",
      { ".cargo/config.toml": '[build]\nrustflags = ["-Ctarget-feature=+crt-static"]' },
      /is static/,
    ],
    [
      "a clock that bypasses libc",
      {
        "Cargo.toml": `${MANIFEST}[dependencies]\nquanta = { path = "clock" }`,
        "clock/Cargo.toml": MANIFEST.replace("echo", "quanta"),
        "clock/src/lib.rs": '#[inline(never)] pub fn start() { eprintln!("started") }',
        "src/main.rs": WRONG_ECHO.replace("// start", "quanta::start();"),
      },
      /crate quanta/,
    ],
  ])(
    "is rerun in real time for %s, with one line that says why, and no build in the owner's folder",
    async (_what, files, reason) => {
      const folder = createCrate(WRONG_ECHO, files);
      const { code, out } = await glomers(folder, "challenges", "1");
      expect(out.match(/is rerun in real time.*/g)).toEqual([expect.stringMatching(reason)]);
      expect(out).toContain('"wrong"');
      expect(code).toBe(exitCode.invalid);
      expect(readdirSync(folder)).not.toContain("target");
    },
  );

  it.each([
    [
      "its flags conflict with our settings",
      {
        "Cargo.toml": `${MANIFEST}[profile.release]\nlto = true`,
        ".cargo/config.toml": '[build]\nrustflags = ["-Clto"]',
      },
      /not for virtual time \(error: options/,
    ],
    [
      "it looks for a file from the path of its executable",
      {
        "src/main.rs": WRONG_ECHO.replace(
          "// start",
          'std::fs::read(std::env::current_exe().unwrap().with_file_name("../../Cargo.toml")).unwrap();',
        ),
      },
      /Only in virtual time/,
    ],
  ])("is rerun in real time with the owner's own build if %s", async (_what, files, reason) => {
    const { code, out } = await glomers(createCrate(WRONG_ECHO, files), "challenges", "1");
    expect(out.match(/is rerun in real time.*/g)).toEqual([expect.stringMatching(reason)]);
    expect(out).toContain('"wrong"');
    expect(code).toBe(exitCode.invalid);
  });

  it("shows the error of a build script that fails in the owner's own build too", async () => {
    const folder = createCrate(ECHO, { "build.rs": 'fn main() { panic!("no schema") }' });
    const { code, err } = await glomers(folder, "challenges", "1");
    expect(err).toContain("no schema");
    expect(code).toBe(exitCode.badArguments);
  });

  it("runs as with --bin if no program can be started from the cache", async () => {
    // Imitate a `noexec` mount with a non-executable file. `access` cannot tell the difference.
    const cache = createProject({ "glomers/rust/probe": "" });
    const { code, out } = await glomersInChild(
      { XDG_CACHE_HOME: cache },
      createCrate(WRONG_ECHO),
      "challenges",
      "1",
    );
    expect(out).toContain("This part is rerun in real time. Virtual time cannot write and run programs in");
    expect(code).toBe(exitCode.invalid);
  });

  it("is rerun in real time if the shim does not compile, which doctor tells too", async () => {
    const env = wrapRustc('case "$*" in *glomers_shim*) echo "error: no linker" >&2; exit 1;; esac');
    const folder = createCrate(WRONG_ECHO);
    const { code, out } = await glomersInChild(env, folder, "challenges", "1");
    expect(out).toMatch(/This part is rerun in real time\. Virtual time cannot compile .*error: no linker/);
    expect(code).toBe(exitCode.invalid);
    expect((await glomersInChild(env, folder, "doctor")).out).toContain("error: no linker");
    expect((await glomersInChild({}, folder, "doctor")).out).toMatch(/Rust .*has passed the self-test/);
  });

  it("is rerun in real time if the shim does not load", async () => {
    const env = wrapRustc(
      'case "$*" in *glomers_shim*) for last; do :; done; echo damaged > "$last"; exit;; esac',
    );
    const { code, out } = await glomersInChild(env, createCrate(WRONG_ECHO), "challenges", "1");
    expect(out).toContain("This part is rerun in real time. Virtual time has failed its self-test with Rust");
    expect(code).toBe(exitCode.invalid);
  });

  it("runs as with --bin on a toolchain that virtual time does not support", async () => {
    const env = wrapRustc(
      'if [ "$1" = -vV ]; then rustc -vV | sed "s/^release: .*/release: 1.69.0/"; exit; fi',
    );
    const folder = createCrate(WRONG_ECHO);
    const { code, out } = await glomersInChild(env, folder, "challenges", "1", "--json");
    expect(JSON.parse(out).tests[0]).toMatchObject({
      movedRuns: [{ cause: "lack", reason: expect.stringContaining("and this is 1.69.0") }],
      program: { kind: "bin", name: "target/release/echo" },
    });
    expect(code).toBe(exitCode.invalid);
  });

  it("is tested again under --watch once a member that it uses is saved", async () => {
    const folder = createProject({
      "Cargo.toml": '[workspace]\nmembers = ["echo", "shared"]\nresolver = "2"',
      "echo/Cargo.toml": `${MANIFEST}[dependencies]\nshared = { path = "../shared" }`,
      "echo/src/main.rs": "fn main() { shared::main() }",
      "shared/Cargo.toml": MANIFEST.replace("echo", "shared"),
      "shared/src/lib.rs": WRONG_ECHO.replace("fn main", "pub fn main"),
    });
    const watch = spawnGlomers(folder, ["challenges", "1", "--module", "echo", "--watch"]);
    expect(await watch.waitForOutput("Ctrl-C")).toContain("Challenge 1 failed");
    writeFiles(folder, { "shared/src/lib.rs": ECHO.replace("fn main", "pub fn main") });
    await watch.waitForOutput("✓ 1");
    watch.kill("SIGINT");
    await watch.finished;
  });

  it("leaves the owner's own build fresh", async () => {
    const folder = createCrate(ECHO);
    const build = () =>
      execFileSync("cargo", ["build", "--release", "--message-format=json"], {
        cwd: folder,
        env: environment,
        encoding: "utf8",
        stdio: "pipe",
      });
    build();
    const executable = readFileSync(join(folder, "target/release/echo"));
    expect((await glomers(folder, "test", ...ONE_ECHO, "--module", "Cargo.toml")).code).toBe(exitCode.valid);
    expect(readFileSync(join(folder, "target/release/echo")).equals(executable)).toBe(true);
    expect(build()).toContain('"fresh":true');
  });
});
