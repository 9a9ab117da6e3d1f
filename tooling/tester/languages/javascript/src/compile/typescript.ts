/**
 * Compiles a TypeScript file to JavaScript, preserving its module syntax.
 *
 * Nearly all files only need their types stripped, and use Sucrase, which starts quickly and preserves line
 * numbers. The TypeScript compiler handles decorators, namespaces, `using`, and anything Sucrase cannot
 * parse.
 */
import { type Program, parse } from "acorn";
import { simple } from "acorn-walk";
import { type Options, transform } from "sucrase";
import { type Compiled, transpile } from "./tsc.ts";
import { type CompilerSettings, findCompilerSettings } from "./tsconfig.ts";

/** Matches a constructor that declares a field, as in `constructor(private node: Node)`. */
const PARAMETER_PROPERTY = /\bconstructor\s*\([^{]*?\b(private|protected|public|readonly)\s/;

/**
 * Matches a namespace. Sucrase would silently drop the values inside, so such files need the TypeScript
 * compiler. A false positive in any of these patterns only slows compilation.
 */
const NAMESPACE = /(?<!\bdeclare\s+)\b(namespace|module)\s+[\w$.]+\s*\{/;

/** In a class with parameter properties, Sucrase would move static fields to after the static block. */
const STATIC_BLOCK = /\bstatic\s*\{/;

/** Matches a non-comment line with a decorator, `accessor` or `using`, which Sucrase does not transform. */
const NEWER_SYNTAX = /^(?![ \t]*(\/\/|\/?\*(?!.*\*\/))).*((?<!["'])@|\b(using|accessor)\s)/m;

/**
 * @param text - the source, without a shebang
 * @param entry - the program's main file
 * @param overrides - settings that take precedence over the config file
 * @throws {SyntaxError} with the line and the column in `loc`
 */
export function compileTypeScript(
  text: string,
  path: string,
  entry: string,
  overrides: Partial<CompilerSettings> = {},
): Compiled {
  // Field initializers must move into the constructor to be able to read parameter properties. Make Sucrase
  // and TypeScript both move them. Otherwise an edit that switches compilers, such as adding a namespace,
  // would change how the class behaves.
  const movesFields = PARAMETER_PROPERTY.test(text);
  const settings = { ...findCompilerSettings(path, entry), ...overrides };
  const code = removeTypes(text, settings, movesFields);
  if (code !== null) return { code };
  return transpile(text, path, movesFields ? { ...settings, useDefineForClassFields: false } : settings);
}

/** Returns null if removing types is not enough. */
function removeTypes(text: string, settings: CompilerSettings, movesFields: boolean): string | null {
  if (NAMESPACE.test(text) || (movesFields && STATIC_BLOCK.test(text))) return null;
  const options: Options = { transforms: ["typescript"], keepUnusedImports: settings.verbatimModuleSyntax };
  try {
    const { code } = transform(text, { ...options, disableESTransforms: true });
    if (NEWER_SYNTAX.test(code)) parseScript(code);
    if (movesFields) return transform(text, options).code;
    const assignsFields = /\bclass\b/.test(code) && !settings.useDefineForClassFields;
    return assignsFields ? removeBareFields(code) : code;
  } catch {
    return null;
  }
}

function parseScript(code: string): Program {
  return parse(code, { ecmaVersion: 2025, sourceType: "module", allowReturnOutsideFunction: true });
}

/**
 * Removes fields without an initializer. For targets before ES2022, such a field only declares a type. If we
 * kept it, it would overwrite the base class's value with undefined.
 */
function removeBareFields(code: string): string {
  let result = code;
  simple(parseScript(code), {
    PropertyDefinition({ key, value, start, end }) {
      if (value || key.type === "PrivateIdentifier") return;
      // Leave a semicolon, in case the previous field does not end with one.
      const blank = `;${code.slice(start + 1, end).replace(/./g, " ")}`;
      result = result.slice(0, start) + blank + result.slice(end);
    },
  });
  return result;
}
