#!/usr/bin/env node
/**
 * The executable. It imports the program dynamically, for two reasons. An old Node could not parse the program,
 * and must get as far as the check below, so this file has only syntax that Node 12 knows. And Node 22 and newer
 * can cache compiled code, but only of modules that are loaded after the cache is enabled.
 */
import module from "node:module";

/** The version in `engines`. */
const OLDEST_NODE_MAJOR = 20;

/** The exit code for bad arguments, which cannot be mistaken for a verdict. */
const CANNOT_START = 254;

const found = process.versions.node;
if (Number.parseInt(found, 10) < OLDEST_NODE_MAJOR) {
  process.stderr.write(`glomers needs Node ${OLDEST_NODE_MAJOR} or newer, but this is Node ${found}.\n`);
  process.exit(CANNOT_START);
}
if ("enableCompileCache" in module && typeof module.enableCompileCache === "function") {
  module.enableCompileCache();
}
void import("./main.ts");
