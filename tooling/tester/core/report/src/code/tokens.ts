/**
 * Splits source code into tokens, just precisely enough to match brackets. The page's parsers would do
 * better, but they are large, and every command would have to load them.
 */
export type Language = "go" | "javascript" | "python" | "rust";

export interface Token {
  readonly text: string;
  readonly line: number;
  /** Differs from `line` for a multi-line string. */
  readonly lastLine: number;
  readonly hasSpaceBefore: boolean;
  /** For an opening bracket, the index of the closing one. */
  closer?: number;
}

const C_COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//;
const QUOTED = /"(?:\\[\s\S]|[^"\\\n])*"|'(?:\\[\s\S]|[^'\\\n])*'/;
const TEMPLATE = /`(?:\\[\s\S]|[^`\\])*`/;
/** The lookbehind excludes a slash after an operand, which is a division. */
const REGEX_LITERAL = /\/(?<=(?:[(,=:[!&|?>]|return)\s*\/)(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\//;
const TRIPLE_QUOTED = /"""(?:\\[\s\S]|[^\\])*?"""|'''(?:\\[\s\S]|[^\\])*?'''/;
/** Single quotes must enclose exactly one character, so that lifetimes do not match. */
const RUST_QUOTED = /b?r(?<hashes>#*)"[\s\S]*?"\k<hashes>|"(?:\\[\s\S]|[^"\\])*"|'(?:\\.[^'\n]*|[^'\\])'/;
const WORD_OR_SYMBOL = /[\w$]+|\+\+|--|[=-]>|&&|\|\||\.{2,3}|\S/;

const PATTERNS: { readonly [language in Language]: RegExp } = {
  go: createPattern(C_COMMENT, [QUOTED, /`[^`]*`/]),
  javascript: createPattern(C_COMMENT, [QUOTED, TEMPLATE, REGEX_LITERAL]),
  python: createPattern(/#.*/, [TRIPLE_QUOTED, QUOTED]),
  rust: createPattern(C_COMMENT, [RUST_QUOTED]),
};

function createPattern(comment: RegExp, literals: readonly RegExp[]): RegExp {
  const code = [...literals, WORD_OR_SYMBOL].map(({ source }) => source).join("|");
  return new RegExp(`(?<space>\\s+|${comment.source})|${code}`, "g");
}

export function detectLanguage(file: string): Language {
  if (file.endsWith(".go")) return "go";
  if (file.endsWith(".rs")) return "rust";
  return file.endsWith(".py") ? "python" : "javascript";
}

/** Returns the tokens without comments. */
export function tokenize(source: string, language: Language): readonly Token[] {
  const tokens: Token[] = [];
  const openers: Token[] = [];
  let line = 1;
  let hasSpaceBefore = false;
  for (const match of source.matchAll(PATTERNS[language])) {
    const [text] = match;
    const token: Token = { text, line, lastLine: line + text.split("\n").length - 1, hasSpaceBefore };
    line = token.lastLine;
    hasSpaceBefore = match.groups?.space !== undefined;
    if (hasSpaceBefore) continue;
    if (/^[([{]$/.test(text)) openers.push(token);
    const opener = /^[)\]}]$/.test(text) ? openers.pop() : undefined;
    if (opener !== undefined) opener.closer = tokens.length;
    tokens.push(token);
  }
  return tokens;
}
