#!/usr/bin/env node
/**
 * The executable. It imports the CLI dynamically, for two reasons:
 *
 * - An old Node may be unable to load the CLI, but must reach the version check below.
 * - The compile cache applies only to modules that load after it is enabled.
 */
import module from "node:module";

/** The version in `engines`. */
const OLDEST_NODE = { major: 26, minor: 13 };

/** The exit code for bad arguments, which cannot be mistaken for a verdict. */
const CANNOT_START = 254;

const found = process.versions.node;
const [major = 0, minor = 0] = found.split(".").map(Number);
if (major < OLDEST_NODE.major || (major === OLDEST_NODE.major && minor < OLDEST_NODE.minor)) {
  const oldest = `${OLDEST_NODE.major}.${OLDEST_NODE.minor}`;
  process.stderr.write(`glomers needs Node ${oldest} or newer, but this is Node ${found}.\n`);
  process.exit(CANNOT_START);
}
module.enableCompileCache();
void import("./main.ts");
