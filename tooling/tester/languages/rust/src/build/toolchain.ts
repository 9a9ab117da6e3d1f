/** Runs a project's Rust compiler, and checks that the compiler and this machine support virtual time. */
import { execFile } from "node:child_process";
import { accessSync, constants, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import { OLDEST_RUST } from "../shim.ts";

const SUPPORTED_HOST = "x86_64-unknown-linux-gnu";

export interface Toolchain {
  /** Where rustc runs. rustup chooses a toolchain by the `rust-toolchain.toml` in or above that folder. */
  readonly folder: string;
  /** Such as `1.85.0`. */
  readonly version: string;
  /** The output of `rustc -vV`. It includes the compiler's commit hash. */
  readonly description: string;
}

/** @throws {NeedsRealTime} with the first requirement that is not met */
export async function findToolchain(folder: string): Promise<Toolchain> {
  const description = await runRustc(["-vV"], folder).catch(() => {
    throw createUnsupportedError("Virtual time cannot start rustc.");
  });
  const version = assertSupported(description);
  assertUsableCache(findCacheFolder("rust"));
  return { folder, version, description };
}

/**
 * Returns the version.
 *
 * @param description - the output of `rustc -vV`
 * @throws {NeedsRealTime}
 */
export function assertSupported(description: string): string {
  const host = /^host: (\S+)/m.exec(description)?.[1] ?? "unknown";
  // Ignore the vendor in the target triple, because a Linux distribution may replace `unknown` with its name.
  if (host.replace(/-\w+-linux-/, "-unknown-linux-") !== SUPPORTED_HOST)
    throw createUnsupportedError(
      `Virtual time runs Rust only on x86-64 Linux with glibc, and this is ${host}.`,
    );
  const version = /^release: (\S+)/m.exec(description)?.[1] ?? "0";
  if (version.localeCompare(OLDEST_RUST, "en", { numeric: true }) < 0)
    throw createUnsupportedError(`Virtual time needs Rust ${OLDEST_RUST} or newer, and this is ${version}.`);
  return version;
}

function assertUsableCache(folder: string): void {
  const advice = "set XDG_CACHE_HOME to another folder";
  // These characters separate the paths in `LD_PRELOAD`, which has no way to escape them.
  if (/[ :]/.test(folder))
    throw createUnsupportedError(
      `Virtual time cannot preload a library from a path with a space or colon: ${advice}.`,
    );
  // Detect a `noexec` mount, where no file is executable whatever its mode.
  const probe = join(folder, "probe");
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(probe, "", { mode: 0o755 });
    accessSync(probe, constants.X_OK);
  } catch {
    throw createUnsupportedError(`Virtual time cannot write and run programs in ${folder}: ${advice}.`);
  }
}

/** Runs rustc and returns its stdout. On failure, the thrown error has a `stderr` property. */
export async function runRustc(args: readonly string[], folder: string): Promise<string> {
  // Honor `RUSTC`, as Cargo does.
  const { stdout } = await promisify(execFile)(process.env.RUSTC || "rustc", args, { cwd: folder });
  return stdout;
}
