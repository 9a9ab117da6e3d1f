/**
 * Puts the results of experiments into the story of a failure.
 *
 * A trace can show that a fault affected a message, but cannot prove that the fault caused the failure. So
 * after a failure in virtual time, the tester reruns the test without faults, or without preemption. We
 * blame faults or preemption only if the failure disappears without them.
 */

import type { Run } from "@gossip-glomers/trace";
import { findShownPreemption } from "../concurrency/preemption.ts";
import { formatLine } from "../concurrency/source-lines.ts";
import { blamesFault, withdrawDiagnosis } from "../finding/blame.ts";
import type { Finding } from "../finding/finding.ts";
import { hasProvenCause } from "../finding/proven-cause.ts";
import { getTraits } from "../finding/traits.ts";
import { settleDisagreement } from "../results/disagreement.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { FaultName } from "../wording/phrases/experiments.ts";
import { render } from "../wording/render.ts";

/**
 * The result of rerunning a failed run with one change. `raced` means that a data race was the only error.
 */
export type Trial = "passed" | "failed" | "raced" | "undecided";

export type Experiments = {
  /** Null if the run had no faults. */
  readonly withoutFaults: Trial | null;
  /** The error kinds found in the fault-free rerun. Absent in runs stored by earlier releases. */
  readonly reproduced?: readonly string[];
  /** The fault kinds that the failure needs: the run passes if any one of them is removed. */
  readonly needed: readonly FaultName[];
  /**
   * The faults in `needed` that the official challenges never inject. Applies only to challenge workloads.
   */
  readonly unofficial: readonly FaultName[];
  /** The result of a rerun without preemption. Null unless preemption interleaved the story's requests. */
  readonly withoutPreemption: Trial | null;
  /**
   * The result of a rerun with `--maelstrom-compat`. After a protocol violation, Maelstrom ignores ("mutes")
   * the node's output. Present only if Maelstrom's verdict depends on this muting.
   */
  readonly withMuting?: Trial;
};

/** The faults whose only effect is to drop messages. */
const LOSING_FAULTS: ReadonlySet<FaultName> = new Set(["partition", "one-way", "loss"]);

/**
 * Adds the experiment results to the first finding. A later finding may blame a fault although its error also
 * occurred without faults. Such findings are corrected too.
 */
export function applyExperiments(
  run: Run,
  findings: readonly Finding[],
  experiments: Experiments,
): readonly Finding[] {
  let [first] = findings;
  if (first?.severity !== "error") return findings;
  if (experiments.withoutPreemption === "passed") first = blamePreemption(run, first);
  const others = findings.slice(1).map((other) => {
    const hasRecurred = other.severity === "error" && experiments.reproduced?.includes(other.kind);
    return hasRecurred && blamesFault(run, other.story)
      ? noteFaultsIrrelevant(run, other, phrase("fails-without-faults"))
      : other;
  });
  const { withMuting } = experiments;
  const settled =
    withMuting === undefined ? others : settleDisagreement(run, others, withMuting === "passed");
  return [applyFaultFreeTrial(run, first, experiments), ...settled];
}

/**
 * Adds a note that the run passes without preemption. If the story shows both handlers, also names the
 * preempted line, so that the report does not need a shrunk run.
 */
function blamePreemption(run: Run, finding: Finding): Finding {
  const result = phrase("passes-without-preemption");
  const pause = findShownPreemption(run, finding);
  if (pause === undefined) return addQuotes(finding, [result]);
  const { node, source, duration } = pause;
  const failedAt = [...(finding.story.failedAt ?? []), { file: source.file, line: source.line }];
  const overtaken = phrase("handler-overtaken", { node, line: formatLine(source), time: duration });
  return addQuotes({ ...finding, story: { ...finding.story, failedAt } }, [overtaken, result]);
}

