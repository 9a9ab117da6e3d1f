/** Interprets Maelstrom's exit code (MAELSTROM.md 1.2), and explains a missing or unknown verdict. */

import type { Validity } from "@gossip-glomers/checkers";
import { describeCrash } from "@gossip-glomers/engine/stored";
import type { LaunchExit } from "@gossip-glomers/maelstrom";
import { createStyle } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { type Datum, type DatumRecord, isRecord, printEdn, type TestCrash } from "@gossip-glomers/trace";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import type { Recheck } from "./recheck.ts";
import type { MaelstromResult } from "./run-maelstrom.ts";

type Ending = Pick<MaelstromResult, "exit" | "outputTail">;

/** Maelstrom's launcher is a shell script, so it exits with this code if a program is missing. */
const COMMAND_NOT_FOUND = 127;

const VERDICT_BY_EXIT_CODE: ReadonlyMap<number, Validity> = new Map<number, Validity>([
  [exitCode.valid, true],
  [exitCode.invalid, false],
  [exitCode.unknown, "unknown"],
]);

/** Returns null if Maelstrom ended without a verdict. */
export function readMaelstromVerdict(exit: LaunchExit): Validity | null {
  if (exit.kind !== "exited") return null;
  return VERDICT_BY_EXIT_CODE.get(exit.code) ?? null;
}

/** Passes Maelstrom's documented exit codes through. Any other end counts as a crash. */
export function exitCodeForMaelstrom(exit: LaunchExit): ExitCode {
  if (exit.kind === "killed") return exitCode.crashed;
  const documented = [exitCode.valid, exitCode.invalid, exitCode.unknown, exitCode.badArguments] as const;
  return documented.find((code) => code === exit.code) ?? exitCode.crashed;
}

/**
 * Renders a line such as `INVALID  Maelstrom's verdict is invalid (exit code 1).`
 *
 * @param lastRun - null if Maelstrom stored no run
 */
export function renderMaelstromVerdict(result: Ending, lastRun: Recheck | null, colours: boolean): string {
  const { green, red, yellow } = createStyle(colours).palette;
  switch (readMaelstromVerdict(result.exit)) {
    case true:
      return `${green("VALID")}    Maelstrom's verdict is valid (exit code 0).`;
    case false:
      return `${red("INVALID")}  Maelstrom's verdict is invalid (exit code 1).`;
    case "unknown": {
      const results = lastRun?.kind === "checked" ? lastRun.run.stored : null;
      return `${yellow("UNKNOWN")}  Maelstrom could not decide (exit code 2): ${explainUnknownVerdict(results)}.`;
    }
    case null:
      return `${red("FAILED")}   ${explainMissingVerdict(result, lastRun?.crash ?? null)}`;
  }
}

/** @param results - the content of Maelstrom's results.edn */
function explainUnknownVerdict(results: DatumRecord | null): string {
  if (results === null) return "there are no results";
  const { perf, ...otherCheckers } = results;
  const undecided = Object.entries(otherCheckers)
    .filter(([, result]) => isUndecided(result))
    .map(([name]) => `:${name}`);
  if (undecided.length === 0 && perf !== undefined && /gnuplot/i.test(printEdn(perf))) {
    return `it could not draw its graphs, because gnuplot is missing or failed; this is not the nodes' fault; \`${getCliName()} maelstrom doctor\` shows how to install it`;
  }
  if (isUndecided(perf)) undecided.unshift(":perf");
  if (undecided.length === 0) return "results.edn does not say why";
  return `${undecided.join(", ")} in results.edn ${undecided.length === 1 ? "is" : "are"} :unknown`;
}

/** Whether a checker's result has a `:valid?` that is neither true nor false. */
function isUndecided(result: Datum | undefined): boolean {
  if (!isRecord(result)) return false;
  const valid = result["valid?"];
  return valid !== undefined && typeof valid !== "boolean";
}

function explainMissingVerdict({ exit, outputTail }: Ending, crash: TestCrash | null): string {
  if (exit.kind === "killed") {
    return `Maelstrom was killed by ${exit.signal} before it reached a verdict, perhaps because the machine ran out of memory`;
  }
  if (exit.code === exitCode.badArguments) {
    return `Maelstrom rejected the arguments (exit code 254)${quoteOutput("", outputTail)}`;
  }
  const lastOutput = quoteOutput(". Its last output", outputTail);
  if (exit.code === COMMAND_NOT_FOUND) {
    return `Maelstrom's launcher did not find a program (exit code 127), most likely Java; see \`${getCliName()} maelstrom doctor\`${lastOutput}`;
  }
  if (crash !== null) return `${describeCrash(crash)} (Exit code ${exit.code}.)`;
  return `Maelstrom exited with code ${exit.code} before it reached a verdict${lastOutput}`;
}

/**
 * Returns the end of an error message: `leadIn`, followed by the indented output. If the output is empty,
 * says so instead.
 */
function quoteOutput(leadIn: string, output: string): string {
  if (output.trim() === "") return "; it printed nothing.";
  return `${leadIn}:\n${output.replace(/^/gm, "           ")}`;
}
