/**
 * A stand-in for the CLI in the action's tests. It records its arguments, and takes its output, summary
 * and exit code from the environment.
 */
import { appendFileSync, writeFileSync } from "node:fs";

const args = process.argv.slice(2);
const { STAND_IN_CALLS = "", STAND_IN_CODE = "0", STAND_IN_SUMMARY = "", STAND_IN_SAYS = "" } = process.env;
appendFileSync(STAND_IN_CALLS, `${JSON.stringify(args)}\n`);
const isRun = args[1] === "test" || args[1] === "challenges";
const summary = args.indexOf("--summary");
if (summary >= 0 && STAND_IN_SUMMARY !== "") writeFileSync(args[summary + 1] ?? "", STAND_IN_SUMMARY);
if (STAND_IN_SAYS !== "") process.stdout.write(`${STAND_IN_SAYS}\n`);
process.exitCode = isRun ? Number(STAND_IN_CODE) : 0;
