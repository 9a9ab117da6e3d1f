/** Generates the Node version check at the top of each solution's bin. */
import { readFileSync } from "node:fs";

/**
 * The oldest Node that can parse the bins. Targeting Node 12 would compile each private field to a
 * `WeakMap` lookup, and requests would take up to twice the CPU time.
 */
export const SYNTAX_TARGET = "node16.11";

/**
 * Returns the check's source code for the package in the working directory.
 *
 * Node parses a whole file before running it, so a Node older than `SYNTAX_TARGET` never reaches the check.
 * Its syntax error quotes the first line that it cannot parse. So the first line contains both the version
 * requirement and a static block, which needs Node 16.11.
 */
export function renderNodeCheck(): string {
  const { bin, engines } = JSON.parse(readFileSync("package.json", "utf8"));
  const [name] = Object.keys(bin);
  const oldest = engines.node.replace(">=", "");
  const requirement = `${name} needs Node ${oldest} or newer`;
  return `/* ${requirement}. */ (class { static {} });
if (parseInt(process.versions.node, 10) < ${oldest}) {
  console.error("${requirement}, but this is Node " + process.versions.node + ".");
  process.exit(1);
}`;
}
