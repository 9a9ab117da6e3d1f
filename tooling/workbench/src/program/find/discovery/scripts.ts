/**
 * Finds the programs that need no build: scripts, modules that use our library, and executables.
 *
 * In scripting languages, a library looks like a program, so we tell them apart by the import graph. An
 * imported file is a library unless it has a main guard. A file imported only for its types is never loaded,
 * so it counts as a program if it has a top-level statement. JavaScript files with only declarations are not
 * programs.
 */
import { basename, dirname, extname, join } from "node:path";
import { initSync, parse } from "es-module-lexer";
import { hasExecuteBit, readSource, type SourceTree } from "../../files/source-tree.ts";
import { expandAliases } from "./aliases.ts";
import { type Candidate, createLaunch, joinWords, toOperand } from "./candidate.ts";
import { NO_SIGNS, readCodeSigns, type SourceText } from "./code-signs.ts";
import { hasStatement, importsOnlyTypes, onlyDeclares } from "./declarations.ts";
import { INTERPRETERS, JAVASCRIPT, planScriptLaunch, SERVER_EXPORT } from "./script-launch.ts";
import { identifyTemplate } from "./template.ts";

/** The usual compiler output folders, in case `.gitignore` does not list them. */
const COMPILED_JAVASCRIPT = /(^|\/)(dist|build|out)\/.*\.[cm]?js$/;

/** Tests, declarations and the configuration of tools. */
const AUXILIARY_FILE = /^test[_.-]|[_.-](test|spec|config|d)\.\w+$|^(conftest|setup)\.py$/;

/**
 * Matches test code that resembles a node: workloads and simulations that import `glomers`, and shell scripts
 * with `--bin`.
 */
