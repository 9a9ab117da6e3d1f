/**
 * The result type of every recogniser. A recogniser looks for one bug, and returns undefined unless the trace
 * shows it:
 *
 *     if (!areNodesIsolated(run)) return undefined;
 *     return cause(phrase("no-messages-between-nodes", { node }));
 *
 * Users act on advice, so never advise something that their code may already attempt, such as retrying.
 */
import type { SendEvent, SourceLocation } from "@gossip-glomers/trace";
import type { Advice, Phrase } from "../wording/phrase.ts";
import type { Step } from "./story.ts";

/**
 * The fields of a `Cause` that are passed to `buildCase`. The remaining fields only determine which steps the
 * diagram shows.
 */
interface CaseFields {
  /** The facts, in reading order. Their params come from the run's messages, calls and faults. */
  readonly facts: readonly Phrase[];
  /** A fix or rule that follows from the facts. It must not be a question. */
  readonly advice?: Advice | undefined;
  /**
   * Identifies the cause across runs. Defaults to the first fact's phrase id, so set it if several phrases
   * can describe the same cause.
   */
  readonly signature?: string | undefined;
  /** The lines at which an error was raised. */
  readonly lines?: readonly SourceLocation[] | undefined;
}

/** Why an anomaly happened, and what may fix it. */
export interface Cause extends CaseFields {
  /** The messages that show the facts. They become steps, and the last is marked as the root cause. */
  readonly cited?: readonly SendEvent[];
  /**
   * Whether the last cited message overwrote a value. If so, its step names the old value, which the message
   * body does not show.
   */
  readonly endsInOverwrite?: boolean | undefined;
  /** Whether the bug is inside a node. If so, no message is marked as the root cause. */
  readonly isInternal?: boolean;
  /**
   * Whether the mistake is that a node received the last cited message and then failed to act. That message
   * is highlighted.
   */
  readonly endsInSilence?: boolean;
}

/** Builds a cause with a single fact. */
export function cause(fact: Phrase, advice?: Advice): Cause {
  return { facts: [fact], advice };
}

/**
 * Concatenates two causes. Drops their advice, because advice for a single cause may not fit the combination.
 */
export function joinCauses(first: Cause, second: Cause): Cause {
  const { cited = [] } = second;
  return {
    facts: [...first.facts, ...second.facts],
    cited: [...(first.cited ?? []), ...cited],
    endsInOverwrite: (cited.length > 0 ? second : first).endsInOverwrite,
    signature: first.signature,
    lines: [...(first.lines ?? []), ...(second.lines ?? [])],
  };
}

/** Picks the fields that `buildCase` needs from an optional cause. */
export function pickCaseFields(found: Cause | undefined): CaseFields {
  const { facts = [], advice, signature, lines } = found ?? {};
  return { facts, advice, signature, lines };
}

/** A cause that also cites non-message steps, such as kills. */
export interface CauseWithFaults extends Cause {
  readonly faultSteps?: readonly Step[];
}
