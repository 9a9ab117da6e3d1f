/** What diagnostics make of an anomaly. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Linearization } from "./model/linearization.ts";
import { plainStory, type Story } from "./story.ts";
import type { Claim } from "./wording/claim.ts";
import type { Phrase } from "./wording/phrase.ts";
import { render } from "./wording/render.ts";

/** One anomaly or oddity, told so that a person finds the message that broke the promise. */
export interface Finding {
  /** A stable name for the kind, for instance `duplicate-id` or `late-reply`. */
  readonly kind: string;
  /** An `error` is why a run is invalid or unknown; a `warning` does not affect the verdict. */
  readonly severity: "error" | "warning";
  /** The headline of the story and its reason, as one text. */
  readonly summary: string;
  readonly story: Story;
  /** If a model rejects the history, the longest order that it accepts. It belongs to the first case. */
  readonly linearization?: Linearization;
  /** When the promise was broken, if that is one moment. */
  readonly at?: Nanoseconds;
  readonly node?: string;
  /** Indices of the operations that contradict each other, in the order in which a person would tell it. */
  readonly operations: readonly number[];
  /** Ids of the messages involved, in the same order. */
  readonly messages: readonly number[];
  /** All that its stories claim, for tests that hold it against the trace. */
  readonly claims?: () => readonly Claim[];
  /** Lines worth quoting, as the exact stdout line or the last lines of stderr; then a few words on each of the next cases. */
  readonly details: readonly string[];
  /** The data from which `summary` and `details` were rendered. The story has its own. */
  readonly phrases: { readonly summary: readonly Phrase[]; readonly details: readonly Phrase[] };
}

/** A finding without steps, about the run as a whole or about how it was stored. */
export function plainFinding(
  kind: string,
  severity: Finding["severity"],
  { headline, because = [], details = [], ...evidence }: PlainContent,
): Finding {
  const story = plainStory(headline, because);
  const summary = [headline, ...because];
  const lines = details.map((detail) => render(detail));
  return {
    kind,
    severity,
    summary: render(summary),
    story: {
      ...story,
      ...(lines.length === 0 ? {} : { quotes: lines }),
      phrases: { ...story.phrases, quotes: details },
    },
    operations: [],
    messages: [],
    details: lines,
    phrases: { summary, details },
    ...evidence,
  };
}

export interface PlainContent extends Partial<Pick<Finding, "node" | "messages">> {
  readonly headline: Phrase;
  readonly because?: readonly Phrase[];
  readonly details?: readonly Phrase[];
}