function applyFaultFreeTrial(run: Run, finding: Finding, experiments: Experiments): Finding {
  const { withoutFaults, reproduced = [finding.kind], needed, unofficial } = experiments;
  switch (withoutFaults) {
    case null:
      return finding;
    case "passed": {
      const result = phrase("passes-without-faults", { faults: needed });
      if (unofficial.length > 0)
        return addQuotes(finding, [result, phrase("faults-unofficial", { faults: unofficial })]);
      if (wouldMislead(finding, needed)) return finding;
      const repeatsCause = needed.length === 1 && blamesFault(run, finding.story);
      return repeatsCause ? addDetails(finding, [result]) : addQuotes(finding, [result]);
    }
    case "raced":
      // Without faults, the rerun had a data race but no wrong result. The faults therefore still matter, so
      // keep the explanation.
      return addQuotes(finding, [phrase("races-without-faults")]);
    case "undecided":
      // A rerun without a verdict does not clear the faults, so keep the explanation.
      return addQuotes(finding, [phrase("undecided-without-faults")]);
    case "failed":
      if (reproduced.includes(finding.kind))
        return noteFaultsIrrelevant(run, finding, phrase("fails-without-faults"));
      return addQuotes(finding, [phrase("fails-otherwise-without-faults")]);
  }
}

/**
 * Whether mentioning the faults would mislead the user. A fault that only drops messages suggests a missing
 * retry. But if the proven cause involves no lost message, the fault merely changed the timing. A false
 * reply to an update is an exception, because it usually follows a timeout or an election that the fault caused.
 */
function wouldMislead(finding: Finding, needed: readonly FaultName[]): boolean {
  if (finding.story.steps.some(({ isContradicted }) => isContradicted)) return false;
  const isWrongResult = getTraits(finding).question === null;
  const needsOnlyLoss = needed.length > 0 && needed.every((fault) => LOSING_FAULTS.has(fault));
  const showsLoss = finding.story.steps.some(({ role }) => role === "lost");
  return isWrongResult && hasProvenCause(finding) && needsOnlyLoss && !showsLoss;
}

/**
 * Adds a note that the faults did not cause the failure. The note is placed more prominently if the user is
 * likely to suspect the faults.
 */
function noteFaultsIrrelevant(run: Run, finding: Finding, result: Phrase): Finding {
  // Keep the diagnosis of an uncaught error. Even if a fault triggered the error, the node should have caught
  // it.
  const isUncaughtError = finding.story.failedAt !== undefined;
  if (blamesFault(run, finding.story) && !isUncaughtError)
    return prependToCause(withdrawDiagnosis(finding), result);
  const isBadOutput = getTraits(finding).question === "bad-output";
  return isBadOutput ? addDetails(finding, [result]) : addQuotes(finding, [result]);
}

function addDetails(finding: Finding, added: readonly Phrase[]): Finding {
  const { details, phrases } = finding;
  return {
    ...finding,
    details: [...added.map((detail) => render(detail)), ...details],
    phrases: { ...phrases, details: [...added, ...phrases.details] },
  };
}

function addQuotes(finding: Finding, added: readonly Phrase[]): Finding {
  const { story } = finding;
  return {
    ...addDetails(finding, added),
    story: {
      ...story,
      quotes: [...added.map((quote) => render(quote)), ...(story.quotes ?? [])],
      phrases: { ...story.phrases, quotes: [...added, ...story.phrases.quotes] },
    },
  };
}

function prependToCause(finding: Finding, lead: Phrase): Finding {
  const { story, phrases } = finding;
  // If the run also fails without faults, replace the old explanation, because it blames a fault. The summary
  // still describes the fault's effects.
  const because = lead.id === "fails-without-faults" ? [lead] : [lead, ...story.phrases.because];
  const summary = phrases.summary.toSpliced(1, 0, lead);
  return {
    ...finding,
    summary: render(summary),
    phrases: { ...phrases, summary },
    story: { ...story, because: render(because), phrases: { ...story.phrases, because } },
  };
}
