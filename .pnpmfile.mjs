/**
 * pnpm loads this file before it installs or runs anything. It does two things that no setting can:
 *
 * - It stops on a Node that `engines` does not allow. `engineStrict` checks only during an install.
 * - It records Node's version in a file that Turborepo hashes. Turborepo itself hashes only the range in
 *   `engines`, and would replay results from another Node.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";

const VERSION_FILE = new URL(".turbo/node-version", import.meta.url);

function checkNodeVersion() {
  const { engines } = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
  const oldest = engines.node.replace(">=", "");
  const found = process.versions.node;
  if (found.localeCompare(oldest, "en", { numeric: true }) >= 0) return;
  process.stderr.write(`This repository needs Node ${oldest} or newer, but this is Node ${found}.\n`);
  process.exit(1);
}

function recordNodeVersion() {
  // Turborepo starts pnpm for every task, and may be reading the file meanwhile.
  if (existsSync(VERSION_FILE) && readFileSync(VERSION_FILE, "utf8") === process.version) return;
  mkdirSync(new URL(".", VERSION_FILE), { recursive: true });
  writeFileSync(VERSION_FILE, process.version);
}

checkNodeVersion();
recordNodeVersion();
