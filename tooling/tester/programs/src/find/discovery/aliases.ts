/** Lets the search for programs follow the `paths` and `baseUrl` of a `tsconfig.json`. */
import { dirname, join, relative } from "node:path";
import { listAliases, type TsconfigCache } from "@gossip-glomers/javascript/compile/tsconfig";
import type { SourceText } from "./code-traits.ts";
import { JAVASCRIPT } from "./script-launch.ts";

const BARE_SPECIFIER = /(?<=\b(?:from|import|require)[\s(]{0,2}["'])[^"'\n./][^"'\n]*(?=["'])/g;

/** Rewrites each alias for one of these scripts as a relative path. */
export function expandAliases(scripts: readonly SourceText[], root: string): readonly SourceText[] {
  const cache: TsconfigCache = new Map();
  const stems = new Set(scripts.map(({ path }) => join(root, path).replace(JAVASCRIPT, "")));
  const isScript = (path: string): boolean =>
    stems.has(path.replace(JAVASCRIPT, "")) || stems.has(join(path, "index"));
  return scripts.map((script) => {
    if (!JAVASCRIPT.test(script.path)) return script;
    const file = join(root, script.path);
    const text = script.text.replace(BARE_SPECIFIER, (specifier) => {
      const alias = listAliases(file, specifier, file, cache).find(({ path }) => isScript(path));
      return alias === undefined ? specifier : `./${relative(dirname(file), alias.path)}`;
    });
    return { ...script, text };
  });
}
