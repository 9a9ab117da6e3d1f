/**
 * Puts the results of experiments into the story of a failure.
 *
 * A trace shows that a fault touched a message, but not that the failure needed it. In virtual time, the run
 * can be repeated without its faults, or without preemption. Either is named as the cause only if the run then
 * passes. The workbench makes those runs, and only after a failure.
 */

import type { Run } from "@gossip-glomers/history";
import { addPreemption } from "../concurrency/preemption.ts";
import { blamesFault, withdrawDiagnosis } from "../finding/blame.ts";
import type { Finding } from "../finding/finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { FaultName } from "../wording/phrases/experiments.ts";
import { render } from "../wording/render.ts";
import { fitWordLimit } from "../wording/word-limit.ts";

/** How a run ended that differed from the failed one in one respect. One that `raced` had no other error. */
export type Trial = "passed" | "failed" | "raced" | "undecided";

export type Experiments = {
  /** Null if the run had no faults. */
  readonly withoutFaults: Trial | null;
  /** The kinds of fault of which each is needed: the run passes without that kind alone. */
  readonly needed: readonly FaultName[];
  /** Those of the needed kinds that no official challenge has, if the workload is that of a challenge. */
  readonly unofficial: readonly FaultName[];
  /** Null if no preemption has interleaved the requests of the story. */
  readonly withoutPreemption: Trial | null;
};

/** The first finding gets the results. The others change only if they blame a fault that the failure does not need. */
export function applyExperiments(
  run: Run,
  findings: readonly Finding[],
  { withoutFaults, needed, unofficial, withoutPreemption }: Experiments,
): readonly Finding[] {
  let [finding] = findings;
  let others = findings.slice(1);
  if (finding?.severity !== "error") return findings;
  if (withoutPreemption === "passed") {
    finding = addQuotes(addPreemption(run, finding), [phrase("passes-without-preemption")]);
  }

  if (withoutFaults === "passed") {
    const note = unofficial.length === 0 ? [] : [phrase("faults-unofficial", { faults: unofficial })];
    finding = addQuotes(finding, [phrase("passes-without-faults", { faults: needed }), ...note]);
  } else if (withoutFaults === "raced") {
    // The wrong result did need the faults, so the story keeps its cause.
    finding = addQuotes(finding, [phrase("races-without-faults")]);
  } else if (withoutFaults !== null) {
    const result = phrase(withoutFaults === "failed" ? "fails-without-faults" : "undecided-without-faults");
    const withdraw = (blaming: Finding) => leadCauseWith(withdrawDiagnosis(blaming), result);
    finding = blamesFault(run, finding.story) ? withdraw(finding) : addQuotes(finding, [result]);
    others = others.map((other) =>
      other.severity === "error" && blamesFault(run, other.story) ? withdraw(other) : other,
    );
  }
  return [finding, ...others];
}

function addQuotes(finding: Finding, added: readonly Phrase[]): Finding {
  const { story, phrases } = finding;
  const lines = added.map((quote) => render(quote));
  return {
    ...finding,
    story: {
      ...story,
      quotes: [...lines, ...(story.quotes ?? [])],
      phrases: { ...story.phrases, quotes: [...added, ...story.phrases.quotes] },
    },
    details: [...lines, ...finding.details],
    phrases: { ...phrases, details: [...added, ...phrases.details] },
  };
}

function leadCauseWith(finding: Finding, lead: Phrase): Finding {
  const { story, phrases } = finding;
  const because = fitWordLimit(lead, ...story.phrases.because);
  const summary = phrases.summary.toSpliced(1, 0, lead);
  return {
    ...finding,
    summary: render(summary),
    phrases: { ...phrases, summary },
    story: { ...story, because: render(because), phrases: { ...story.phrases, because } },
  };
}
