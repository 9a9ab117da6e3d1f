/** The first lines of a solution's bin, which tell the user of an old Node what it lacks. */
import { readFileSync } from "node:fs";

/**
 * Node parses a whole file before it runs the first line, and a bin is one file. So all of it is written in the
 * syntax of this Node, which is that of Ubuntu 22.04.
 */
export const SYNTAX_TARGET = "node12.22";

/**
 * Returns the check for the package in the working directory.
 *
 * @param attemptsFrom - the oldest Node on which the bin goes on after the sentence, such as "16.11"
 */
export function renderNodeCheck(attemptsFrom: string): string {
  const { bin, engines } = JSON.parse(readFileSync("package.json", "utf8"));
  const [name] = Object.keys(bin);
  const oldest = engines.node.replace(">=", "");
  return `if (${renderIsOlderThan(oldest)}) {
  console.error("${name} needs Node ${oldest} or newer, but this is Node " + process.versions.node + ".");
  if (${renderIsOlderThan(attemptsFrom)}) process.exit(1);
}`;
}

function renderIsOlderThan(version: string): string {
  const [major, minor = "0"] = version.split(".");
  const rank = Number(major) * 1000 + Number(minor);
  return `process.versions.node.split(".")[0] * 1000 + Number(process.versions.node.split(".")[1]) < ${rank}`;
}
