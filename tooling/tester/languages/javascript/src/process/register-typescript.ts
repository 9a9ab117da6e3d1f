/**
 * Makes Node.js load TypeScript the same way as our virtual-time loader. Node's built-in TypeScript support
 * lacks enums, decorators, `tsconfig.json` and extensionless imports.
 */
import { realpathSync } from "node:fs";
import { register } from "node:module";
import { isDeclaredEsModule } from "../build/program-folder.ts";

export interface TypeScriptProcess {
  /** The absolute path of the main file. */
  readonly path: string;
  /** A server is always loaded as an ES module. */
  readonly isServer: boolean;
  /** The bundled `import-hooks.ts`. Node loads it in another thread. */
  readonly importHooks: URL;
}

export async function registerTypeScript({ path, isServer, importHooks }: TypeScriptProcess): Promise<void> {
  const entry = realpathSync(path);
  process.setSourceMapsEnabled(true);
  if (!isServer && !isDeclaredEsModule(entry)) {
    const { hookRequireIfPossible } = await import("./require-hooks.ts");
    if (hookRequireIfPossible(entry)) return;
  }
  // `register` is deprecated, but `registerHooks` does not accept our asynchronous resolver. Suppress the
  // warning, or it would appear in every node's log.
  const { noDeprecation } = process;
  Reflect.set(process, "noDeprecation", true);
  register(importHooks, { data: entry });
  Reflect.set(process, "noDeprecation", noDeprecation);
}
