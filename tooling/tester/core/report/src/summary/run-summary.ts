/**
 * Decides what every screen says first about a run: its outcome, and the reason for it. The terminal, a
 * store's table, JSON, JUnit, the list of runs, the HTML report and the playground only render this. The
 * run's figures are in run-figures.ts.
 */

import type { Validity } from "@gossip-glomers/checkers";
import {
  abridgeFindings,
  type Finding,
  getTraits,
  phrase,
  plainFinding,
  render,
} from "@gossip-glomers/diagnostics";
import {
  hasNodeExited,
  hasUnfiredFault,
  type JudgedRun,
  type RunProgress,
  type RunResult,
  toStatus,
} from "@gossip-glomers/engine/data";
import { NS_PER_SECOND } from "@gossip-glomers/trace";
import { describePass } from "./describe-pass.ts";
import { describeBusyRun } from "./overload.ts";

/** A heading, and a sentence or two below it. */
export type Headline = { readonly headline: string; readonly because: string };

/** Plain data. `glomers check --json` prints it, and the HTML report stores it for the list of runs. */
export type RunSummary = Headline & {
  /**
   * The run's verdict. It is `failed` instead if the run broke a rule of its challenge, or if its only
   * problem is that a node exited. Only `glomers serve`, which watches a store, can tell that a run is
   * `running`.
   */
  readonly outcome: "valid" | "invalid" | "unknown" | "failed" | "running";
  /** For example "Challenge 3c failed". Null unless a part did not pass because of this run. */
  readonly part: string | null;
  /** Whether the headline is that of the first finding in `listFindings`. */
  readonly leadsWithFinding: boolean;
  /** Set if a busy machine or slow nodes may have affected the run. Screens show it before the headline. */
  readonly busy?: string;
  /** Says which settings the check had to assume, because the run does not record them. */
  readonly assumed?: string;
  /** See `JudgedRun`. */
  readonly isRejudged?: true;
  /**
   * Maelstrom's own verdict. Null unless Maelstrom made the run and stored its history. If Maelstrom crashed
   * before that, the headline or its cause says so.
   */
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
  const { part = null, progress } = judged;
  if (progress !== undefined) return summarizeProgress(progress);
  const reason = findShrunkReason(judged, shrunk) ?? findReason(judged);
  const { headline, because } = reason?.story ?? describeWithoutFinding(judged);
  const busy = describeBusyRun(judged);
  return {
    outcome: decideOutcome(judged),
    part: part && `Challenge ${part.challenge} ${part.outcome === "failed" ? "failed" : "was not judged"}`,
    headline,
    because,
    leadsWithFinding: reason !== undefined,
    ...(busy !== null && { busy }),
    ...(judged.assumed !== undefined && { assumed: render(judged.assumed) }),
    ...(judged.isRejudged && { isRejudged: true }),
    maelstrom: describeMaelstromsVerdict(judged),
  };
}

/** Summarizes a run that is still in progress. */
export function summarizeProgress({ elapsed }: RunProgress): RunSummary {
  const time = elapsed === null ? "" : `, at ${(elapsed / NS_PER_SECOND).toFixed(0)} s`;
  return {
    outcome: "running",
    part: null,
    headline: `The run is in progress${time}.`,
    because: "It gets its verdict when it ends.",
    leadsWithFinding: false,
    maelstrom: null,
  };
}

/** Does not evaluate any findings. */
export function decideOutcome(judged: JudgedRun): RunSummary["outcome"] {
  return judged.part?.finding || failsOnlyForExit(judged) ? "failed" : toStatus(judged.valid);
}

/**
 * Whether a node exited in a run that is not invalid. Maelstrom's checkers ignore exits, but the test still
 * fails, unless it was interrupted and so has no verdict.
 */
function failsOnlyForExit(judged: JudgedRun): boolean {
  const { interrupted = null } = judged;
  if (judged.valid === false || interrupted !== null || !hasNodeExited(judged.run)) return false;
  return judged.valid === true || judged.header.options["maelstrom-compat"] === true;
}

/**
 * Returns the shrunk run's first finding, if it should replace the original run's headline. That requires the
 * original to lead with a checker's error, because nothing else is shrunk.
 */
export function findShrunkReason(judged: JudgedRun, shrunk: JudgedRun | null): Finding | undefined {
  if (shrunk === null) return undefined;
  const [first] = shrunk.findings;
  return first?.severity === "error" && leadsWithOwnError(judged) ? first : undefined;
}

