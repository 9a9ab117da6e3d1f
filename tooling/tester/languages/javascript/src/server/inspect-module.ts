/**
 * Checks statically whether a server's nodes can share one realm (one set of JavaScript globals).
 *
 * Sharing is an optimization, so it must not change the code's behaviour. The code may read built-in globals,
 * and use our stateless library and the per-node globals from `node-scope.ts`. If the code uses anything
 * outside the allowlists below, we isolate the nodes. An incomplete allowlist therefore costs time, but never
 * changes a verdict.
 */
import { isBuiltin } from "node:module";
import { EXPORT_KINDS, listFunctions } from "@gossip-glomers/simulator/host";
import { type AnyNode, type Identifier, type Pattern, parse } from "acorn";
import { fullAncestor } from "acorn-walk";
import { listBoundNames } from "../build/hoist-exports.ts";
import { requireReal } from "../run/real-modules.ts";

const SHAREABLE_BUILTINS = /^(node:)?(assert|crypto|events|timers)(\/|$)/;

/** Functions that may be passed as values, as in `keys.map(Number)`. */
const CONVERTERS = ["BigInt", "Boolean", "Number", "String", "parseFloat", "parseInt", "structuredClone"];

const CONSTANTS = ["Infinity", "NaN", "undefined"];

const TIMER_GLOBALS = ["setTimeout", "setInterval", "clearTimeout", "clearInterval"];

const TIMER_MODULES = /^(node:)?timers(\/|$)/;

/** Each node gets its own copy of these globals. */
const NODE_GLOBALS = ["console", ...TIMER_GLOBALS];

const FREELY_USED: ReadonlySet<string> = new Set([...CONVERTERS, ...CONSTANTS, ...NODE_GLOBALS]);

/**
 * Shared globals that code may call, or read properties from. Any other use might modify the global for every
 * node.
 */
const READ_ONLY: ReadonlySet<string> = new Set(
  `Array Date Iterator JSON Map Math Object Promise Proxy Reflect RegExp Set Symbol WeakMap WeakSet
  AggregateError Error RangeError ReferenceError SyntaxError TypeError
  ArrayBuffer Buffer DataView TextDecoder TextEncoder
  BigInt64Array BigUint64Array Float32Array Float64Array
  Int8Array Int16Array Int32Array Uint8Array Uint16Array Uint32Array
  AbortController URL crypto decodeURIComponent encodeURIComponent isFinite isNaN queueMicrotask`.split(
    /\s+/,
  ),
);

/** Names that act as globals, but are not properties of `globalThis`. */
const COMMONJS_NAMES: ReadonlySet<string> = new Set([
  "require",
  "module",
  "exports",
  "__dirname",
  "__filename",
]);

/** Modules that are unavailable to a standalone program in virtual time. */
const MACHINE_MODULES =
  /^(node:)?(child_process|cluster|dgram|dns|http2?|https|inspector|net|sqlite|tls|vm)(\/|$)|\.node$/;

const MACHINE_MEMBERS = /^(performance\.(mark|measure)|process\.(dlopen|kill))$/;

/** A call such as `Object.prototype.hasOwnProperty.call(seen, key)` acts on its argument, and not on the prototype. */
const BORROWED_METHOD = /^\w+\.prototype\.\w+\.(apply|call)$/;

/** The methods of `console` that print to stderr. */
const STDERR_METHODS = /^(assert|error|trace|warn)$/;

export type ModuleKind = "own" | "library" | "other";

/** A reference to a global or module in the code. */
export interface Use {
  readonly name: string;
  readonly line: number;
}

/** A module's notable references, by category. Only the first in each category is kept. */
export interface ModuleUses {
  /** Code that could behave differently if nodes share their globals. */
  unshareable?: Use;
  /**
   * Code that needs real Node.js APIs, such as `net`. It works in the shared realm, but fails in a simulated
   * standalone program.
   */
  machine?: Use;
  /** A `console` call that prints to stdout by default. */
  printing?: Use;
  /** An import of a package other than our library. Such a package may print. */
  package?: Use;
  /** A use of Node's timers. Virtual time imitates them, so a real process must confirm a pass. */
  timer?: Use;
}

/**
 * @param code - JavaScript that V8 has already parsed successfully
 * @param classify - says whether a specifier refers to the user's code, our library or something else. Each
 * node evaluates the user's modules separately.
 */
