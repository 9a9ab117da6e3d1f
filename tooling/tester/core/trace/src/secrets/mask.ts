/** Replaces secrets with `$NAME` in text that a language's recorder or runtime has printed. */
import { MIN_SECRET_LENGTH, type Secret } from "./references.ts";

/** Every recorder ends a truncated string with an ellipsis, just inside or outside the closing quote. */
const TRUNCATION = /^(…["`]|["']…)/;

/** Returns a function that masks whole secrets, and the start of a secret at the end of a truncated string. */
export function createMask(secrets: readonly Secret[]): (text: string) => string {
  const formsByInitial = new Map<string, Secret[]>();
  for (const { name, value } of secrets) {
    for (const form of listPrintedForms(value)) {
      const initial = form.charAt(0);
      formsByInitial.getOrInsertComputed(initial, () => []).push({ name, value: form });
    }
  }
  return (text) => {
    let masked = "";
    let position = 0;
    while (position < text.length) {
      const match = findLongestMatch(text, position, formsByInitial.get(text.charAt(position)) ?? []);
      // A few characters before an ellipsis may match by chance. Drop them without naming a variable.
      if (match === null) masked += text.charAt(position);
      else if (match.length >= MIN_SECRET_LENGTH) masked += `$${match.name}`;
      position += match?.length ?? 1;
    }
    return masked;
  };
}

function listPrintedForms(value: string): ReadonlySet<string> {
  const escapeAsJson = (text: string): string => JSON.stringify(text).slice(1, -1);
  const inString = escapeAsJson(value);
  const inEncodedJson = escapeAsJson(inString);
  const inGoString = value.replace(/\p{Cc}/gu, " ");
  const inPythonBytes = inString
    .replaceAll('\\"', '"')
    .replace(/\P{ASCII}/gu, (character) =>
      Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16)}`).join(""),
    );
  return new Set([value, inString, inEncodedJson, inGoString, inPythonBytes]);
}

interface Match {
  readonly name: string;
  readonly length: number;
}

function findLongestMatch(text: string, start: number, forms: readonly Secret[]): Match | null {
  let longest: Match | null = null;
  for (const { name, value } of forms) {
    let length = 0;
    while (length < value.length && text[start + length] === value[length]) length++;
    const end = start + length;
    const isMatch = length === value.length || TRUNCATION.test(text.slice(end, end + 2));
    if (isMatch && length > (longest?.length ?? 0)) longest = { name, length };
  }
  return longest;
}
