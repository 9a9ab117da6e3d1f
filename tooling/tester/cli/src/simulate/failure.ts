/** The errors that `simulate` throws: the failure, its explanation, and how to inspect the run. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describeOptionWarnings, render } from "@gossip-glomers/diagnostics";
import { hasOperations, shellQuote } from "@gossip-glomers/engine";
import { getUserDirectory } from "@gossip-glomers/host/worker/scratch-directory";
import { listFindings, summarizeRun } from "@gossip-glomers/report";
import {
  createStyle,
  escapeControls,
  escapeWorkflowCommands,
  renderCode,
  renderEvidence,
  renderSetupCode,
  withExecutedLines,
} from "@gossip-glomers/report/terminal";
import { saveSendingFiles } from "@gossip-glomers/runner/explain/save-code";
import { findFailureCause } from "@gossip-glomers/runner/run/cause";
import { isVerdictWithheld } from "@gossip-glomers/runner/run/real-modules";
import { storeRun } from "@gossip-glomers/runner/run/run-and-store";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { readRecordedCode } from "@gossip-glomers/runner/store/code-file";
import { type RunCode, runOfEvents } from "@gossip-glomers/trace";
import manifest from "../../package.json" with { type: "json" };
import { detectCliName } from "../terminal/detect-cli-name.ts";
import { WORKLOAD_PLACEHOLDER } from "./plan.ts";

const INVARIANTS_PLACEHOLDER = "./INVARIANTS";

interface Notes {
  /** Follows the headline. */
  readonly lead?: string;
  /** Follows the evidence. */
  readonly closing?: string;
}

export function createSimulationError(result: CompletedRun, folder: string | null, notes: Notes): Error {
  const code = folder !== null && result.subject.kind === "module" ? readRecordedCode(folder) : null;
  const [headline, ...evidence] = renderFailure(result, code);
  const paragraphs = [headline, notes.lead, ...evidence, notes.closing, describeSeed(result, folder)];
  const text = paragraphs.filter((paragraph) => paragraph !== undefined && paragraph !== "").join("\n\n");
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
  const extended = `${message}\n\n${describeSeed(result, tryToStore(result))}`;
  // The message of a DOMException has no setter.
  Object.defineProperty(error, "message", { value: extended, writable: true, configurable: true });
  // Update the stack's copy of the message too, because Node's test runner prints only the stack.
  if (stack !== undefined && message !== "") error.stack = stack.replace(message, () => extended);
  return error;
}

function renderFailure({ outcome }: CompletedRun, code: RunCode | null): readonly string[] {
  const style = createStyle(false);
  if (outcome.kind === "crashed") {
    const listing = code === null ? [] : renderSetupCode(code, runOfEvents(outcome.events), style);
    return [`The run crashed: ${outcome.reason}`, listing.join("\n")];
  }
  const { run } = outcome.judged;
  const findings = listFindings(outcome.judged);
  const [first] = findings;
  const { headline, because, leadsWithFinding } = summarizeRun(outcome.judged);
  const disagreement = findings.find(({ kind }) => kind === "verdicts-differ")?.summary ?? "";
  return [
    [headline, because, leadsWithFinding ? disagreement : ""].filter((line) => line !== "").join("\n"),
    ...describeOptionWarnings(run).map((warning) => render(warning)),
    ...renderEvidence(
      withExecutedLines(findings, code, run),
      style,
      true,
      renderCode(first, code, run, style),
    ),
  ];
}

/** Returns the run's folder, or null. A failure to store the run must not hide the failure of the test. */
export function tryToStore(result: CompletedRun): string | null {
  try {
    const root = mkdtempSync(join(tmpdir(), "glomers-"));
    const folder = storeRun(result, { root, version: manifest.version });
    if (result.subject.kind === "function") saveSendingFiles(result, folder, getUserDirectory());
    return folder;
  } catch {
    return null;
  }
}

/** Offers no replay command, because the CLI cannot load a server, workload or invariant from a test. */
function describeSeed(result: CompletedRun, folder: string | null): string {
  const { seed } = result;
  const advice = `Seed ${seed}. To run only this seed, use seeds: [${seed}].`;
  if (folder === null) return advice;
  const program = fileURLToPath(new URL("../bin.js", import.meta.url));
  const glomers = detectCliName(program, getUserDirectory(), process.env.PATH ?? "");
  const open = `To see every message, run:\n${glomers} open ${shellQuote(folder)}`;
  if (!canShrink(result)) return `${advice} ${open}`;
  return [advice, offerShrink(result, glomers, folder), open].join("\n");
}

/** `shrink` needs a module, and a run that is invalid. A run with scripted operations is small already. */
function canShrink(run: CompletedRun): boolean {
  if (isVerdictWithheld(run)) return false;
  const { subject, options, outcome } = run;
  const hasStarted = outcome.events.some(({ kind }) => kind === "op");
  const isRandom = !hasOperations(options.script);
  return subject.kind === "module" && hasStarted && isRandom && findFailureCause(outcome) !== null;
}

/** The test may have passed a workload or invariants as objects. Only the user knows which files export them. */
function offerShrink({ options, invariants }: CompletedRun, glomers: string, folder: string): string {
  const words = ["shrink"];
  if (options.workloadFile !== null) words.push("-w", options.workloadFile);
  if (invariants !== null) words.push("--invariants", options.invariantsFile ?? INVARIANTS_PLACEHOLDER);
  const placeholders = [WORKLOAD_PLACEHOLDER, INVARIANTS_PLACEHOLDER].filter((word) => words.includes(word));
  const preparation =
    placeholders.length === 0 ? "" : `put your file in place of ${placeholders.join(" and ")}, and `;
  const command = [glomers, ...[...words, folder].map(shellQuote)].join(" ");
  return `To get a small run and a regression test, ${preparation}run:\n${command}`;
}
