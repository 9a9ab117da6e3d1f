/** Parses JSON with comments and trailing commas, and explains syntax errors. */
import { type Node, type ParseError, parseTree, printParseErrorCode } from "jsonc-parser";
import { createConfigError } from "./config.ts";

export const BACKSLASH_PROBLEM = "A single backslash begins an escape in JSON. Write paths with /.";

const PROBLEMS: { readonly [code in ReturnType<typeof printParseErrorCode>]?: string } = {
  CloseBraceExpected: "A } is missing.",
  CloseBracketExpected: "A ] is missing.",
  ColonExpected: "A colon is missing.",
  EndOfFileExpected: "There is text after the closing }.",
  InvalidCharacter: "A string contains a tab or another control character.",
  InvalidEscapeCharacter: BACKSLASH_PROBLEM,
  InvalidUnicode: BACKSLASH_PROBLEM,
  PropertyNameExpected: "A key in double quotes is missing.",
  UnexpectedEndOfComment: "A comment lacks its */.",
  UnexpectedEndOfString: "A string lacks its closing quote, or ends in a backslash.",
  ValueExpected: "A value is missing.",
};

/**
 * Returns undefined if there are only comments and white space.
 *
 * @throws {OptionError} with the line of the first error
 */
export function parseSyntax(text: string): Node | undefined {
  const errors: ParseError[] = [];
  const root = parseRoot(text, errors);
  const [first] = errors;
  if (first === undefined) return root;
  const token = text.slice(first.offset, first.offset + first.length);
  const code = printParseErrorCode(first.error);
  const problem = code === "CommaExpected" ? `A comma is missing before ${token}.` : PROBLEMS[code];
  throw createConfigError(findLine(text, first.offset), problem ?? describeSymbol(token));
}

function parseRoot(text: string, errors: ParseError[]): Node | undefined {
  try {
    return parseTree(text, errors, { allowTrailingComma: true, allowEmptyContent: true });
  } catch (error) {
    // The parser is recursive, so it overflows the stack.
    if (!(error instanceof RangeError)) throw error;
    throw createConfigError(
      1,
      'Lists or objects are nested too deeply. Expected { "parts": { "1": { "bin": "./echo" } } }.',
    );
  }
}

function describeSymbol(token: string): string {
  if (token.startsWith("#")) return "A comment begins with //, not with #.";
  if (token.startsWith("<<<<<<<")) return "A merge conflict is not resolved.";
  const invisible = /^[\p{Z}\p{C}]/u.exec(token)?.[0].codePointAt(0);
  if (invisible === undefined)
    return `${token} is not JSON. Keys and strings need straight double quotes (").`;
  return `Delete the invisible character U+${invisible.toString(16).toUpperCase().padStart(4, "0")}.`;
}

export function findLine(text: string, offset: number): number {
  return text.slice(0, offset).split(/\r\n?|\n/).length;
}
