/** Reports that the verdict by the definition differs from Maelstrom's. */
import type { BothVerdicts, Validity } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/history";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";

export function explainDisagreement(
  run: Run,
  { definition, maelstrom }: BothVerdicts<Validity>,
  maelstromCompat: boolean,
): readonly Finding[] {
  const headline = maelstromCompat
    ? phrase("verdict-by-definition-differs", { valid: definition })
    : phrase("maelstrom-verdict-differs", { valid: maelstrom });
  return buildFindings(run, "verdicts-differ", "warning", [{ headline }]);
}
