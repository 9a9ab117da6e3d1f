/**
 * The result type of every recogniser. A recogniser looks for one bug, and returns undefined unless the trace
 * shows it:
 *
 *     if (!areNodesIsolated(run)) return undefined;
 *     return cause(phrase("no-messages-between-nodes", { node }));
 *
 * Readers follow advice, so it never names something that the code may already try to do, such as to retry.
 */
import type { SendEvent, SourceLocation } from "@gossip-glomers/history";
import type { Advice, Phrase } from "../wording/phrase.ts";
import type { Step } from "./story.ts";

/** The part of a cause that a case takes over. Its other fields only choose steps. */
interface StatedCause {
  /** In reading order. Their params come from messages, calls and faults of the model. */
  readonly facts: readonly Phrase[];
  /** Only a remedy or rule whose premise the facts prove, and never a question. */
  readonly advice?: Advice | undefined;
  /** Set if different first facts can state the same cause. */
  readonly signature?: string | undefined;
  /** The lines at which an error was raised. */
  readonly lines?: readonly SourceLocation[] | undefined;
}

/** Why an anomaly happened, and what may fix it. */
export interface Cause extends StatedCause {
  /** The messages that show the facts. They become steps, and the last is marked as the root cause. */
  readonly cited?: readonly SendEvent[];
  /** Whether the last cited message overwrote a value. Its step then says which, because its body does not. */
  readonly endsInOverwrite?: boolean | undefined;
  /** Whether the mistake is inside a node, so that no message is the root cause. */
  readonly isInternal?: boolean;
  /** Whether the last cited message is marked for what its receiver then failed to do. */
  readonly endsInSilence?: boolean;
}

/** Builds a cause with a single fact. */
export function cause(fact: Phrase, advice?: Advice): Cause {
  return { facts: [fact], advice };
}

/** States one cause after another. The advice for either part may not fit the whole, so it is dropped. */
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

/** Returns the fields that `buildCase` needs of a cause, if there is one. */
export function stateCause(found: Cause | undefined): StatedCause {
  const { facts = [], advice, signature, lines } = found ?? {};
  return { facts, advice, signature, lines };
}

/** A cause that also rests on steps which are not messages. */
export interface CauseWithFaults extends Cause {
  readonly faultSteps?: readonly Step[];
}
