/** Phrases about a verdict as a whole, and about a history that cannot be judged or explained. */
import type { Validity } from "@gossip-glomers/checkers";

function formatValidity(valid: Validity): string {
  if (valid === "unknown") return "undecided";
  return valid ? "valid" : "invalid";
}

function formatMaelstromVerdict(valid: Validity): string {
  if (valid === "unknown") return "cannot judge";
  return valid ? "accepts" : "rejects";
}

export const RESULT_WORDING = {
  "findings-unexplained": "The findings could not be explained.",
  "malformed-operation": (p: { text: string }): string => `${p.text}.`,
  "verdict-by-definition-differs": ({ valid }: { readonly valid: Validity }): string =>
    `By the definition, this history is ${formatValidity(valid)}; omit --maelstrom-compat to see why.`,
  "maelstrom-verdict-differs": ({ valid }: { readonly valid: Validity }): string =>
    `Maelstrom ${formatMaelstromVerdict(valid)} this history; --maelstrom-compat gives its verdict.`,
} as const;
