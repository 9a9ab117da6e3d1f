/** What a checker says: a verdict in Maelstrom's words, and the evidence in ours. */
import type { DatumRecord, Nanoseconds } from "@gossip-glomers/history";
import type { Claim } from "./causes/claims.ts";
import { lazily } from "./lazily.ts";
import type { Story } from "./story.ts";

/** `false` beats `unknown` beats `true` when parts are merged (MAELSTROM.md 17.1). */
export type Validity = true | false | "unknown";

/** The answer of one checker. */
export interface Verdict {
  readonly valid: Validity;
  /** Maelstrom's own fields, without `valid?`, in Maelstrom's order. */
  readonly result: DatumRecord;
  /** What contradicts what; empty when there is nothing to say. */
  readonly findings: readonly Finding[];
}

/** A verdict of which the findings are told when somebody asks for them: to find out why takes longer than to judge. */
export function toldLater(verdict: Omit<Verdict, "findings">, tell: () => readonly Finding[]): Verdict {
  const findings = lazily(tell);
  return {
    ...verdict,
    get findings() {
      return findings();
    },
  };
}

/** One anomaly or oddity, told so that a person finds the message that broke the promise. */
export interface Finding {
  /** A stable name for the kind, for instance `duplicate-id` or `late-reply`. */
  readonly kind: string;
  /** An `error` is why a run is invalid or unknown; a `warning` does not affect the verdict. */
  readonly severity: "error" | "warning";
  /** The headline of the story and its reason, as one text. */
  readonly summary: string;
  readonly story: Story;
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
}