function leadsWithOwnError(judged: JudgedRun): boolean {
  // A finished, invalid run always leads with a checker's error. Return early, because explaining a run takes
  // as long as checking it.
  if (judged.valid === false && !judged.part?.finding && (judged.interrupted ?? null) === null) return true;
  const reason = findReason(judged);
  return reason?.severity === "error" && reason === judged.findings[0];
}

/**
 * Like `listFindings`, but for a report of one screen, which has no room to explain Maelstrom's behaviour.
 */
export function listBriefFindings(
  judged: RunResult & JudgedRun,
  shrunk: JudgedRun | null,
): readonly Finding[] {
  const findings = listFindings(judged);
  return abridgeFindings(findings, {
    shrunk: findShrunkReason(judged, shrunk) && shrunk?.findings,
    // If the run missed a performance limit, do not call it valid on Maelstrom. Maelstrom never checks those
    // limits.
    isValid:
      judged.status === "valid" && judged.fatalMistake === undefined && findings[0]?.kind !== "missed-limit",
  });
}

/**
 * Returns the text for a row of a table. Where there is no verdict, the headline may only say so, and its
 * cause follows.
 */
export function describeInOneLine({ outcome, headline, because, maelstrom, busy }: RunSummary): string {
  const sentences = [headline, outcome === "unknown" ? because : "", maelstrom?.note ?? "", busy ?? ""];
  return sentences
    .filter((text) => text !== "")
    .join(" ")
    .replaceAll("\n", " ");
}

/** Lists the findings with the reason for the outcome first. That reason is always an error. */
export function listFindings(judged: JudgedRun): readonly Finding[] {
  // Findings about a part of a run prove nothing, since a missing value may still arrive.
  if (judged.progress !== undefined) return [];
  const { findings } = judged;
  const reason = findReason(judged);
  if (reason === undefined || (reason === findings[0] && reason.severity === "error")) return findings;
  const isReplaced = (finding: Finding): boolean =>
    findings.includes(reason) ? finding === reason : finding.kind === reason.kind;
  return [{ ...reason, severity: "error" }, ...findings.filter((finding) => !isReplaced(finding))];
}

/** Returns the finding that decides the outcome, with the severity that its checker gave it. */
export function findReason(judged: JudgedRun): Finding | undefined {
  const { valid, interrupted = null, part } = judged;
  if (part?.finding) return part.finding;
  if (decideOutcome(judged) === "valid") return undefined;
  const { findings } = judged;
  const [first] = findings;
  if (interrupted !== null) {
    // Findings may be artifacts of the interruption, unless a part failed for them, a flood ended the run, or
    // a node had exited.
    const isProven = part?.outcome === "failed" || hasLeadingFlood(findings) || first?.kind === "exited";
    if (first !== undefined && isProven) return first;
    const headline = phrase("run-interrupted", { text: interrupted });
    return plainFinding("interrupted", "error", { headline, because: [phrase("report-covers-part")] });
  }
  if (first?.severity === "error" || failsOnlyForExit(judged)) return first;
  if (valid === false) return undefined;
  // Prefer a finding that the requested test did not take place to one about an inconclusive check.
  return (
    findings.find(({ kind }) => kind === "interrupted") ??
    findings.find(({ kind }) => kind === "unfired-fault" && hasUnfiredFault(judged)) ??
    findings.find((finding) => getTraits(finding).explainsUnknown)
  );
}

/** Whether a message flood is the first finding, apart from uncaught errors. */
function hasLeadingFlood(findings: readonly Finding[]): boolean {
  return findings.find(({ kind }) => kind !== "uncaught-error")?.kind === "flood";
}

function describeWithoutFinding(judged: JudgedRun): Headline {
  const { valid, part } = judged;
  const pass = valid === true ? describePass(judged) : null;
  if (!part) return pass ?? { headline: `The run ${valid ? "has no verdict" : "is invalid"}.`, because: "" };
  return {
    headline: `${(part.screenShortfalls ?? part.shortfalls).join("; ")}.`,
    because: pass?.headline ?? "",
  };
}

function describeMaelstromsVerdict({ valid: ours, maelstrom }: JudgedRun): MaelstromsVerdict | null {
  if (maelstrom === undefined) return null;
  const { valid, failedAnalysis } = maelstrom;
  // One checker can refute a history although another has failed.
  if (failedAnalysis.length > 0 && valid !== false)
    return {
      valid,
      note: `Maelstrom reached no verdict. ${render(failedAnalysis)}`,
    };
  return {
    valid,
    note: valid === null || valid === ours ? "" : `Maelstrom's verdict was ${toStatus(valid)}.`,
  };
}
