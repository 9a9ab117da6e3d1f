#!/usr/bin/env node
/** Wraps `glomers` for the documentation tests, adding flags that make each command take a second or two. */

const [command, ...args] = process.argv.slice(2);
const end = args.indexOf("--");
const ownArguments = (end < 0 ? args : args.slice(0, end)).filter((argument) => argument !== "--watch");
const programArguments = end < 0 ? [] : args.slice(end);

/** These flags are appended, and the last occurrence of an option wins. */
function shorteningFlags() {
  const isScripted = ownArguments.includes("--at") || ownArguments.includes("--script");
  if (command === "test")
    return ["--recovery", "0.5", ...(isScripted ? [] : ["--time-limit", "1", "--rate", "20"])];
  const isRealTime = ownArguments.includes("--bin");
  if (command === "sweep")
    return ["--seeds", "1", "--time-limit", "2", "--budget", "0", ...(isRealTime ? ["--recovery", "1"] : [])];
  if (command === "explore") return ["--budget", "1"];
  // Shrinking a program starts dozens of concurrent runs, however small the budget.
  if (command === "shrink") return ["--help"];
  // A hint runs nothing, and refuses `--list`.
  if (ownArguments.includes("--hint")) return [];
  // A challenge on a program takes half a minute. `--list` still validates its name and options.
  const namesRow = ownArguments.some((argument) => /^\d/.test(argument));
  if (command === "challenges" && namesRow) return ["--list"];
  if (command === "challenges" && !ownArguments.includes("--list")) return ["--virtual", "1"];
  return [];
}

process.argv.splice(
  2,
  Number.POSITIVE_INFINITY,
  command,
  ...ownArguments,
  ...shorteningFlags(),
  ...programArguments,
);
await import(new URL("dist/bin.js", import.meta.resolve("@gossip-glomers/cli/package.json")).href);
