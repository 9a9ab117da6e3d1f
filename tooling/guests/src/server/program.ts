/** A built module that exports `server`. */
import type { SourceFile, SourceLocation } from "@gossip-glomers/history";
import type { CompiledModule } from "../javascript/run/program.ts";
import type { ModuleUses } from "./inspect-module.ts";
import type { SourceRoot } from "./sender-locator.ts";

export interface ServerProgram {
  readonly language: "server";
  /** The modules of which each node gets its own instance, the entry point first. Their paths are absolute. */
  readonly modules: readonly CompiledModule[];
  /** The imports that Node.js loads itself, once for all nodes of a thread. */
  readonly packageImports: readonly PackageImport[];
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The user's files, by absolute path. Empty if the entry point is a bundle without a source map. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  readonly root: SourceRoot;
  /** The first use of each kind in the user's modules. */
  readonly uses: { readonly [kind in keyof ModuleUses]?: PlacedUse };
}

export interface PlacedUse extends SourceLocation {
  readonly name: string;
}

export interface PackageImport {
  /** The path of the importing module. */
  readonly importer: string;
  readonly specifier: string;
  readonly url: string;
  /** The names that are imported from it. Null for a call of `import()`, which may fail. */
  readonly names: readonly string[] | null;
}

/** Uses Node.js's wording, so that `adviseOnImport` recognises it. */
export function describeMissingExport(specifier: string, name: string): string {
  return `The requested module '${specifier}' does not provide an export named '${name}'`;
}
