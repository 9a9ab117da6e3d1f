/**
 * The playground's wording of findings. The default wording suits any language, so this file overrides
 * phrases by id to use JavaScript notation. The overrides never name the API that solves a step. Only the
 * step's third hint reveals that API.
 */
import type { Overrides, RenderOptions } from "@gossip-glomers/diagnostics";
import { type Datum, isRecord, isVector, printEdn } from "@gossip-glomers/trace";
import type { SimulateRequest } from "./messages.ts";

const JAVASCRIPT_WORDING: Overrides = {
  "advice-known-addresses": "Nodes are called n0, n1 and so on.",
  "advice-known-peers": "Nodes are called n0, n1 and so on.",
  "advice-maelstrom-mutes-node": "",

  // Broadcast
  "topology-named-neighbours": "",
  "advice-maelstrom-misses-stale-reads": "",
};

/** Hides the fix in findings about the starter code, so that users can work it out or ask for a hint. */
const WITHOUT_REMEDIES: Overrides = {
  "advice-batch-values": "Each message carried one value.",
  "advice-cas-would-notice": "",
};

/** Returns the options with which to render the findings about a user's code. */
export function chooseWording({ isStarterCode }: Pick<SimulateRequest, "isStarterCode">): RenderOptions {
  const overrides = isStarterCode ? { ...JAVASCRIPT_WORDING, ...WITHOUT_REMEDIES } : JAVASCRIPT_WORDING;
  return { overrides, formatValue };
}

/** Prints `null` and `{number: 5}` where EDN has `nil` and `{:number 5}`. */
function formatValue(datum: Datum): string {
  if (datum === null) return "null";
  if (isVector(datum)) return `[${datum.map(formatValue).join(" ")}]`;
  if (!isRecord(datum)) return printEdn(datum);
  const fields = Object.entries(datum).map(([name, value]) => `${name}: ${formatValue(value ?? null)}`);
  return `{${fields.join(", ")}}`;
}
