/** Parsers for the values of options. Each consumes the whole text, or says what the value must be. */

/** @throws {InvalidValue} if the text is not a valid value */
export type Parse<T> = (text: string) => T;

/** The reason for rejecting a value. Its message begins with "Must", as Maelstrom's do. */
export class InvalidValue extends Error {
  override readonly name: string = "InvalidValue";
}

/** Parses a finite decimal number that satisfies `isValid`. Unlike `parseInt`, it rejects "5x". */
export function numberThat(isValid: (value: number) => boolean, message: string): Parse<number> {
  return (text) => {
    const value = /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : Number.NaN;
    if (!Number.isFinite(value) || !isValid(value)) throw new InvalidValue(message);
    return value;
  };
}

export const positiveNumber = numberThat((value) => value > 0, "Must be a positive number");
export const nonNegativeNumber = numberThat((value) => value >= 0, "Must be a non-negative number");
export const probability = numberThat(
  (value) => value >= 0 && value <= 1,
  "Must be a probability from 0 to 1",
);

/** Parses a safe integer that is at least `min`. */
export function integerFrom(min: number): Parse<number> {
  return numberThat(
    (value) => Number.isSafeInteger(value) && value >= min,
    min === 0 ? "Must be a non-negative integer" : "Must be a positive integer",
  );
}

/** Accepts text that matches `pattern`. */
export function textThat(pattern: RegExp, message: string): Parse<string> {
  return (text) => {
    if (!pattern.test(text)) throw new InvalidValue(message);
    return text;
  };
}

export function oneOf<const Word extends string>(words: readonly Word[]): Parse<Word> {
  return (text) => {
    const word = words.find((candidate) => candidate === text);
    if (word === undefined) throw new InvalidValue(`Must be one of ${words.join(", ")}`);
    return word;
  };
}

/** Parses a comma-separated list. Whitespace around the commas is ignored. */
export function listOf<T>(parseItem: Parse<T>): Parse<readonly T[]> {
  return (text) =>
    text
      .trim()
      .split(/\s*,\s*/)
      .map(parseItem);
}

/** Splits text at LF, CRLF or a lone CR. */
export function splitLines(text: string): readonly string[] {
  return text.split(/\r\n?|\n/);
}

/** Parses the assignment of an environment variable. */
export function parseVariable(text: string): readonly [name: string, value: string] {
  const end = text.indexOf("=");
  if (end < 1) throw new InvalidValue("Must be a name and a value, such as INTERVAL=500");
  return [text.slice(0, end), text.slice(end + 1)];
}
