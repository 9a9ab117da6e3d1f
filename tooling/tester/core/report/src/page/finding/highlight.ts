/**
 * Tokenizes a source file for syntax highlighting. Source is only stored for programs run in virtual time.
 */
import type { SourceFile } from "@gossip-glomers/trace";
import { parser as goParser } from "@lezer/go";
import { highlightCode, tagHighlighter, tags } from "@lezer/highlight";
import { parser as javaScriptParser } from "@lezer/javascript";
import { parser as pythonParser } from "@lezer/python";
import { parser as rustParser } from "@lezer/rust";
import { detectLanguage } from "../../code/tokens.ts";

export interface Token {
  readonly text: string;
  /** A class of style/code.css, or empty. */
  readonly className: string;
}

const HIGHLIGHTER = tagHighlighter([
  { tag: tags.keyword, class: "keyword" },
  { tag: [tags.string, tags.regexp], class: "string" },
  { tag: [tags.number, tags.bool, tags.null, tags.typeName], class: "literal" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], class: "call" },
  { tag: tags.comment, class: "comment" },
]);

/**
 * Returns the tokens of each line. The whole file is parsed, because a line may lie within a comment or a
 * string.
 */
export function highlightLines({ file, text }: SourceFile): readonly (readonly Token[])[] {
  const parser = chooseParser(file);
  const source = text.replaceAll("\r\n", "\n");
  const lines: Token[][] = [[]];
  highlightCode(
    source,
    parser.parse(source),
    HIGHLIGHTER,
    (token, className) => lines.at(-1)?.push({ text: token, className }),
    () => lines.push([]),
  );
  return lines;
}

function chooseParser(file: string): typeof goParser {
  const language = detectLanguage(file);
  if (language === "javascript") return javaScriptParser.configure({ dialect: "ts" });
  return { go: goParser, python: pythonParser, rust: rustParser }[language];
}
