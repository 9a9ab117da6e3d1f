/**
 * Guesses whether loading a JavaScript or TypeScript file runs anything, and whether an import is type-only.
 * Uses regular expressions, because loading a TypeScript parser would take longer than the whole search. When
 * unsure, assumes that the file runs something.
 */

const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[\s\S]|[^`\\])*`/g;

/** In an outline, these placeholders replace a pair of brackets and its contents. */
const PARENTHESES = "○";
const BLOCK = "□";

const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

/** Outline fragments that contain parentheses but call no user code. */
const INERT_PARTS = [
  /\bfunction\b[^○]*○/g,
  /○(\s*:[^=\n]*)?\s*=>\s*.*/g,
  /\btype \w+\b.*(\n\s*[|&].*)*/g,
  /\bnew (Map|Set|WeakMap|TextDecoder|TextEncoder)\b[^○\n]*○/g,
];

const DECLARATION = /\b(class|const|enum|function|interface|let|type|var)\b/;
const VARIABLE = /\b(const|let|var)\b[^=\n]*=\s*.*(\n\s*\..*)*/g;

/**
 * Matches possible side effects: a call, an object initializer that may contain one, a conditional or block
 * statement, or a side-effect import.
 */
const EFFECT = /○|\b(const|let|var)\b[^=\n]*=\s*□|\b(await|new|try)\b|^\s*□\s*$|\bimport\s*""/m;

/**
 * Matches code that runs without a top-level call: an exported server, or a class's static block or field.
 */
const OTHER_START =
  /\bexports?\b[^;(]*\b(server|createServer)\b|\bexport \* from ["'][^.]|\bstatic\s*(\{|[^;(\n]*=.*\()/;

const READS_INPUT = /stdin|readline|readSync|readFile|of console/i;

/**
 * Matches an import of any package except known schema libraries. We assume that such a package may read
 * stdin.
 */
const UNKNOWN_PACKAGE = /\b(from|require)[\s(]*["'](?!\.|(npm:)?(zod|valibot|effect|arktype|@sinclair)\b)/;

/** A line that begins with a call, a loop or an `await`. */
const STATEMENT = /^([\w$]+\s*[.(]|(await|for|new|try|void)\b|\()/m;

/** @param texts - the source of the file to check, followed by the sources of its imports */
export function onlyDeclares(texts: readonly string[]): boolean {
  const outlines = texts.map(toOutline);
  if (!DECLARATION.test(outlines[0] ?? "") || texts.some((text) => OTHER_START.test(text))) return false;
  // Treat variable initializers as harmless, because they often just build a schema. But if the code may read
  // stdin, an initializer could start a node.
  const mayReadInput = texts
    .map(removeComments)
    .some((text) => READS_INPUT.test(text) || UNKNOWN_PACKAGE.test(text));
  const inertParts = mayReadInput ? INERT_PARTS : [...INERT_PARTS, VARIABLE];
  return outlines.every((outline) => outline !== null && !hasEffect(outline, inertParts));
}

/**
 * Whether the file clearly runs a top-level statement. When unsure, this returns false, whereas
 * `onlyDeclares` assumes that the file runs something.
 */
export function hasStatement(text: string): boolean {
  return STATEMENT.test(removeComments(text));
}

function hasEffect(outline: string, inertParts: readonly RegExp[]): boolean {
  let rest = outline;
  for (const part of inertParts) rest = rest.replace(part, " inert ");
  return EFFECT.test(rest);
}

function removeComments(text: string): string {
  return text.replace(COMMENT_OR_STRING, (match) => (match.startsWith("/") ? " " : match));
}

/** Returns the top level of the code, with a line break after each statement. Null if its brackets do not match. */
function toOutline(text: string): string | null {
  const code = text.replace(COMMENT_OR_STRING, (match) => (match.startsWith("/") ? " " : '""'));
  const expectedClosers: string[] = [];
  let outline = "";
  for (const character of code) {
    const closer = CLOSERS[character];
    if (closer !== undefined) {
      if (expectedClosers.length === 0) outline += character === "(" ? PARENTHESES : BLOCK;
      expectedClosers.push(closer);
    } else if (")]}".includes(character)) {
      if (expectedClosers.pop() !== character) return null;
    } else if (expectedClosers.length === 0) {
      outline += character === ";" ? "\n" : character;
    }
  }
  return expectedClosers.length === 0 ? outline : null;
}

/**
 * Whether TypeScript erases an `import` or `export … from`, so that it does not load its target.
 *
 * @param target - the text of the imported file
 */
export function importsOnlyTypes(statement: string, target: string): boolean {
  if (/^(import|export)\s+type\s+(?!from\b)/.test(statement)) return true;
  const [, list] = /^(?:import|export)\s*\{([^}]*)\}/.exec(removeComments(statement)) ?? [];
  const bindings = list?.split(",").filter((binding) => binding.trim() !== "") ?? [];
  return bindings.length > 0 && bindings.every((binding) => isType(binding, target));
}

function isType(binding: string, target: string): boolean {
  const [, keyword, name = ""] = /^\s*(type\s+)?(\w+)/.exec(binding) ?? [];
  if (keyword !== undefined) return true;
  const isDeclaredAs = (keywords: string): boolean =>
    new RegExp(`\\b(${keywords})\\s+${name}\\b`).test(target);
  // Check for a value too, because a zod schema and its type often share a name.
  return name !== "" && isDeclaredAs("type|interface") && !isDeclaredAs("class|const|enum|function|let|var");
}
