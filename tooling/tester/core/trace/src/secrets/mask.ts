/** Replaces secrets with `$NAME` in text that a language's recorder or runtime has printed. */
import { MIN_SECRET_LENGTH, type Secret } from "./references.ts";

/**
 * Every recorder ends a truncated string with an ellipsis, just inside or outside the closing quote.
 * JavaScript's may cut a surrogate pair in half.
 */
const TRUNCATION = /(\\ud...)?(…["`]|["']…)/y;

/**
 * Returns a function that masks whole secrets, and the start of a secret at the end of a truncated string.
 */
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

/**
 * Lists the ways in which a secret can appear in printed text. A node may hold it unchanged or encoded as
 * JSON, and each language's recorder then adds its own escapes.
 */
function listPrintedForms(value: string): ReadonlySet<string> {
  const json = escapeAsJson(value);
  const pythonJson = json.replace(/[^ -~]/g, toUnicodeEscape);
  const goJson = json.replace(/[&<>]/g, toUnicodeEscape);
  const forms = new Set<string>();
  for (const held of new Set([value, json, pythonJson, goJson])) {
    const inString = escapeAsJson(held);
    const inGoString = held.replace(/\p{Cc}/gu, " ");
    const inPythonBytes = inString.replaceAll('\\"', '"').replace(/\P{ASCII}/gu, toByteEscapes);
    const inSingleQuotes = inPythonBytes.replaceAll("'", "\\'");
    for (const form of [held, inString, inGoString, inPythonBytes, inSingleQuotes]) forms.add(form);
  }
  return forms;
}

function escapeAsJson(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}

function toUnicodeEscape(codeUnit: string): string {
  return `\\u${codeUnit.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

function toByteEscapes(character: string): string {
  return Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16)}`).join("");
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
    TRUNCATION.lastIndex = start + length;
    const isMatch = length === value.length || TRUNCATION.test(text);
    if (isMatch && length > (longest?.length ?? 0)) longest = { name, length };
  }
  return longest;
}
