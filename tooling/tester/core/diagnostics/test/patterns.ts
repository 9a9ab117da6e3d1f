/** Builds regular expressions from phrases, so that other packages' tests need not spell out their wording. */
import { type Phrase, phrase, render } from "@gossip-glomers/diagnostics";

/** In a pattern, this matches any number, and captures it. */
export const ANY_NUMBER = 987;

/** In a pattern, this matches any time that is printed in seconds. */
export const ANY_TIME: number = ANY_NUMBER * 1e9;

/** In a pattern, this matches any text without spaces. */
export const ANY_WORD = "«word»";

/** In a pattern, this matches any text. */
export const ANY_TEXT = "«text»";

/** In a pattern, this matches any phrase within another. */
export const ANY_PHRASE: Phrase = phrase("detail-error-message", { text: ANY_TEXT });

type Sentence = string | Phrase;

/** Matches these sentences in this order, however they are wrapped, and whatever stands between them. */
export function toPattern(...sentences: readonly Sentence[]): RegExp {
  return new RegExp(sentences.map(toSource).join("[^]*?"));
}

/** A template tag for a regular expression that contains sentences. A list matches any of its sentences. */
export function regex(
  template: TemplateStringsArray,
  ...parts: readonly (Sentence | readonly Sentence[])[]
): RegExp {
  const groups = parts.map((part) => `(?:${[part].flat().map(toSource).join("|")})`);
  return new RegExp(String.raw(template, ...groups));
}

function toSource(sentence: Sentence): string {
  return (typeof sentence === "string" ? sentence : render(sentence))
    .trim()
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replace(/\s+/g, "\\s+")
    .replace(new RegExp(`${ANY_NUMBER}(\\\\\\.0+)?`, "g"), "(\\d+(?:[.,]\\d+)*)")
    .replaceAll(ANY_WORD, "\\S*")
    .replaceAll(ANY_TEXT, "[^]*?");
}
