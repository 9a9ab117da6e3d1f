#!/usr/bin/env node
/**
 * The command that `npm install --global .` links. npm silently skips a bin whose file is missing, as the build's is in
 * a new clone.
 */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The exit code for bad arguments, which no verdict has. */
const CANNOT_START = 254;

const bin = new URL("dist/bin.js", import.meta.url);
if (existsSync(bin)) {
  void import(bin.href);
} else {
  const clone = fileURLToPath(new URL("../..", import.meta.url));
  process.stderr.write(`glomers is not built yet. In ${clone}, run: npx -y pnpm@12 start\n`);
  process.exitCode = CANNOT_START;
}
