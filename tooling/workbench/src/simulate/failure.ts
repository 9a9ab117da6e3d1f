/** The errors that `simulate` throws: the failure, its explanation, and how to inspect the run. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describeOptionWarnings, render } from "@gossip-glomers/diagnostics";
import { shellQuote } from "@gossip-glomers/engine";
import {
  createStyle,
  escapeControls,
  escapeWorkflowCommands,
  renderEvidence,
} from "@gossip-glomers/report/terminal";
import manifest from "../../package.json" with { type: "json" };
import { detectCliName } from "../cli/cli-name.ts";
import { storeRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { saveSendingFiles } from "../run/save-code.ts";

export function createSimulationError(result: CompletedRun): Error {
  const text = [...explainFailure(result), storeAndDescribe(result)].join("\n\n");
  const error = new Error(escapeWorkflowCommands(escapeControls(text)));
  error.name = "SimulationError";
  // Our own stack frames are of no use to the reader. The test runner shows the test's location.
  error.stack = `${error.name}: ${error.message}`;
  return error;
}

/**
 * Adds the seed to an error thrown by the user's code. Mutates the error, so that the test runner can still
 * show its diff.
 */
export function appendSeed(error: unknown, result: CompletedRun): unknown {
  if (!(error instanceof Error)) return error;
  const { message, stack } = error;
  const extended = `${message}\n\n${storeAndDescribe(result)}`;
  // The message of a DOMException has no setter.
  Object.defineProperty(error, "message", { value: extended, writable: true, configurable: true });
  // Update the stack's copy of the message too, because Node's test runner prints only the stack.
  if (stack !== undefined && message !== "") error.stack = stack.replace(message, () => extended);
  return error;
}

function explainFailure({ outcome }: CompletedRun): readonly string[] {
  if (outcome.kind === "crashed") return [`The run crashed: ${outcome.reason}`];
  const { findings, run } = outcome.judged;
  const [first] = findings;
  if (first === undefined) return ["The verdict is unknown, for an unknown reason."];
  const { headline, because } = first.story;
  const disagreement = findings.find(({ kind }) => kind === "verdicts-differ")?.summary ?? "";
  return [
    [headline, because, first.severity === "error" ? disagreement : ""]
      .filter((line) => line !== "")
      .join("\n"),
    ...describeOptionWarnings(run).map((warning) => render(warning)),
    ...renderEvidence(findings, createStyle(false)),
  ];
}

/**
 * Stores the run and returns the command that opens its report. There is no replay command, because the
 * server is a function in the test and not a module that the command line could load.
 */
function storeAndDescribe(result: CompletedRun): string {
  const seed = `Seed ${result.seed}. To run only this seed, use seeds: [${result.seed}].`;
  try {
    const root = mkdtempSync(join(tmpdir(), "glomers-"));
    const folder = storeRun(result, { root, version: manifest.version });
    saveSendingFiles(result, folder, process.cwd());
    const program = fileURLToPath(new URL("../bin.js", import.meta.url));
    const glomers = detectCliName(program, process.cwd(), process.env.PATH ?? "");
    return `${seed} To see every message, run:\n${glomers} open ${shellQuote(folder)}`;
  } catch {
    // A failure to store the run must not hide the failure of the test.
    return seed;
  }
}
