/** Phrases about a verdict as a whole, and about a history that cannot be judged or explained. */
import type { Validity } from "@gossip-glomers/checkers";

function formatValidity(valid: Validity): string {
  if (valid === "unknown") return "undecided";
  return valid ? "valid" : "invalid";
}

/** Describes where Maelstrom's checks are weaker than ours, keyed by checker or anomaly name. */
const OVERSIGHTS = {
  "altered-reply": "does not compare a reply with its request",
  counter: "checks only the final reads",
  "final-phase": "does not require every node to return complete results at the end of the run",
  "garbage-read": "does not check that a value which is read was ever written",
  internal: "does not check, under this model, that a transaction's reads fit its earlier steps",
  kafka: "does not check where a poll starts, each node's final polls, or the committed offsets",
  linearizability: "ignores what errors and reads of null say about a key",
  "node-faults": "judges only the clients' operations, not the nodes' other mistakes",
  "set-full": "checks only the last read for missing values",
  transactions: "finds only the anomalies whose dependencies Elle can infer",
} as const;

export type Oversight = keyof typeof OVERSIGHTS;

export type MaelstromVerdict = "accepts" | "may accept" | "rejects";

export const RESULT_WORDING = {
  "findings-unexplained": "The findings could not be explained.",
  "anomaly-unexplained": "A check did not pass. Its result follows, because explaining it failed.",
  "detail-result-field": (p: { name: string; text: string }): string => `${p.name}: ${p.text}`,
  "malformed-operation": (p: { text: string }): string => `${p.text}.`,
  "verdict-by-definition-differs": ({ valid }: { readonly valid: Validity }): string =>
    `By the definition, this history is ${formatValidity(valid)}; omit --maelstrom-compat to see why.`,
  "stricter-than-maelstrom": "Maelstrom misses this bug and accepts this history.",
  "maelstrom-overlooks": ({ oversight }: { readonly oversight: Oversight }): string =>
    `It ${OVERSIGHTS[oversight]}. To see Maelstrom's verdict, add --maelstrom-compat.`,
  "maelstrom-would-mute": ({ node }: { readonly node: string }): string =>
    `However, Maelstrom would ignore all later output of ${node}, which may fail the run.`,
  "maelstrom-verdict": (p: { verdict: MaelstromVerdict; isOriginalOnly: boolean }): string =>
    `(Maelstrom ${p.verdict} ${p.isOriginalOnly ? "the original" : "this"} run.)`,
  "maelstrom-verdict-differs": ({ valid }: { readonly valid: Validity }): string => {
    if (valid === "unknown") return "Maelstrom cannot judge this history.";
    return `Maelstrom ${valid ? "accepts" : "rejects"} this history. To see its verdict, add --maelstrom-compat.`;
  },
} as const;
