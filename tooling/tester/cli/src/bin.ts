#!/usr/bin/env node
/**
 * The executable. It imports the CLI dynamically, for two reasons:
 *
 * - An old Node cannot parse the CLI, but must reach the version check below. So this file uses only Node 12
 *   syntax.
 * - The compile cache applies only to modules that load after it is enabled.
 */
import module from "node:module";

/** The version in `engines`. */
const OLDEST_NODE_MAJOR = 26;

/** The exit code for bad arguments, which cannot be mistaken for a verdict. */
const CANNOT_START = 254;

const found = process.versions.node;
if (Number.parseInt(found, 10) < OLDEST_NODE_MAJOR) {
  process.stderr.write(`glomers needs Node ${OLDEST_NODE_MAJOR} or newer, but this is Node ${found}.\n`);
  process.exit(CANNOT_START);
}
module.enableCompileCache();
void import("./main.ts");
