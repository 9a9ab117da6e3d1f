/**
 * Analyses what a JavaScript or TypeScript file does when it loads. The search for programs uses this to tell
 * an entry point from a library, without running either.
 */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { AnyNode, Comment, Program, parse } from "acorn";
import type { transform } from "sucrase";
import { isTypeScript } from "./file-kinds.ts";
import { runCompiler } from "./tsc.ts";

/**
 * The search for programs is synchronous, so it cannot import the parsers on demand. A static import would slow
 * down the start of every command.
 */
const PARSERS_PATH = fileURLToPath(new URL("./parsers.cjs", import.meta.url));

interface Parsers {
  readonly parse: typeof parse;
  readonly transform: typeof transform;
}

interface ParsedFile {
  readonly program: Program;
  /** Without types and comments. */
  readonly code: string;
}

export interface TopLevel {
  /** Whether the file declares a variable, function, class or type. */
  readonly hasDeclaration: boolean;
  /** Whether it runs code outside its variable declarations, or imports a module only to run it. */
  readonly runsStatement: boolean;
  /** Whether a variable's initializer runs code. */
  readonly runsInitializer: boolean;
  /** The JavaScript, without types and comments. */
  readonly code: string;
}

const TYPE_DECLARATION = /\b(type|interface)\s/;

/** Matches the head of a namespace that may contain values. */
const NAMESPACE = /(?<!\bdeclare[ \t]+)\b(export[ \t]+)?(namespace|module)[ \t]+[\w$.]+\s*\{/g;

/** Sucrase drops the contents of a namespace, so we first turn it into a block with this label. */
const NAMESPACE_LABEL = "__namespace";

/** Constructing one of these runs no code of the user's. */
const INERT_CLASSES = /^(Map|Set|WeakMap|TextDecoder|TextEncoder)$/;

/** Returns null if the file does not parse. */
export function readTopLevel(text: string, path: string): TopLevel | null {
  const parsed = parseFile(text, path);
  if (parsed === null) return null;
  const statements = parsed.program.body.flatMap(unwrapStatement);
  const isVariable = ({ type }: AnyNode): boolean => type === "VariableDeclaration";
  const hasValue = statements.some(({ type }) => /^(Variable|Function|Class)Declaration$/.test(type));
  return {
    hasDeclaration: hasValue || (isTypeScript(path) && TYPE_DECLARATION.test(text)),
    runsStatement: statements.some((node) => !isVariable(node) && !isEnum(node) && runsCode(node)),
    runsInitializer: statements.some((node) => isVariable(node) && runsCode(node)),
    code: parsed.code,
  };
}

function parseFile(text: string, path: string): ParsedFile | null {
  const parsers: Parsers = createRequire(import.meta.url)(PARSERS_PATH);
  const code = isTypeScript(path) ? removeTypes(text, parsers) : text;
  if (code === null) return null;
  // CommonJS allows what strict mode forbids, such as a variable named `package`.
  return parseAs("module", code, parsers) ?? parseAs("commonjs", code, parsers);
}

function parseAs(sourceType: "module" | "commonjs", code: string, { parse }: Parsers): ParsedFile | null {
  const comments: Comment[] = [];
  try {
    const program = parse(code, {
      ecmaVersion: "latest",
      sourceType,
      allowReturnOutsideFunction: true,
      allowImportExportEverywhere: true,
      onComment: comments,
    });
    return { program, code: removeComments(code, comments) };
  } catch {
    return null;
  }
}

function removeTypes(text: string, { transform }: Parsers): string | null {
  const withBlocks = text.replace(NAMESPACE, `${NAMESPACE_LABEL}: {`);
  try {
    return transform(withBlocks, { transforms: ["typescript"], disableESTransforms: true }).code;
  } catch {
    return removeTypesWithCompiler(withBlocks);
  }
}

/** The compiler is slow, but knows the syntax that Sucrase lacks, such as a decorator on a parameter. */
function removeTypesWithCompiler(text: string): string | null {
  try {
    return runCompiler(text, "module.ts", { target: "esnext", module: "preserve" }).code;
  } catch {
    return null;
  }
}

function removeComments(code: string, comments: readonly Comment[]): string {
  const starts = [0, ...comments.map(({ end }) => end)];
  return starts.map((start, index) => code.slice(start, comments[index]?.start)).join(" ");
}

/** Replaces an export with its declaration, and a namespace with its statements. */
function unwrapStatement(node: AnyNode): readonly AnyNode[] {
  const isNamespace = node.type === "LabeledStatement" && node.label.name === NAMESPACE_LABEL;
  if (isNamespace && node.body.type === "BlockStatement") return node.body.body.flatMap(unwrapStatement);
  return ["declaration" in node && node.declaration ? node.declaration : node];
}

/** Sucrase compiles an enum to `(function (Name) { … })(Name || (Name = {}))`. */
function isEnum(node: AnyNode): boolean {
  if (node.type !== "ExpressionStatement" || node.expression.type !== "CallExpression") return false;
  const { callee, arguments: args } = node.expression;
  return callee.type === "FunctionExpression" && args[0]?.type === "LogicalExpression";
}

/** Whether evaluating a node may call a function or run a block. Skips the bodies that run only when called. */
function runsCode(root: AnyNode): boolean {
  // Use a list instead of recursion, because generated code may nest deeply.
  const nodes = [root];
  for (const node of nodes) {
    if (isDeferred(node)) continue;
    if (isEffect(node)) return true;
    for (const child of Object.values(node).flat()) if (isNode(child)) nodes.push(child);
  }
  return false;
}

function isDeferred(node: AnyNode): boolean {
  return node.type.includes("Function") || (node.type === "PropertyDefinition" && !node.static);
}

function isEffect(node: AnyNode): boolean {
  switch (node.type) {
    case "ImportDeclaration":
      return node.specifiers.length === 0;
    case "ExportAllDeclaration":
      return !String(node.source.value).startsWith(".");
    case "NewExpression":
      return node.callee.type !== "Identifier" || !INERT_CLASSES.test(node.callee.name);
    case "AwaitExpression":
    case "CallExpression":
    case "ImportExpression":
    case "StaticBlock":
    case "TaggedTemplateExpression":
      return true;
    case "EmptyStatement":
    case "ExpressionStatement":
      return false;
    default:
      return node.type.endsWith("Statement");
  }
}

function isNode(value: unknown): value is AnyNode {
  return typeof value === "object" && value !== null && "type" in value;
}
