/** What a rule is: a mistake as a small model of a faulty node, with its words. The table of them is rules.ts. */
import type { WrittenValue } from "../evidence/written-values.ts";
import type { Phrase } from "../wording/phrase.ts";
import type { Box, BoxEvent, Model } from "./box.ts";

/** What a rule may be about: one type of message, or a time. */
export interface Terms {
  readonly type?: string;
  readonly number?: number;
  readonly isGreatest?: boolean;
}

export interface Rule {
  /** What it may be about, the likeliest first; left out where there is nothing to choose. */
  readonly terms?: (box: Box) => readonly Terms[];
  /** Begins anew: what a node that works so makes of each event. */
  readonly model: (terms: Terms, box: Box) => Model;
  /** What comes out, after "n2 shows" or "n2 tells n0": `only what its own clients gave it`. Without it or a deed, the advice asks whether it is so. */
  readonly what?: (terms: Terms, to: string | null) => string;
  /** All that follows "n2", where "shows" or "tells n0" would be no good English. */
  readonly deed?: (terms: Terms, to: string | null) => string;
  /** How to fix it, or a question that leads there. It states nothing about the run. */
  readonly advice: Phrase;
  /** Whether it does not matter in which message or when a fact came, so that messages need not be understood. */
  readonly isOfValues?: boolean;
  /** So many facts must be missing, as fewer may be alike by chance; two if not given. */
  readonly cases?: number;
}

/** A model that keeps some of the facts in each message. */
export const keeping = (keep: (event: BoxEvent) => readonly WrittenValue[]) => (): Model => keep;
