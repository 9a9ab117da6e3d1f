/**
 * A fault, told so that a learner understands it: what a client suffered, which step went wrong, and the steps that prove it.
 *
 * The checker that finds a fault makes its story. The terminal and the page only show it, so they always agree.
 *
 * Declare these types with `type`: a story is printed as JSON, and TypeScript rejects an `interface` there.
 */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Phrase } from "./wording/phrase.ts";
import { render } from "./wording/render.ts";

export type Story = {
  /** What a client suffered, in at most 15 words: "n0 and n3 never heard of 1, although it was acknowledged." */
  readonly headline: string;
  /** The step that went wrong, in at most 40 words. Empty if the headline says it all. */
  readonly because: string;
  /** The few steps that prove it, in the order in which they happened: 12 at most. */
  readonly steps: readonly StoryStep[];
  /** Lines that prove it as they are: what a node printed, the JSON of a message. */
  readonly quotes?: readonly string[];
  /** Other nodes that do the same. */
  readonly alsoAt?: readonly string[];
  /** Other faults of the same cause. */
  readonly others: readonly StoryCase[];
  /** How many faults of this cause there are, this one included; `others` may hold fewer. */
  readonly count: number;
  /** The data from which `headline`, `because` and `quotes` were rendered. */
  readonly phrases: {
    readonly headline: Phrase;
    readonly because: readonly Phrase[];
    readonly quotes: readonly Phrase[];
  };
};

/** Another fault of the same cause: a few words that tell it from the first, and its own steps. */
export type StoryCase = {
  readonly label: string;
  /** As of the first; empty if the label says it all. */
  readonly headline: string;
  readonly because: string;
  readonly steps: readonly StoryStep[];
  /** The data from which `label`, `headline` and `because` were rendered. */
  readonly phrases: {
    readonly label: Phrase;
    readonly headline: Phrase | null;
    readonly because: readonly Phrase[];
  };
};

/** What kind of thing a step is; it decides how the step is drawn. */
export type StepRole =
  /** A client asks a node for something: a value is given, a read begins. */
  | "request"
  /** A node answers a client. */
  | "answer"
  /** A message between nodes, or between a node and a service, that arrived. */
  | "told"
  /** A message that never arrived. */
  | "lost"
  /** A node died, or started again. */
  | "killed"
  | "restarted"
  /** The network was cut, or is whole again. */
  | "cut"
  | "healed"
  /** What did not happen: "n0 hears from peers again, but not of 1". */
  | "silence";

export type StoryStep = {
  readonly role: StepRole;
  /** One short sentence: "n1 tells n0, but the message is lost". */
  readonly sentence: string;
  /** The data from which `sentence` was rendered. */
  readonly phrase: Phrase;
  readonly at: Nanoseconds;
  /** Where it happens; of a message, its sender. The network has none. */
  readonly node?: string;
  /** The receiver of a message: a node or a service. */
  readonly to?: string;
  /** When a message arrived, if it did. */
  readonly arrives?: Nanoseconds;
  /** Of a cut, the groups of nodes that still hear each other. */
  readonly sides?: readonly (readonly string[])[];
  /** The index of the operation in the history, and the id of the message in the trace. */
  readonly operation?: number;
  readonly message?: number;
  /** The nodes that were told, by this step, the value that the story is about. */
  readonly gives?: readonly string[];
  /** The nodes that show a client that they lack it. */
  readonly takes?: readonly string[];
  /** What a client was told wrongly. */
  readonly isWrong?: boolean;
  /** The step that `because` speaks of: one in a story at most. */
  readonly isGuilty?: boolean;
};

/** A step while its explanation is being built. `condense` renders it as a `StoryStep`. */
export type Step = Omit<StoryStep, "sentence" | "phrase"> & { readonly phrase: Phrase };

/** A story without steps: what there is to say of a fault that one sentence or two tell whole. */
export function plainStory(headline: Phrase, because: readonly Phrase[] = []): Story {
  const phrases = { headline, because, quotes: [] };
  return { headline: render(headline), because: render(because), steps: [], others: [], count: 1, phrases };
}

/** Whether the headline already says how many cases there are: "15 more values are missing". */
export function headlineIncludesCount(headline: Phrase): boolean {
  return headline.id === "more-values-missing";
}
