/** Generates the Node version check at the top of each solution's bin. */
import { readFileSync } from "node:fs";

/** Returns the check's source code for the package in the working directory. */
export function renderNodeCheck(): string {
  const { bin, engines } = JSON.parse(readFileSync("package.json", "utf8"));
  const [name] = Object.keys(bin);
  const oldest = engines.node.replace(">=", "");
  const [oldestMajor, oldestMinor = 0] = oldest.split(".");
  return `{
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major < ${oldestMajor} || (major === ${oldestMajor} && minor < ${oldestMinor})) {
    console.error(\`${name} needs Node ${oldest} or newer, but this is Node \${process.versions.node}.\`);
    process.exit(1);
  }
}`;
}
