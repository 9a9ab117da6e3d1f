/** What a failing test prints: what a client suffered, why, the steps that prove it, and where to see more. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { quoted } from "@gossip-glomers/engine";
import picocolors from "picocolors";
import manifest from "../../package.json" with { type: "json" };
import { COLUMNS } from "../report/report.ts";
import { evidence } from "../report/story.ts";
import { findOwnName } from "../run/own-name.ts";
import { storeRun } from "../run/run-and-store.ts";
import type { RunResult } from "../run/run-case.ts";

export function failureOf(ran: RunResult): Error {
  const error = new Error([...reasonsOf(ran), whereToLook(ran)].join("\n\n"));
  error.name = "SimulationError";
  // Where the workbench made it tells nobody anything; the test's own line is told by the runner.
  error.stack = `${error.name}: ${error.message}`;
  return error;
}

/** Adds to an assertion that failed for which seed it did; the runner still shows what it expected. */
export function withSeed(error: unknown, ran: RunResult): unknown {
  if (error instanceof Error) error.message += `\n\n${whereToLook(ran)}`;
  return error;
}

function reasonsOf({ ending }: RunResult): readonly string[] {
  if (ending.kind === "crashed") return [`The run crashed: ${ending.reason}`];
  const { findings } = ending.judged;
  const [first] = findings;
  if (first === undefined) return ["The verdict is unknown, for an unknown reason."];
  const { headline, because } = first.story;
  const look = { paint: picocolors.createColors(false), columns: COLUMNS };
  return [[headline, because].filter((line) => line !== "").join("\n"), ...evidence(findings, look)];
}

/**
 * Keeps the run, so that its report can be opened. To repeat it, the command line would need a module that exports this very server, in a
 * language that this Node can run.
 */
function whereToLook(ran: RunResult): string {
  const seed = `Seed ${ran.seed}. To run only this seed, use seeds: [${ran.seed}].`;
  try {
    const root = mkdtempSync(join(tmpdir(), "glomers-"));
    const folder = storeRun(ran, { root, version: manifest.version });
    const program = fileURLToPath(new URL("../bin.js", import.meta.url));
    const glomers = findOwnName(program, process.cwd(), process.env.PATH ?? "");
    return `${seed} To see every message, run:\n${glomers} open ${quoted(folder)}`;
  } catch {
    // What the test has found matters more than where it could not be written.
    return seed;
  }
}
