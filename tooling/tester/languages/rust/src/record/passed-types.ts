/**
 * Infers the message types passed to a call, from the source of the enclosing function.
 *
 * This is a backward slice (Weiser, "Program Slicing", 1981). It starts at the call, and follows each
 * variable back to its definitions. It skips the blocks of branches, loops and closures, because those may
 * not have run. For example, it finds `ReadOk` in `let reply = Payload::ReadOk { .. }; send(reply)`. It finds
 * nothing if a helper sends its parameter, or if a loop sends the result of a `match`.
 */
import { isOneOf, type TokenTree } from "./token-trees.ts";

type Statement = readonly TokenTree[];

interface Slice {
  /** The variables whose definitions have not been found yet. */
  readonly variables: Set<string>;
  readonly types: Set<string>;
}

/** These tokens make any later block in the same statement conditional: the block might never run. */
const CONTROL_WORDS = ["if", "else", "match", "for", "while", "loop", "async", "|", "||"];

const TYPE_IN_JSON = /"type\\?": ?\\?"([^"\\]+)/g;
const VARIABLE_IN_FORMAT = /\{(\w+)[:}]/g;

/** Makes `read_ok`, `ReadOk` and `READ_OK` equal. */
export function normalizeType(name: string): string {
  return name.replace(/[-_]/g, "").toLowerCase();
}

/**
 * Returns the normalized names and strings used to build the call's arguments. Most are not message types.
 *
 * @param offset - any offset within the call
 */
export function listPassedTypes(file: readonly TokenTree[], offset: number): ReadonlySet<string> {
  const slice: Slice = { variables: new Set(), types: new Set() };
  let isPartOfCall = true;
  for (const statement of listStatementsUpTo(file, offset).toReversed()) {
    if (isPartOfCall) addExpression(statement, slice);
    else addDefinition(statement, slice);
    isPartOfCall &&= onlyEndsLine(statement);
  }
  return slice.types;
}

/**
 * Returns the statement at `offset`, preceded by the earlier statements of its function. Includes only
 * statements that must have run.
 */
function listStatementsUpTo(file: readonly TokenTree[], offset: number): Statement[] {
  const isAtOffset = ({ start, end }: TokenTree): boolean => start <= offset && offset < end;
  let earlier: Statement[] = [];
  let current: Statement = [];
  let trees = file;
  let isBlock = true;
  for (;;) {
    const tree = trees.find(isAtOffset);
    if (tree === undefined) return [];
    if (isBlock) {
      const hasArms = trees.some((each) => isOneOf(each, "=>"));
      const statements = splitStatements(trees, hasArms);
      const index = statements.findIndex((statement) => statement.includes(tree));
      if (!hasArms) earlier.push(...statements.slice(0, index));
      current = statements[index] ?? [];
      if (current.some((each) => isOneOf(each, "fn"))) earlier = [];
    }
    if (tree.kind !== "group") return [...earlier, current];
    trees = tree.trees;
    isBlock = tree.text === "{";
  }
}

/**
 * Splits a block into statements. In a `match` or `select!`, each arm becomes two statements: its pattern and
 * its body.
 */
function splitStatements(trees: readonly TokenTree[], hasArms: boolean): Statement[] {
  const statements: TokenTree[][] = [[]];
  for (const [index, tree] of trees.entries()) {
    statements.at(-1)?.push(tree);
    const isSeparator = hasArms ? isOneOf(tree, ",", "=>") : isOneOf(tree, ";");
    if (isSeparator || (isOneOf(tree, "{") && beginsStatement(trees[index + 1]))) statements.push([]);
  }
  return statements;
}

/**
 * Whether the token after a block starts a new statement. Statements that end with a block need no semicolon.
 */
function beginsStatement(tree: TokenTree | undefined): boolean {
  return tree?.kind === "name" ? !isOneOf(tree, "else", "as", "in") : isOneOf(tree, "*", "#", "(", "{");
}

/**
 * Whether a statement only writes a newline or flushes. Stdout is buffered, so the output of
 * `to_writer(&mut out, &reply)` is not written until such a statement runs.
 */
function onlyEndsLine(statement: Statement): boolean {
  return statement.some((tree, index) => {
    if (tree.kind !== "group" || tree.text !== "(") return false;
    const strings = tree.trees.filter(({ kind }) => kind === "string");
    if (isOneOf(statement[index - 2], "println", "writeln")) return strings.length === 0;
    return isOneOf(statement[index - 1], "flush") || (tree.trees.length === 1 && strings[0]?.text === "\\n");
  });
}

/**
 * Adds a definition such as `let x = …` or `x.field = …` to the slice. Ignores method calls, because
 * `node.send(Gossip)` does not define `node`.
 */
function addDefinition(statement: Statement, slice: Slice): void {
  const equals = statement.findIndex((tree) => isOneOf(tree, "="));
  if (equals < 0) return;
  const isLet = isOneOf(statement[0], "let");
  const targets = isLet ? listNames(statement.slice(1, equals)) : listNames(statement).slice(0, 1);
  const wanted = targets.filter((name) => slice.variables.has(name));
  if (wanted.length === 0) return;
  if (isLet) for (const name of wanted) slice.variables.delete(name);
  addExpression(statement.slice(equals + 1), slice);
}

function listNames(trees: readonly TokenTree[]): string[] {
  return trees.flatMap((tree) => {
    if (tree.kind === "group") return listNames(tree.trees);
    return tree.kind === "name" && !isOneOf(tree, "mut") ? [tree.text] : [];
  });
}

function addExpression(trees: readonly TokenTree[], slice: Slice): void {
  let isInPattern = false;
  let isConditional = false;
  for (const [index, tree] of trees.entries()) {
    isInPattern = isOneOf(tree, "let") || (isInPattern && !isOneOf(tree, "="));
    isConditional = isOneOf(tree, ...CONTROL_WORDS) || (isConditional && !isOneOf(tree, ";"));
    if (isInPattern || (isConditional && isOneOf(tree, "{"))) continue;
    if (tree.kind === "group") addExpression(tree.trees, slice);
    else if (tree.kind === "string") addString(tree.text, slice);
    else if (tree.kind === "name") addName(tree.text, trees[index - 1], trees[index + 1], slice);
  }
}

function addString(text: string, { types, variables }: Slice): void {
  types.add(normalizeType(text));
  for (const [, type = ""] of text.matchAll(TYPE_IN_JSON)) types.add(normalizeType(type));
  for (const [, variable = ""] of text.matchAll(VARIABLE_IN_FORMAT)) variables.add(variable);
}

/**
 * Adds a name as a type or variable. Skips methods (`tx.send(..)`, `lock.read()`) and traits
 * (`Write::flush(..)`).
 */
function addName(
  name: string,
  before: TokenTree | undefined,
  after: TokenTree | undefined,
  slice: Slice,
): void {
  if (name === "self" || isOneOf(before, ".") || isOneOf(after, "::", ":", "!")) return;
  if (isOneOf(before, "::") || /^\p{Lu}/u.test(name)) slice.types.add(normalizeType(name));
  else slice.variables.add(name);
}