const TESTS_A_NODE = /(glomers|workbench)\/(workload|simulate)["']|^#!.*sh\b[\s\S]*\s--bin\b/;

const MAIN_GUARD =
  /__name__\s*==\s*["']__main__|__FILE__\s*==|==\s*__FILE__|require\.main\s*===?|import\.meta\.main|process\.argv\[1\]/;

const RUN_NODE_CALL = /\brunNode\(\s*server\b/;
const RUN_SERVER_CALL = /\brunServer\(\s*server\b/;
const RUN_SERVER_IMPORT = /\brunServer\b[\w\s,]*\}\s*from\s*["']@gossip-glomers\/protocol\/stdio["']/;

/**
 * A file created from a template counts as a program if it calls `serve`, even when another script imports
 * it.
 */
const TEMPLATE_START = /^(await )?(maelstrom\.)?serve\b/m;

type Imports = ReadonlyMap<SourceText, readonly SourceText[]>;

interface Import {
  readonly name: string;
  /** The import statement's source text. Set only for ES imports. */
  readonly statement?: string;
}

export function findScripts(tree: SourceTree): readonly Candidate[] {
  const scripts = listScripts(tree);
  const { imports, loads } = resolveImports(scripts);
  const libraries = new Set([...loads.values()].flat());
  const importedFiles = new Set([...imports.values()].flat());
  function isEntry(script: SourceText): boolean {
    if (SERVER_EXPORT.test(script.text)) return true;
    if (TEMPLATE_START.test(script.text) && identifyTemplate(tree.root, script.path) !== null) return true;
    // Skip a launcher that only starts a server, because testing the server directly is faster.
    const startsServer =
      passesServerToLibrary(script) && imports.get(script)?.some(({ text }) => SERVER_EXPORT.test(text));
    if (startsServer || basename(script.path) === "__init__.py") return false;
    if (libraries.has(script)) return MAIN_GUARD.test(script.text);
    if (importedFiles.has(script) && !hasStatement(script.text)) return MAIN_GUARD.test(script.text);
    return !isDeclarations(script);
  }
  function isDeclarations(script: SourceText): boolean {
    // A file with a shebang or from a template is always a program, even when half edited.
    if (!JAVASCRIPT.test(script.path) || script.text.startsWith("#!")) return false;
    const texts = listReachable(script, loads).map(({ text }) => text);
    return onlyDeclares(texts) && identifyTemplate(tree.root, script.path) === null;
  }
  return scripts.filter(isEntry).map((script) => {
    // Include type-only imports, because message types also show what a program handles.
    const imported = listReachable(script, imports).slice(1);
    return {
      ...readCodeSigns(script, imported),
      ...planScriptLaunch(tree, script, imported),
      entry: script.path,
      binaryNames: [removeExtension(basename(script.path))],
    };
  });
}

/** Returns the script, followed by everything that it imports transitively. */
function listReachable(script: SourceText, imports: Imports): readonly SourceText[] {
  // Iterating over a `Set` also visits the entries added during the loop.
  const reachable = new Set([script]);
  for (const importer of reachable) for (const target of imports.get(importer) ?? []) reachable.add(target);
  return [...reachable];
}

function passesServerToLibrary({ text }: SourceText): boolean {
  if (RUN_NODE_CALL.test(text)) return true;
  // Check the import too, because the user may have an unrelated function named `runServer`.
  return RUN_SERVER_CALL.test(text) && RUN_SERVER_IMPORT.test(text);
}

/** Lists compiled executables. We cannot tell whether they are nodes, or whether they are up to date. */
export function findExecutables(tree: SourceTree): readonly Candidate[] {
  const binaries = tree.executables.filter((path) => !readSource(tree, path).startsWith("#!"));
  return binaries.map(createExecutableCandidate);
}

export function createExecutableCandidate(path: string): Candidate {
  return {
    ...NO_SIGNS,
    entry: path,
    launch: createLaunch("bin", path.endsWith(".jar") ? joinWords(["java", "-jar", toOperand(path)]) : path),
    fallback: null,
    binaryNames: [],
  };
}

function listScripts(tree: SourceTree): readonly SourceText[] {
  const sources = new Set(tree.sources);
  const scripts: SourceText[] = [];
  for (const path of [...tree.sources, ...tree.executables]) {
    const hasTypeScriptTwin = /\.[cm]?js$/.test(path) && sources.has(path.replace(/js$/, "ts"));
    if (hasTypeScriptTwin || COMPILED_JAVASCRIPT.test(path) || AUXILIARY_FILE.test(basename(path))) continue;
    const hasInterpreter = JAVASCRIPT.test(path) || INTERPRETERS.has(extname(path));
    if (!hasInterpreter && !hasExecuteBit(join(tree.root, path))) continue;
    const text = readSource(tree, path);
    if ((hasInterpreter || text.startsWith("#!")) && !TESTS_A_NODE.test(text)) scripts.push({ path, text });
  }
  return expandAliases(scripts, tree.root);
}

/**
 * Maps each script to the scripts that it imports. `loads` is the same map without type-only imports. Looks
 * for each import in the importer's folder, then in the parent folders.
 */
function resolveImports(scripts: readonly SourceText[]): { imports: Imports; loads: Imports } {
  const toKey = (script: SourceText, name: string): string => `${detectLanguage(script)} ${name}`;
  const byName = new Map<string, SourceText>();
  for (const script of scripts.filter((candidate) => !isProgramWithTypes(candidate))) {
    const name = removeExtension(script.path);
    byName.set(toKey(script, name), script);
    if (/^(index|__init__)$/.test(basename(name))) byName.set(toKey(script, dirname(name)), script);
  }
  function lookUp(importer: SourceText, name: string): readonly SourceText[] {
    // For a script without an extension, also search `lib`. It is usually a launcher in `bin` that adds `lib`
    // to its load path.
    const loadPath = extname(importer.path) === "" ? [".", "lib"] : ["."];
    for (let folder = dirname(importer.path); ; folder = dirname(folder)) {
      const targets = loadPath.map((base) => byName.get(toKey(importer, join(folder, base, name))));
      const target = targets.find((script) => script !== undefined && script !== importer);
      if (target !== undefined) return [target];
      if (folder === ".") return [];
    }
  }
  const imports = new Map<SourceText, readonly SourceText[]>();
  const loads = new Map<SourceText, readonly SourceText[]>();
  for (const script of scripts) {
    const imported: SourceText[] = [];
    const loaded: SourceText[] = [];
    for (const { name, statement = "" } of listImports(script)) {
      const targets = lookUp(script, name);
      imported.push(...targets);
      loaded.push(...targets.filter(({ text }) => !importsOnlyTypes(statement, text)));
    }
    imports.set(script, imported);
    loads.set(script, loaded);
  }
  return { imports, loads };
}

/** Returns the language's usual extension, using the shebang if the file has none. */
function detectLanguage({ path, text }: SourceText): string {
  if (JAVASCRIPT.test(path)) return ".js";
  if (extname(path) !== "") return extname(path);
  if (/^#!.*\bruby/.test(text)) return ".rb";
  return /^#!.*\b(python|uv\b)/.test(text) ? ".py" : ".js";
}

/**
 * Whether a file makes a top-level call and exports only types. It counts as a program even if other files
 * import it, because TypeScript erases those imports.
 */
function isProgramWithTypes({ text }: SourceText): boolean {
  const exports = text.match(/^export \S+/gm) ?? [];
  const hasOnlyTypes = exports.length > 0 && exports.every((line) => /^export (type|interface)$/.test(line));
  return hasOnlyTypes && /^(await )?[\w.]+\(/m.test(text);
}

function listImports({ path, text }: SourceText): readonly Import[] {
  const language = detectLanguage({ path, text });
  if (language === ".py") return listPythonImports(text).map((name) => ({ name }));
  if (language === ".rb")
    return listMatches(text, RUBY_REQUIRE).map((name) => ({ name: removeExtension(name) }));
  const required = listMatches(text, COMMONJS_REQUIRE).map((name) => ({ name }));
  const relative = [...listEsImports(text), ...required].filter(({ name }) => name.startsWith("."));
  return relative.map((found) => ({ ...found, name: removeExtension(found.name) }));
}

const RUBY_REQUIRE = /\b(?:require|require_relative|load)[\s(]+["']([^"'\n]+)["']/g;
const COMMONJS_REQUIRE = /\brequire\(\s*["']([^"'\n]+)["']/g;

function listMatches(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, name = ""]) => name);
}

/** Returns no imports for a file with a syntax error. If the file runs, its build reports the error. */
function listEsImports(text: string): readonly Import[] {
  initSync();
  try {
    const [imports] = parse(text);
    return imports.map(({ n: name = "", ss: start, se: end }) => ({
      name,
      statement: text.slice(start, end),
    }));
  } catch {
    return [];
  }
}

/** In `from a import b`, either of `a` and `a.b` may be a file. */
function listPythonImports(text: string): readonly string[] {
  const names: string[] = [];
  for (const [, parent = "", list = ""] of text.matchAll(/^[ \t]*(?:from +([\w.]+) +)?import +(.*)/gm)) {
    const members = list.split(",").map((member) => /[\w.]+/.exec(member)?.[0] ?? "");
    names.push(parent, ...members.map((member) => `${parent}.${member}`));
  }
  return names.map((name) => name.replace(/^\.+/, "").replaceAll(".", "/")).filter((name) => name !== "");
}

function removeExtension(path: string): string {
  return path.replace(/\.([cm]?[jt]s|py|rb)$/, "");
}
