/** Reports that the verdict by the definition differs from Maelstrom's, and why where ours is the stricter. */
import { findAlteredStep, type PartVerdict, type RunVerdict } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/history";
import { buildFindings } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import type { Oversight } from "../wording/phrases/results.ts";

export function explainDisagreement(
  run: Run,
  { disagreement, nodeFaults, parts }: RunVerdict,
  maelstromCompat: boolean,
): readonly Finding[] {
  if (disagreement === null) return [];
  const { definition, maelstrom } = disagreement;
  if (maelstromCompat) {
    const headline = phrase("verdict-by-definition-differs", { valid: definition });
    return buildFindings(run, "verdicts-differ", "warning", [{ headline }]);
  }
  const failed = [nodeFaults, ...parts.values()].find(({ valid }) => valid === false);
  const oversight = failed === undefined ? undefined : findOversight(failed);
  const explained =
    oversight === undefined || maelstrom !== true
      ? { headline: phrase("maelstrom-verdict-differs", { valid: maelstrom }) }
      : {
          headline: phrase("stricter-than-maelstrom"),
          because: [phrase("maelstrom-overlooks", { oversight })],
        };
  return buildFindings(run, "verdicts-differ", "warning", [explained]);
}

function findOversight({ analysis }: PartVerdict): Oversight | undefined {
  switch (analysis?.kind) {
    case "transactions":
      if (analysis.found.transactions.some(findAlteredStep)) return "altered-reply";
      if (analysis.violated?.violation.kind === "garbage-read") return "garbage-read";
      return analysis.violated?.violation.kind === "internal" ? "internal" : "transactions";
    case "counter":
    case "final-phase":
    case "kafka":
    case "linearizability":
    case "node-faults":
    case "set-full":
      return analysis.kind;
    default:
      return undefined;
  }
}
