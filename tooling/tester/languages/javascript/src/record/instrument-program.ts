/** Rebuilds a program with recording hooks, from the source text that the first build read. */
import { init } from "es-module-lexer";
import { lexModuleSync } from "../build/source-file.ts";
import { toCommonJs } from "../build/to-commonjs.ts";
import { type CompiledModule, findOrigin } from "../run/program.ts";
import { markTemplateLibrary } from "../run/source-locator.ts";
import { instrumentScript } from "./instrument.ts";

export async function instrumentProgram(modules: readonly CompiledModule[]): Promise<CompiledModule[]> {
  await init;
  return markTemplateLibrary(modules).map(instrumentModule);
}

/** Call `instrumentProgram` first, which prepares the lexer. */
export function instrumentModule(module: CompiledModule): CompiledModule {
  if (module.script === undefined || module.isDependency) return module;
  const code = instrumentScript(module.script, (line) => findOrigin(module, line));
  return { ...module, code: toCommonJs(lexModuleSync(code, module.path)) };
}
