/**
 * Defines `Finding`, the output of this package. To build a finding with evidence, use
 * cases/build-findings.ts.
 */

import type { Nanoseconds } from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import type { Phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import type { FindingKind } from "./kinds.ts";
import type { Linearization, Symptom } from "./model-evidence.ts";
import { plainStory, type Story } from "./story.ts";
import type { OwnTraits } from "./traits.ts";

/** One kind of problem in a run, with an explanation of its first case. `glomers check --json` prints it. */
export interface Finding {
  /** A stable name, such as `duplicate-id` or `late-reply`. */
  readonly kind: FindingKind;
  /** An `error` explains an invalid or unknown verdict. A `warning` does not affect the verdict. */
  readonly severity: "error" | "warning";
  /** The headline, the cause and the advice as one text. */
  readonly summary: string;
  readonly story: Story;
  /**
   * The longest sequence of operations that the model accepts in the finding's first case. Present only if
   * the model rejects the full history.
   */
  readonly linearization?: Linearization;
  /**
   * Identifies how the first case violates a model or invariant, so that different bugs can be told apart.
   */
  readonly symptom?: Symptom;
  /** The time of the first case, if it has one. */
  readonly at?: Nanoseconds;
  /** The node to look at, if there is a single one. */
  readonly node?: string;
  /** The history indices of the operations involved. */
  readonly operations: readonly number[];
  /** The ids of the messages involved. */
  readonly messages: readonly number[];
  /** The first case may override the default traits for `kind`. Use `getTraits` to get the merged traits. */
  readonly traits?: OwnTraits;
  /**
   * Identifies the cause of the first case, so that causes can be compared across runs. Absent if the cause
   * is unknown.
   */
  readonly signature?: string;
  /** Quoted output, such as the last lines of stderr, followed by the labels of the next few cases. */
  readonly details: readonly string[];
  /**
   * The phrases from which `summary` and `details` were rendered. The story's phrases are in `story.phrases`.
   */
  readonly phrases: { readonly summary: readonly Phrase[]; readonly details: readonly Phrase[] };
}

export interface PlainContent extends Partial<Pick<Finding, "node" | "messages">> {
  readonly headline: HeadlinePhrase;
  readonly because?: readonly Phrase[];
  readonly details?: readonly Phrase[];
}

/**
 * Builds a finding that has no diagram steps. Use it for problems with the whole run, or with the run's
 * stored files.
 */
export function plainFinding(
  kind: FindingKind,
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
