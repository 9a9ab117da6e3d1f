/** Finds the places in a node's code where a request's fields are named, from the syntax tree alone. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

/** A request type as the code names it, such as `kafka.send`. */
type RequestName = string;

const FUNCTION_NODES = ["Property", "ArrowFunction", "FunctionExpression"];

/**
 * If a request's field name belongs at `position`, returns the request type, and otherwise null. In these
 * examples, `|` marks the position:
 *
 *     node.serve(kafka, { send({ key, | }) {} })     a handler's destructured parameter
 *     node.on(kafka.send, (request) => request.|)    a member of a handler's parameter
 *     node.rpc(other, kafka.send, { | })             the content of a message
 */
export function findRequestAt(state: EditorState, position: number): RequestName | null {
  // Force a full parse, because the editor's time-sliced parser may stop early on a busy machine. We also
  // need the text after `position`: in `({ key }) =>`, only the arrow shows that the braces are a parameter.
  const tree = ensureSyntaxTree(state, state.doc.length, Number.POSITIVE_INFINITY) ?? syntaxTree(state);
  const innermost = tree.resolveInner(position, -1);
  const parent = innermost.parent;
  if (parent?.name === "MemberExpression" && innermost.name !== "VariableName") {
    return findRequestOfVariable(state, parent.firstChild);
  }
  const braces = findBracesAroundFieldName(innermost);
  if (braces === null) return null;
  return braces.name === "ObjectPattern"
    ? findRequestOfParameter(state, braces)
    : findRequestOfContent(state, braces);
}

function findBracesAroundFieldName(node: SyntaxNode): SyntaxNode | null {
  const { name, parent } = node;
  if (name === "ObjectPattern" || name === "ObjectExpression") return node;
  if (name === "{" || name === ",") return parent;
  const isField = parent?.name === "PatternProperty" || parent?.name === "Property";
  return isField && node.prevSibling === null ? parent.parent : null;
}

function findRequestOfVariable(state: EditorState, variable: SyntaxNode | null): RequestName | null {
  if (variable?.name !== "VariableName") return null;
  for (let scope = variable.parent; scope !== null; scope = scope.parent) {
    const parameter = scope.getChild("ParamList")?.getChild("VariableDefinition") ?? null;
    if (parameter !== null && readText(state, parameter) === readText(state, variable)) {
      return findRequestOfParameter(state, parameter);
    }
  }
  return null;
}

function findRequestOfParameter(state: EditorState, parameter: SyntaxNode): RequestName | null {
  const parameters = parameter.parent;
  const handler = parameters?.parent ?? null;
  if (parameters === null || handler === null || !FUNCTION_NODES.includes(handler.name)) return null;
  if (listItems(parameters)[0]?.from !== parameter.from) return null;

  const property = handler.name === "Property" ? handler : handler.parent;
  if (property?.name !== "Property") return readArgument(state, handler.parent, ["on"], 0);
  const workload = readArgument(state, property.parent?.parent ?? null, ["serve"], 0);
  const type = property.getChild("PropertyDefinition");
  return workload === null || type === null ? null : `${workload}.${readText(state, type)}`;
}

function findRequestOfContent(state: EditorState, content: SyntaxNode): RequestName | null {
  if (content.name !== "ObjectExpression" || content.parent === null) return null;
  const isThirdArgument = listItems(content.parent)[2]?.from === content.from;
  return isThirdArgument ? readArgument(state, content.parent, ["send", "rpc"], 1) : null;
}

/**
 * Returns the text of the argument at `index` in `list`. Returns null unless the called method is in
 * `methods`.
 */
function readArgument(
  state: EditorState,
  list: SyntaxNode | null,
  methods: readonly string[],
  index: number,
): string | null {
  const method = list?.prevSibling?.getChild("PropertyName") ?? null;
  if (list?.name !== "ArgList" || method === null || !methods.includes(readText(state, method))) return null;
  const argument = listItems(list)[index];
  return argument === undefined ? null : readText(state, argument);
}

/** The arguments or parameters in a list, without its punctuation. */
function listItems(list: SyntaxNode): readonly SyntaxNode[] {
  const items: SyntaxNode[] = [];
  for (let child = list.firstChild; child !== null; child = child.nextSibling) {
    if (!["(", ",", ")"].includes(child.name)) items.push(child);
  }
  return items;
}

function readText(state: EditorState, { from, to }: SyntaxNode): string {
  return state.sliceDoc(from, to);
}