export function inspectModule(code: string, classify: (specifier: string) => ModuleKind): ModuleUses {
  const program = parseModule(code);
  if (program === null) return { unshareable: { name: "syntax", line: 1 } };
  const uses: ModuleUses = {};
  /** The local names of imports that all nodes share. */
  const sharedImports = new Set<string>();

  function note(kind: keyof ModuleUses, name: string, { start }: AnyNode): void {
    uses[kind] ??= { name, line: code.slice(0, start).split("\n").length };
  }

  function inspectSpecifier(source: AnyNode): void {
    if (source.type !== "Literal" || typeof source.value !== "string") {
      note("unshareable", "a module by a computed name", source);
      return;
    }
    const specifier = source.value;
    if (MACHINE_MODULES.test(specifier)) note("machine", specifier, source);
    if (TIMER_MODULES.test(specifier)) note("timer", specifier, source);
    if (classify(specifier) !== "other") return;
    if (SHAREABLE_BUILTINS.test(specifier) && !mentionsUnsupportedExport(code, specifier)) return;
    note("unshareable", specifier, source);
    if (!isBuiltin(specifier)) note("package", specifier, source);
  }

  function inspectName(node: Identifier, ancestors: readonly AnyNode[]): void {
    const { name } = node;
    const isShared = sharedImports.has(name);
    const isGlobal = (name in globalThis || COMMONJS_NAMES.has(name)) && !isDeclared(name, ancestors);
    const { members, outer, parent } = followMembers(node, ancestors);
    const path = [name, ...members].join(".");
    const isCalled = "callee" in parent && parent.callee === outer;
    // A prototype may be changed by any function that it is passed to, such as `Object.assign`.
    const exposesPrototype = members.includes("prototype") && !(isCalled && BORROWED_METHOD.test(path));
    const mayChange = exposesPrototype || (members.length > 0 && isWritten(outer, parent));
    if ((isShared || isGlobal) && mayChange) note("unshareable", path, node);
    if (name === "require" && parent.type === "CallExpression" && isCalled && parent.arguments[0])
      inspectSpecifier(parent.arguments[0]);
    if (!isGlobal) return;
    if (name === "console" && !STDERR_METHODS.test(members[0] ?? "")) note("printing", path, node);
    if (TIMER_GLOBALS.includes(name)) note("timer", path, node);
    if (MACHINE_MEMBERS.test(path)) note("machine", path, node);
    const isRead = members.length > 0 || isCalled || isCompared(node, parent);
    const isAllowed = FREELY_USED.has(name) || (READ_ONLY.has(name) && isRead);
    if (!isAllowed || isWritten(outer, parent)) note("unshareable", path, node);
  }

  for (const statement of program.body) {
    if (!("source" in statement) || !statement.source) continue;
    inspectSpecifier(statement.source);
    if (statement.type !== "ImportDeclaration" || classify(String(statement.source.value)) === "own")
      continue;
    for (const { local } of statement.specifiers) sharedImports.add(local.name);
  }
  fullAncestor(program, (node, _state, ancestors) => {
    if (node.type === "ImportExpression") inspectSpecifier(node.source);
    if (node.type === "Identifier") inspectName(node, ancestors);
  });
  return uses;
}

/**
 * Whether the code names an unsupported function of a built-in module. Only isolated nodes can refuse the call,
 * because a shared realm has Node's real modules.
 */
function mentionsUnsupportedExport(code: string, specifier: string): boolean {
  const module = specifier.replace(/^node:/, "");
  if (!EXPORT_KINDS.has(module)) return true;
  const unsupported = listFunctions(module, requireReal(module), "unsupported");
  return unsupported.some((name) => new RegExp(`\\b${name}\\b`).test(code));
}

/** Returns null for sloppy code, and for syntax that is newer than the parser. */
function parseModule(code: string) {
  try {
    return parse(code, { ecmaVersion: "latest", sourceType: "module", allowReturnOutsideFunction: true });
  } catch {
    return null;
  }
}

/**
 * Follows a chain of property accesses. Given `a` in `f(a.b.c)`, `members` is `b` and `c`, `outer` is
 * `a.b.c`, and `parent` is the call.
 */
function followMembers(name: Identifier, ancestors: readonly AnyNode[]) {
  const members: string[] = [];
  let outer: AnyNode = name;
  for (const parent of ancestors.slice(0, -1).reverse()) {
    if (parent.type !== "MemberExpression" || parent.object !== outer) return { members, outer, parent };
    members.push(!parent.computed && "name" in parent.property ? parent.property.name : "");
    outer = parent;
  }
  return { members, outer, parent: outer };
}

function isWritten(node: AnyNode, parent: AnyNode): boolean {
  // The right side of an `AssignmentPattern` is a default value, which is only read.
  if (parent.type === "AssignmentExpression" || parent.type === "AssignmentPattern")
    return parent.left === node;
  if (parent.type === "UnaryExpression") return parent.operator === "delete";
  return parent.type === "UpdateExpression" || parent.type.endsWith("Pattern");
}

/**
 * Whether the name is only an operand or superclass, as in `instanceof Error`, `typeof Map` or
 * `extends Error`.
 */
function isCompared(node: AnyNode, parent: AnyNode): boolean {
  if ("superClass" in parent) return parent.superClass === node;
  return parent.type === "BinaryExpression" || parent.type === "UnaryExpression";
}

/**
 * Whether an enclosing scope declares the name. We ignore hoisting, so a `var` from a nested block is treated
 * as a global.
 */
function isDeclared(name: string, ancestors: readonly AnyNode[]): boolean {
  return ancestors.some((scope) => listBindings(scope).flatMap(listBoundNames).includes(name));
}

function listBindings(scope: AnyNode): readonly (Pattern | null)[] {
  switch (scope.type) {
    case "Program":
    case "BlockStatement":
      return scope.body.flatMap(listDeclared);
    case "FunctionDeclaration":
    case "FunctionExpression":
    case "ArrowFunctionExpression":
      return [scope.id ?? null, ...scope.params];
    case "ClassExpression":
      return [scope.id ?? null];
    case "CatchClause":
      return [scope.param ?? null];
    case "ForStatement":
      return scope.init ? listDeclared(scope.init) : [];
    case "ForInStatement":
    case "ForOfStatement":
      return listDeclared(scope.left);
    default:
      return [];
  }
}

function listDeclared(statement: AnyNode): readonly (Pattern | null)[] {
  switch (statement.type) {
    case "VariableDeclaration":
      return statement.declarations.map(({ id }) => id);
    case "FunctionDeclaration":
    case "ClassDeclaration":
      return [statement.id];
    case "ImportDeclaration":
      return statement.specifiers.map(({ local }) => local);
    case "ExportNamedDeclaration":
    case "ExportDefaultDeclaration":
      return statement.declaration ? listDeclared(statement.declaration) : [];
    default:
      return [];
  }
}
