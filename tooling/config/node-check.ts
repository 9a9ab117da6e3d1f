/** The first lines of a solution's bin, which tell the user of an old Node what it lacks. */
import { readFileSync } from "node:fs";

/**
 * The oldest Node that runs any of the bins. In the syntax of Node 12, each private field would be a lookup in a
 * `WeakMap`, and a request would take up to twice the CPU time.
 */
export const SYNTAX_TARGET = "node16.11";

/**
 * Returns the check for the package in the working directory.
 *
 * Node parses a whole file before it runs any of it, so a Node before `SYNTAX_TARGET` never gets to the check. Its
 * syntax error quotes the first line that it cannot parse. That line is the one with the static block, which is new
 * in Node 16.11, and it has the sentence too.
 *
 * @param attemptsFrom - the oldest Node on which the bin goes on after the sentence, such as "16.11"
 */
export function renderNodeCheck(attemptsFrom: string): string {
  const { bin, engines } = JSON.parse(readFileSync("package.json", "utf8"));
  const [name] = Object.keys(bin);
  const oldest = engines.node.replace(">=", "");
  const requirement = `${name} needs Node ${oldest} or newer`;
  return `/* ${requirement}. */ (class { static {} });
if (${renderIsOlderThan(oldest)}) {
  console.error("${requirement}, but this is Node " + process.versions.node + ".");
  if (${renderIsOlderThan(attemptsFrom)}) process.exit(1);
}`;
}

function renderIsOlderThan(version: string): string {
  const [major, minor = "0"] = version.split(".");
  const rank = Number(major) * 1000 + Number(minor);
  return `process.versions.node.split(".")[0] * 1000 + Number(process.versions.node.split(".")[1]) < ${rank}`;
}
