/**
 * The playground's wording of findings. The default wording suits nodes in any language. Here, phrases are
 * overridden by id, to use JavaScript's notation and the lessons' API.
 */
import { type Overrides, phrase, type RenderOptions, render } from "@gossip-glomers/diagnostics";
import { type Datum, isRecord, isVector, printEdn } from "@gossip-glomers/history";
import { CODE_PATTERNS } from "./code-patterns.ts";
import type { SimulateRequest } from "./messages.ts";

const USE_UPDATE = "Use the store’s update: it starts over if another node has written.";

const JAVASCRIPT_WORDING: Overrides = {
  "advice-outcome-unknown": ({ f }) => `The client cannot tell whether the ${f} happened.`,
  "advice-known-addresses": "Nodes are called n0, n1 and so on. Does a loop use for…in instead of for…of?",
  "advice-maelstrom-mutes-node": "",

  // Unique ids
  "advice-id-not-set": "NaN arrives as null, too.",
  "advice-id-never-changes": "Is the count part of the id?",
  "advice-ids-differ-between-nodes": "Put node.id into the id.",

  // Broadcast
  "value-missing": (params) => {
    // "n0 never showed 0" would read as if n0 had shown nothing.
    const isMissingEverywhere = params.nodeCount > 1 && params.nodes.length === params.nodeCount;
    const needsNoun = params.absence === "never-read" && !isMissingEverywhere;
    return render(
      phrase("value-missing", needsNoun ? { ...params, value: `the number ${params.value}` } : params),
    );
  },
  "advice-resend": ({ hasSync }) =>
    `Send it again until a reply comes${hasSync ? ", or make sure that a later sync notices the gap" : ""}.`,
  "advice-send-to-all-neighbours": "Is there a loop that sends it to each one?",
  "topology-named-neighbours": "",
  "advice-tell-others": () => render(phrase("advice-tell-others", { hasList: false })),
  "advice-maelstrom-misses-stale-reads": "",

  // Key-value stores
  "advice-refresh-seq-kv": "Before reading, call the store’s sync().",
  "advice-adds-to-last-read": USE_UPDATE,
  "advice-cas-would-notice": USE_UPDATE,
};

/** Advice that replaces the general advice if the learner's code matches a pattern. */
interface Slip {
  readonly pattern: RegExp;
  readonly overrides: Overrides;
}

const RETRY_SENDS_EMPTIED_LIST =
  "Does a retry send the list that you have emptied since? Start a new list instead.";

/** If several slips override the same id, the first one wins. */
const SLIPS: readonly Slip[] = [
  {
    pattern: CODE_PATTERNS.emptiesListInPlace,
    overrides: {
      "advice-resend": RETRY_SENDS_EMPTIED_LIST,
      "advice-gives-up-retrying": ({ count }) =>
        `Does it give up after ${count} tries? ${RETRY_SENDS_EMPTIED_LIST}`,
    },
  },
  {
    pattern: CODE_PATTERNS.checksSeenAfterAdding,
    overrides: {
      "advice-tell-others":
        "Does it check seen after adding the number? Then it never gets as far as node.send.",
    },
  },
  {
    pattern: CODE_PATTERNS.sendsInsideTry,
    overrides: { "advice-resend": "node.send does not throw when a message is lost. Use await node.rpc." },
  },
  {
    pattern: CODE_PATTERNS.negatesPeerCheck,
    overrides: {
      "advice-tell-others": "Is the check of src reversed? Numbers from clients must be passed on.",
    },
  },
  {
    pattern: CODE_PATTERNS.skipsPeersButLoopsOverNeighbours,
    overrides: {
      "advice-send-to-all-neighbours": "Does the loop still go over neighbours? Loop over node.peers.",
    },
  },
  {
    pattern: CODE_PATTERNS.collectsBatch,
    overrides: {
      "advice-tell-others": "Does node.every send the list yet?",
      "advice-resends-delivered-values":
        "Does a new batch start after sending? Does broadcast still send each number by itself?",
    },
  },
  {
    pattern: CODE_PATTERNS.hasTimer,
    overrides: {
      "advice-batch-values":
        "Each message still carried one value. Is the wait long enough for a second number to arrive?",
    },
  },
  {
    pattern: CODE_PATTERNS.hasEmptyCatch,
    overrides: {
      "advice-resend": "Is catch empty? Send the message again in there.",
      "advice-forward-only-new-values": "Is the message sent again outside of catch?",
    },
  },
  {
    pattern: CODE_PATTERNS.resetsBatchInsideLoop,
    overrides: {
      "advice-send-to-all-neighbours":
        "Are the numbers cleared inside the loop? Then only the first receiver gets them.",
    },
  },
];

/**
 * A step's first run shows why its node falls short. The remedy is for the learner to find, or for a hint.
 */
const WITHOUT_REMEDIES: Overrides = {
  "advice-ids-differ-between-nodes": () => render(phrase("advice-ids-differ-between-nodes")),
  "advice-resend": "",
  "advice-batch-values": "Each message carried one value.",
  "advice-adds-to-last-read": "",
  "advice-cas-would-notice": "",
};

/** Returns the options with which to render the findings about this compiled code. */
export function chooseWording({
  code,
  isStarterCode,
}: Pick<SimulateRequest, "code" | "isStarterCode">): RenderOptions {
  if (isStarterCode) return { overrides: { ...JAVASCRIPT_WORDING, ...WITHOUT_REMEDIES }, formatValue };
  let slipOverrides: Overrides = {};
  for (const { pattern, overrides } of SLIPS) {
    if (pattern.test(code)) slipOverrides = { ...overrides, ...slipOverrides };
  }
  return { overrides: { ...JAVASCRIPT_WORDING, ...slipOverrides }, formatValue };
}

/** Prints `null` and `{number: 5}` where EDN has `nil` and `{:number 5}`. */
function formatValue(datum: Datum): string {
  if (datum === null) return "null";
  if (isVector(datum)) return `[${datum.map(formatValue).join(" ")}]`;
  if (!isRecord(datum)) return printEdn(datum);
  const fields = Object.entries(datum).map(([name, value]) => `${name}: ${formatValue(value ?? null)}`);
  return `{${fields.join(", ")}}`;
}
