/**
 * Compares our verdict with Maelstrom's.
 *
 * Maelstrom checks only the history, so it does not report data races or late replies. But after a late reply
 * or other invalid output, Maelstrom *mutes* the node: it ignores all further output (MAELSTROM.md 4.2).
 * Muting changes the rest of the history. To learn Maelstrom's verdict, we must therefore rerun the test with
 * the node muted.
 */
import { findAlteredStep, mergeValidity, type RunVerdict, type Validity } from "@gossip-glomers/checkers";
import { MUTING_FAULTS, type NodeFault, type NodeFaultEvent, type Run } from "@gossip-glomers/trace";
import { buildFindings } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { MaelstromVerdict, Oversight } from "../wording/phrases/results.ts";

/** The node faults that Maelstrom cannot detect. */
const INVISIBLE_FAULTS: readonly NodeFault["fault"][] = ["data-race", "deadlock"];

export function explainDisagreement(
  run: Run,
  verdict: RunVerdict,
  maelstromCompat: boolean,
): readonly Finding[] {
  const { disagreement, nodeFaults, parts } = verdict;
  if (nodeFaults.valid === false) return explainOverlookedFaults(run, verdict);
  if (disagreement === null) return [];
  const { definition, maelstrom } = disagreement;
  if (maelstromCompat) {
    const headline = phrase("verdict-by-definition-differs", { valid: definition });
    return buildFindings(run, "verdicts-differ", "warning", [{ headline }]);
  }
  const oversight = findOversight(parts);
  if (oversight !== undefined && maelstrom === true) return explainOversight(run, oversight);
  const headline = phrase("maelstrom-verdict-differs", { valid: maelstrom });
  return buildFindings(run, "verdicts-differ", "warning", [{ headline }]);
}

/** Warns that Maelstrom may accept a run that we reject only because of node faults, or a stricter check. */
function explainOverlookedFaults(run: Run, { nodeFaults, parts }: RunVerdict): readonly Finding[] {
  const maelstrom = mergeValidity([...parts.values()].map((part) => (part.other ?? part).valid));
  if (maelstrom !== true || nodeFaults.analysis?.kind !== "node-faults") return [];
  const noticed = [...nodeFaults.analysis.errors].filter(
    ({ fault }) => !INVISIBLE_FAULTS.includes(fault.fault),
  );
  const [first] = noticed;
  if (first === undefined) return explainOversight(run, findOversight(parts) ?? "node-faults");
  if (!noticed.every(mutesAfterSetup)) return [];
  return explainStricterVerdict(run, phrase("maelstrom-would-mute", { node: first.node }));
}

/**
 * Whether Maelstrom would mute the node for this fault and continue. During setup (time 0), the same fault
 * crashes Maelstrom's test.
 */
function mutesAfterSetup({ fault, at }: NodeFaultEvent): boolean {
  return MUTING_FAULTS.includes(fault.fault) && at > 0;
}

function explainOversight(run: Run, oversight: Oversight): readonly Finding[] {
  return explainStricterVerdict(run, phrase("maelstrom-overlooks", { oversight }));
}

function explainStricterVerdict(run: Run, reason: Phrase): readonly Finding[] {
  const headline = phrase("stricter-than-maelstrom");
  return buildFindings(run, "verdicts-differ", "warning", [{ headline, because: [reason] }]);
}

/** Whether a finding says that Maelstrom's verdict depends on how the run continues with a muted node. */
export function dependsOnMuting({ kind, story }: Finding): boolean {
  return kind === "verdicts-differ" && story.phrases.because.some(({ id }) => id === "maelstrom-would-mute");
}

/**
 * Updates the warning that Maelstrom may accept the run, after a rerun with the node muted. If the rerun
 * passed, the warning becomes definite. Otherwise the warning is removed.
 */
export function settleDisagreement(
  run: Run,
  findings: readonly Finding[],
  hasPassed: boolean,
): readonly Finding[] {
  const settled = hasPassed ? explainOversight(run, "node-faults") : [];
  return findings.flatMap((finding) => (dependsOnMuting(finding) ? settled : finding));
}

/** Returns Maelstrom's verdict, if the finding says that it differs from ours. */
export function readMaelstromVerdict(finding: Finding): MaelstromVerdict | "unknown" | null {
  if (finding.kind !== "verdicts-differ") return null;
  if (dependsOnMuting(finding)) return "may accept";
  const { headline } = finding.story.phrases;
  if (headline.id === "stricter-than-maelstrom") return "accepts";
  return headline.id === "maelstrom-verdict-differs" ? toMaelstromVerdict(headline.params.valid) : null;
}

function toMaelstromVerdict(valid: Validity): MaelstromVerdict | "unknown" {
  if (valid === "unknown") return valid;
  return valid ? "accepts" : "rejects";
}

/**
 * Names the weakness in Maelstrom's checks that hides the first failed check. Returns undefined if none
 * applies.
 */
function findOversight(parts: RunVerdict["parts"]): Oversight | undefined {
  const analysis = [...parts.values()].find(({ valid }) => valid === false)?.analysis;
  switch (analysis?.kind) {
    case "transactions":
      if (analysis.found.transactions.some(findAlteredStep)) return "altered-reply";
      if (analysis.violated?.violation.kind === "garbage-read") return "garbage-read";
      return analysis.violated?.violation.kind === "internal" ? "internal" : "transactions";
    case "mistakes":
      return "node-faults";
    case "counter":
    case "final-phase":
    case "kafka":
    case "linearizability":
    case "set-full":
      return analysis.kind;
    default:
      return undefined;
  }
}
