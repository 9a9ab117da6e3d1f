/** A built module that exports `server`. */

import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { SourceFile, SourceLocation } from "@gossip-glomers/trace";
import type { CompiledModule } from "../run/program.ts";
import type { ModuleUses } from "./inspect-module.ts";
import type { SourceRoot } from "./sender-locator.ts";

export interface ServerProgram extends LoadableProgram {
  readonly language: "server";
  readonly isServerModule: true;
  /**
   * Whether the server uses anything outside the allowlists of `inspect-module.ts`. In a shared realm it then gets
   * Node's real modules, which can reach files, so it runs in a copy of the user's folder.
   */
  readonly hasRealFiles: boolean;
  /**
   * Each node gets a separate instance of these modules. The entry point comes first, and all paths are
   * absolute.
   */
  readonly modules: readonly CompiledModule[];
  /** The imports that we leave to Node.js. It loads them once per thread, so the nodes share them. */
  readonly packageImports: readonly PackageImport[];
  readonly args: readonly string[];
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
  /** Whether only `import()` asks for the package. Such an import is allowed to fail. */
  readonly isDynamic: boolean;
}
