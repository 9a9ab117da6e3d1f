/** Rebuilds a program with recording hooks, from the source text that the first build read. */
import { lexModule } from "../build/lex-module.ts";
import { toCommonJs } from "../build/to-commonjs.ts";
import { type CompiledModule, findOrigin } from "../run/program.ts";
import { markTemplateLibrary } from "../run/source-locator.ts";
import { instrumentScript } from "./instrument.ts";

export function instrumentProgram(modules: readonly CompiledModule[]): CompiledModule[] {
  return markTemplateLibrary(modules).map(instrumentModule);
}

export function instrumentModule(module: CompiledModule): CompiledModule {
  if (module.script === undefined || module.isDependency) return module;
  const code = instrumentScript(module.script, (line) => findOrigin(module, line));
  return { ...module, code: toCommonJs(lexModule(code, module.path)) };
}
