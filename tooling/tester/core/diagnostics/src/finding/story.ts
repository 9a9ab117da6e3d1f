/**
 * A story explains one case of a finding: the symptom, its cause, and the steps of the run that show both.
 * The terminal and the web pages render the same story, so they always agree.
 *
 * For a broadcast of 5 that never reaches n1, the steps are:
 *
 *     role       sentence                                              marks
 *     request    c1 sends value 5 to n0                                gives: ["n0"]
 *     lost       n0 sends the value to n1, but the message is lost     isRootCause
 *     answer     c2 reads from n1: value 5 is missing                  takes: ["n1"], isWrong
 *
 * Stories are printed by `--json`, so their field names and roles are a public format. They are declared with
 * `type` because TypeScript does not accept an `interface` where JSON is expected.
 */

import type { Nanoseconds, Run, SendEvent, Visit } from "@gossip-glomers/trace";
import type { HeadlinePhrase } from "../wording/headline.ts";
import type { Phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";

export type Story = {
  /** The symptom, in one sentence: "Value 1 was acknowledged, but never reached n0 or n3." */
  readonly headline: string;
  /** The cause and the advice. Empty if none is known or needed. */
  readonly because: string;
  /** In chronological order. At most 12 steps, unless `expandToWholeRun` has replaced them. */
  readonly steps: readonly StoryStep[];
  /** Verbatim evidence, such as a node's output or the JSON of a message. */
  readonly quotes?: readonly string[];
  /** The source lines where an error was raised, or where goroutines raced or blocked. */
  readonly failedAt?: readonly { readonly file: string; readonly line: number }[];
  /** Other nodes with the same problem. */
  readonly alsoAt?: readonly string[];
  /** Further cases of the same finding. */
  readonly others: readonly StoryCase[];
  /** The number of cases, including this one. `others` may list fewer. */
  readonly count: number;
  /** The data from which `headline`, `because` and `quotes` were rendered. */
  readonly phrases: {
    readonly headline: HeadlinePhrase;
    readonly because: readonly Phrase[];
    readonly quotes: readonly Quote[];
  };
};

/**
 * A line of evidence. `repeats` names a report view that already contains this information. Reports with that
 * view can omit the line.
 */
export type Quote = Phrase & { readonly repeats?: "code" | "linearization" | "log" | "run" };

/** Another occurrence of the problem that the main story describes. */
export type StoryCase = {
  /** A few words that distinguish this case from the others. */
  readonly label: string;
  /** Empty if `label` already serves as the headline. */
  readonly headline: string;
  readonly because: string;
  readonly steps: readonly StoryStep[];
  /** The data from which `label`, `headline` and `because` were rendered. */
  readonly phrases: { readonly because: readonly Phrase[] } & (
    | { readonly label: Phrase; readonly headline: HeadlinePhrase }
    | { readonly label: HeadlinePhrase; readonly headline: null }
  );
};

/** The role decides how a step is drawn. `--json` and stored runs contain these names, so they are fixed. */
export type StepRole =
  /** A client's request to a node. */
  | "request"
  /** A node's reply to a client. */
  | "answer"
  /** A delivered message between two nodes, or between a node and a service: "n0 told n1". */
  | "told"
  /** A message between two nodes, or between a node and a service, that never arrives. */
  | "lost"
  /** The end of a node's process: the nemesis kills it, or it exits. */
  | "killed"
  /** The start of a new process for a node that was killed. */
  | "restarted"
  /** The start of a fault that leaves processes alive: a partition, or the pause of a node. */
  | "cut"
  /** The end of a `cut`: the partition heals, or the node resumes. */
  | "healed"
  /**
   * An expected event did not happen: "n0 gives no answer". Also used for events inside the node that explain
   * the silence, such as an exception.
   */
  | "silence";

export type StoryStep = {
  readonly role: StepRole;
  /** One short sentence: "n1 sends the value to n0, but the message is lost". */
  readonly sentence: string;
  /** The data from which `sentence` was rendered. */
  readonly phrase: Phrase;
  readonly at: Nanoseconds;
  /** The node at which the step happens, or the sender of a message. Absent for a partition. */
  readonly node?: string;
  /** The node or service to which a message is addressed. */
  readonly to?: string;
  /** When the message arrived, if it did. */
  readonly arrives?: Nanoseconds;
  /** The components into which a partition splits the nodes. */
  readonly sides?: readonly (readonly string[])[];
  /** The index of the operation in the history. */
  readonly operation?: number;
  /** The id of the message in the trace. */
  readonly message?: number;
  /** The event's index in the trace. Used for events that have no id, such as a non-message output line. */
  readonly position?: number;
  /** The line that sent the message, if the trace has it. */
  readonly source?: { readonly file: string; readonly line: number };
  /** The line that a goroutine has reached in this step, or where the node crashes. */
  readonly visit?: Visit;
  /**
   * The nodes that receive the story's value in this step. A diagram marks them as holding the value once the
   * step's message arrives.
   */
  readonly gives?: readonly string[];
  /**
   * The opposite of `gives`: this step reveals that these nodes lack the value. A diagram stops marking them
   * as holding it. The step need not involve a message.
   */
  readonly takes?: readonly string[];
  /** Marks the symptom: a reply that is incorrect. */
  readonly isWrong?: boolean;
  /** Marks the reply to an update, if a later operation contradicts it. The report follows that update. */
  readonly isContradicted?: boolean;
  /**
   * Marks the root cause: the step that `because` blames, such as a lost message. If the mistake is inside a
   * node, it is the first wrong reply. A story has at most one.
   */
  readonly isRootCause?: boolean;
  /**
   * Set on the root-cause step if this was the last relevant message that the receiver handled before going
   * silent.
   */
  readonly precedesSilence?: boolean;
  /**
   * Set if the message is shown only because it may have erased the lost value: it arrived after a read that
   * returned the value, and before one that did not.
   */
  readonly mayHaveErased?: boolean;
};

export type StepFields = Omit<StoryStep, "sentence">;

/** A step that cites no message, such as a fault or a thread's wait. It may use any phrase. */
export type EventStep = StepFields & { readonly message?: never };

declare const isCited: unique symbol;

/**
 * A step before rendering. If the step cites a message, its phrase must come from `cite`. The type enforces
 * this: `{ ...step, phrase }` does not compile.
 */
export type Step = EventStep | (StepFields & { readonly phrase: { readonly [isCited]: true } });

/** Builds a story without steps. */
export function plainStory(headline: HeadlinePhrase, because: readonly Phrase[] = []): Story {
  const phrases = { headline, because, quotes: [] };
  return { headline: render(headline), because: render(because), steps: [], others: [], count: 1, phrases };
}

/** Adds the sentence, and the source line that sent the message if the trace has it. */
export function renderStep(run: Run, step: Step): StoryStep {
  return addStepSource(run, { ...step, sentence: render(step.phrase) });
}

export function addStepSource(run: Run, step: StoryStep): StoryStep {
  const source = findLabelledMessage(run, step)?.source;
  return source === undefined ? step : { ...step, source };
}

/** Returns the message whose source line labels the step. */
export function findLabelledMessage(run: Run, step: StoryStep): SendEvent | undefined {
  const isReply = step.role === "answer" && step.operation !== undefined;
  const id = step.message ?? (isReply ? run.operationEvents.get(step.operation)?.reply : undefined);
  return id === undefined ? undefined : run.messages.get(id);
}
