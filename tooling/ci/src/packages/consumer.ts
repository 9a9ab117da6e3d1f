/**
 * Builds a consumer project: a manifest that depends on our tarballs or git URL, and a program that imports
 * every entry point.
 */
import { delimiter, dirname } from "node:path";
import type { Manifest } from "@gossip-glomers/release/published";

/** A project's dependencies by name. Each is a `file:` path to a tarball, or a git URL. */
export type Sources = Readonly<Record<string, string>>;

export interface PackageManager {
  readonly name: "npm" | "pnpm";
  readonly files: (sources: Sources) => Readonly<Record<string, string>>;
  readonly install: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

// Overrides point the dependencies between our packages at the given sources.
export const NPM: PackageManager = {
  name: "npm",
  files: (sources) => ({ "package.json": manifestJson(sources, { overrides: sources }) }),
  install: ["install", "--no-audit", "--no-fund", "--loglevel=error", "--allow-git=root"],
  env: {},
};

export const PNPM: PackageManager = {
  name: "pnpm",
  files: (sources) => ({
    "package.json": manifestJson(sources, {}),
    "pnpm-workspace.yaml": JSON.stringify({
      packages: ["."],
      overrides: sources,
      // Without hoisting, a package can import only its declared dependencies.
      hoist: false,
      allowBuilds: Object.fromEntries(Object.entries(sources).map((source) => [source.join("@"), true])),
    }),
  }),
  install: ["install", "--no-frozen-lockfile"],
  // Build a git dependency with the running pnpm, whichever version its repository asks for.
  env: { PNPM_CONFIG_PM_ON_FAIL: "ignore" },
};

function manifestJson(dependencies: Sources, extraFields: Readonly<Record<string, Sources>>): string {
  const project = { name: "consumer", version: "1.0.0", private: true, type: "module" };
  return JSON.stringify({ ...project, dependencies, ...extraFields });
}

/** The npm settings that are needed to reach a registry. */
const REGISTRY_SETTINGS =
  /^npm_config_(registry|userconfig|globalconfig|cache|cafile|ca|strict_ssl|(https?_?|no_?)proxy)$/i;

/**
 * Puts the consumer's Node first on the PATH, and removes the variables of the package manager that runs this
 * check, which would redirect the consumer's installation.
 */
export function consumerEnv(env: NodeJS.ProcessEnv, node: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(env).filter(
    ([name]) =>
      REGISTRY_SETTINGS.test(name) || !/^(npm_|pnpm_|yarn_|turbo_|node_options$|init_cwd$)/i.test(name),
  );
  const PATH = [dirname(node), env.PATH ?? ""].join(delimiter);
  // Disable colours, because error messages quote the output. Also stop commands from opening a browser.
  return { ...Object.fromEntries(inherited), NO_COLOR: "1", BROWSER: "none", PATH };
}

/** Lists the import specifiers of a package with these files. A wildcard expands to each matching file. */
export function listEntryPoints(
  { name, exports = {} }: Pick<Manifest, "name" | "exports">,
  files: readonly string[],
): readonly string[] {
  return Object.entries(exports).flatMap(([subpath, target]) => {
    const path = typeof target === "string" ? target : target.default;
    const [prefix = "", suffix] = path.replace("./", "").split("*");
    if (suffix === undefined) return [`${name}${subpath.slice(1)}`];
    return files
      .filter((file) => file.startsWith(prefix) && file.slice(prefix.length + 1).endsWith(suffix))
      .map((file) => file.slice(prefix.length, file.length - suffix.length))
      .map((wildcard) => `${name}${subpath.slice(1).replace("*", wildcard)}`);
  });
}

/** This entry point is imported for its effect, and exports nothing. */
const SIDE_EFFECT_ENTRY = "@gossip-glomers/protocol/console-to-stderr";

/**
 * Returns a program that imports every entry point. The program also uses the imports, because the compiler
 * may remove unused ones.
 */
export function importAllSource(allEntries: readonly string[]): string {
  const bareImports = allEntries
    .filter((entry) => entry === SIDE_EFFECT_ENTRY)
    .map((entry) => `import "${entry}";`);
  const entries = allEntries.filter((entry) => entry !== SIDE_EFFECT_ENTRY);
  const imports = entries.map((entry, index) =>
    entry.endsWith(".json")
      ? `import entry${index} from "${entry}" with { type: "json" };`
      : `import * as entry${index} from "${entry}";`,
  );
  const names = entries.map((_, index) => `entry${index}`).join(", ");
  const use = `for (const entry of [${names}]) if (Object.keys(entry).length === 0) throw new Error("an entry exports nothing");`;
  return [...bareImports, ...imports, use, ""].join("\n");
}

/** Finds development files that should not be published. The templates of `glomers new` may contain tests. */
export function findUnwantedFiles(files: readonly string[]): readonly string[] {
  return files.filter(
    (file) =>
      /(^|\/)(__pycache__|\.(mypy|ruff)_cache)\/|\.(so|rlib)$/.test(file) ||
      (!/(^|\/)dist\/templates\//.test(file) &&
        (/\.(test|spec|bench|fixture)(\.d)?\.[cm]?[jt]sx?(\.map)?$|\.test-d\.ts$/.test(file) ||
          /^(src|test|tests|bench|scripts|coverage|store|\.turbo)\//.test(file) ||
          /^(tsconfig.*\.json|.*\.config\.[cm]?[jt]s|turbo\.json)$/.test(file))),
  );
}
