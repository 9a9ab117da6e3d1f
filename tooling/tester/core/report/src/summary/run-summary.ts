/**
 * Decides what every screen says first about a run: its outcome, and the reason for it. The terminal, a store's
 * table, JSON, JUnit, the list of runs, the HTML report and the playground only render this.
 */

import type { Validity } from "@gossip-glomers/checkers";
import { type Finding, getTraits, phrase, plainFinding, render } from "@gossip-glomers/diagnostics";
import { hasUnfiredFault, type JudgedRun, toStatus } from "@gossip-glomers/engine/data";
import { describePass } from "./describe-pass.ts";

/** A heading, and a sentence or two below it. */
export type Headline = { readonly headline: string; readonly because: string };

/** Plain data. `glomers check --json` prints it, and the HTML report stores it for the list of runs. */
export type RunSummary = Headline & {
  /** The run's verdict, or `failed` if it broke a requirement or limit of its challenge. */
  readonly outcome: "valid" | "invalid" | "unknown" | "failed";
  /** For example "Challenge 3c failed". Null unless a part did not pass because of this run. */
  readonly part: string | null;
  /** Whether the headline is that of the first finding in `listFindings`. */
  readonly leadsWithFinding: boolean;
  /** Null unless Maelstrom made the run and stored its history. An earlier crash is the headline or its cause. */
  readonly maelstrom: MaelstromsVerdict | null;
};

type MaelstromsVerdict = {
  /** Null if Maelstrom stored no results. */
  readonly valid: Validity | null;
  /** Says that Maelstrom's analysis failed, or that its verdict differs from ours. Otherwise empty. */
  readonly note: string;
};

/**
 * Does not evaluate the findings of a valid run, because explaining takes longer than judging.
 *
 * @param shrunk - a smaller run with the same failure. Its explanation is clearer, so it replaces the run's.
 */
export function summarizeRun(judged: JudgedRun, shrunk: JudgedRun | null = null): RunSummary {
  const { valid, part = null } = judged;
  const outcome = part?.finding ? "failed" : toStatus(valid);
  const [first] = outcome === "valid" ? [] : listFindings(judged);
  const reason = first?.severity === "error" ? first : undefined;
  // Only a run's own first finding is shrunk.
  const isShrunk = shrunk !== null && reason !== undefined && reason === judged.findings[0];
  const shrunkReason = isShrunk ? shrunk.findings[0] : undefined;
  const { headline, because } = (shrunkReason ?? reason)?.story ?? describeWithoutFinding(judged);
  return {
    outcome,
    part: part && `Challenge ${part.challenge} ${part.outcome === "failed" ? "failed" : "was not judged"}`,
    headline,
    because,
    leadsWithFinding: reason !== undefined,
    maelstrom: describeMaelstromsVerdict(judged),
  };
}

/**
 * Returns the text for a row of a table. Where there is no verdict, the headline may only say so, and its cause
 * follows.
 */
export function describeInOneLine({ outcome, headline, because, maelstrom }: RunSummary): string {
  const sentences = [headline, outcome === "unknown" ? because : "", maelstrom?.note ?? ""];
  return sentences
    .filter((text) => text !== "")
    .join(" ")
    .replaceAll("\n", " ");
}

/** Lists the findings with the reason for the outcome first. That reason is always an error. */
export function listFindings(judged: JudgedRun): readonly Finding[] {
  const { findings } = judged;
  const reason = findReason(judged);
  if (reason === undefined || (reason === findings[0] && reason.severity === "error")) return findings;
  const isReplaced = (finding: Finding): boolean =>
    findings.includes(reason) ? finding === reason : finding.kind === reason.kind;
  return [{ ...reason, severity: "error" }, ...findings.filter((finding) => !isReplaced(finding))];
}

/** The checkers and the engine report these as warnings, because they prove no mistake of the nodes. */
const KINDS_WITHOUT_VERDICT: ReadonlySet<Finding["kind"]> = new Set([
  "cycle-search-timeout",
  "empty-transaction-graph",
  "huge-offset",
  "incomparable-ids",
  "initial-value",
  "negative-offset",
  "never-ok",
  "only-empty-polls",
  "unchecked-model",
  "undecided",
  "unseen",
] as const);

function findReason(judged: JudgedRun): Finding | undefined {
  const { valid, findings, interrupted = null, part } = judged;
  if (part?.finding) return part.finding;
  if (valid === true) return undefined;
  const [first] = findings;
  if (interrupted !== null) {
    // Findings may be artifacts of the interruption, unless a part failed for them or a flood ended the run.
    if (first !== undefined && (part?.outcome === "failed" || hasLeadingFlood(findings))) return first;
    const headline = phrase("run-interrupted", { text: interrupted });
    return plainFinding("interrupted", "error", { headline, because: [phrase("report-covers-part")] });
  }
  if (first?.severity === "error") return first;
  if (valid === false) return undefined;
  // If the requested test did not take place, that says more than any check that could not decide.
  return (
    findings.find(({ kind }) => kind === "interrupted") ??
    findings.find(({ kind }) => kind === "unfired-fault" && hasUnfiredFault(judged)) ??
    findings.find(
      (finding) => KINDS_WITHOUT_VERDICT.has(finding.kind) || getTraits(finding).absence === "read",
    )
  );
}

/** Whether a message flood is the first finding, apart from uncaught errors. */
export function hasLeadingFlood(findings: readonly Finding[]): boolean {
  return findings.find(({ kind }) => kind !== "uncaught-error")?.kind === "flood";
}

function describeWithoutFinding(judged: JudgedRun): Headline {
  const { valid, part } = judged;
  if (valid !== true) return { headline: `The run ${valid ? "has no verdict" : "is invalid"}.`, because: "" };
  const pass = describePass(judged);
  if (!part) return pass;
  return { headline: `${(part.screenShortfalls ?? part.shortfalls).join("; ")}.`, because: pass.headline };
}

function describeMaelstromsVerdict({ valid: ours, maelstrom }: JudgedRun): MaelstromsVerdict | null {
  if (maelstrom === undefined) return null;
  const { valid, failedAnalysis } = maelstrom;
  if (failedAnalysis.length > 0)
    return {
      valid,
      note: `Maelstrom reached no verdict, so this one is ours alone. ${render(failedAnalysis)}`,
    };
  return {
    valid,
    note: valid === null || valid === ours ? "" : `Maelstrom's verdict was ${toStatus(valid)}.`,
  };
}
