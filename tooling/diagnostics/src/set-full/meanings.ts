/** Numbers by which a node may say what it has. Whoever sends only what comes after them leaves out what is missing below. */
import { type Phrase, phrase } from "../wording/phrase.ts";

export interface Position {
  readonly type: string;
  readonly field: string;
  readonly meaning: "greatest" | "count";
}

/** `known` are values in the order in which a node came to know them. */
export const MEANINGS: {
  readonly [meaning in Position["meaning"]]: {
    readonly says: string;
    readonly numberOf: (known: readonly number[]) => number;
    /** Whether another node, which knows these, takes a value for one that is there already. */
    readonly isPassedOver: (value: number, number: number, known: readonly number[]) => boolean;
    readonly advice: Phrase;
  };
} = {
  greatest: {
    says: "its greatest value",
    numberOf: (known) => Math.max(...known),
    isPassedOver: (value, number) => value < number,
    advice: phrase("advice-greatest-hides-gaps"),
  },
  count: {
    says: "the number of its values",
    numberOf: (known) => known.length,
    isPassedOver: (value, number, known) => known.indexOf(value) < number,
    advice: phrase("advice-count-hides-gaps"),
  },
};
