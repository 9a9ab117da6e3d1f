/**
 * Splits Rust source into token trees: tokens nested by their brackets. Macros receive their input in this
 * form. Token trees let us analyse the code inside `json!` or `tokio::select!`. A parser would skip that
 * code.
 */

interface Span {
  /** Offsets into the text. */
  readonly start: number;
  readonly end: number;
}

export interface Token extends Span {
  readonly kind: "name" | "string" | "other";
  /** For a string, the text between the quotes. */
  readonly text: string;
}

export interface Group extends Span {
  readonly kind: "group";
  /** The opening bracket. */
  readonly text: string;
  readonly trees: readonly TokenTree[];
}

export type TokenTree = Token | Group;

const TOKEN = new RegExp(
  [
    // A line comment, or the start of a block comment
    /\/\/.*|\/\*/,
    // A raw string
    /[bc]?r(?<hashes>#*)"(?<raw>[\s\S]*?)"\k<hashes>/,
    // An ordinary string
    /[bc]?"(?<quoted>(?:[^"\\]|\\[\s\S])*)"/,
    // A character
    /b?'(?:[^'\\]|\\.[^']*)'/u,
    /(?<name>[\p{L}_][\p{L}\p{N}_]*)/u,
    // A number, an operator or a punctuation mark
    /\d\w*|::|=>|\|\||[-+*/%^&|!<>=.]=|\S/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gu",
);

/** Accepts any text. A stray closing bracket ends its group early, and an unclosed group runs to the end. */
export function parseTokenTrees(text: string): readonly TokenTree[] {
  const tokens = readTokens(text);

  function readUntilClosed(): { trees: TokenTree[]; end: number } {
    const trees: TokenTree[] = [];
    for (let next = tokens.next(); !next.done; next = tokens.next()) {
      const token = next.value;
      if (isOneOf(token, ")", "]", "}")) return { trees, end: token.end };
      trees.push(isOneOf(token, "(", "[", "{") ? { ...token, ...readUntilClosed(), kind: "group" } : token);
    }
    return { trees, end: text.length };
  }

  return readUntilClosed().trees;
}

/**
 * Whether the tree is one of the given keywords, punctuation marks or brackets. String literals never match.
 */
export function isOneOf(tree: TokenTree | undefined, ...texts: readonly string[]): boolean {
  return tree !== undefined && tree.kind !== "string" && texts.includes(tree.text);
}

function* readTokens(text: string): Generator<Token, void> {
  const pattern = new RegExp(TOKEN);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [whole] = match;
    const { raw, quoted, name } = match.groups ?? {};
    const content = raw ?? quoted;
    const span = { start: match.index, end: pattern.lastIndex };
    if (whole === "/*") pattern.lastIndex = findEndOfComment(text, span.start);
    else if (content !== undefined) yield { ...span, kind: "string", text: content };
    else if (!whole.startsWith("//"))
      yield { ...span, kind: name === undefined ? "other" : "name", text: whole };
  }
}

/** Rust's block comments nest. */
function findEndOfComment(text: string, start: number): number {
  let depth = 0;
  for (const { 0: mark, index } of text.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += mark === "/*" ? 1 : -1;
    if (depth === 0) return start + index + mark.length;
  }
  return text.length;
}
