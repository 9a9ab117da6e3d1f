/** Builds a program once more for a recording, from the text that its first build has read. */
import { lexModule, toJavaScript } from "../build/source-file.ts";
import { toCommonJs } from "../build/to-commonjs.ts";
import type { CompiledModule, JavaScriptProgram } from "../run/program.ts";
import { markTemplateLibrary } from "../run/source-locator.ts";
import { instrumentScript } from "./instrument.ts";

export async function instrumentProgram({
  modules,
  sources,
}: Pick<JavaScriptProgram, "modules" | "sources">): Promise<CompiledModule[]> {
  const instrumented: CompiledModule[] = [];
  for (const module of markTemplateLibrary(modules)) {
    const source = sources.get(module.path);
    if (source === undefined || module.isDependency || module.format === "json") {
      instrumented.push(module);
      continue;
    }
    const script = await toJavaScript(source.text, module.userPath);
    const code = instrumentScript(script, { file: module.userPath, script: module.path });
    instrumented.push({ ...module, code: toCommonJs(await lexModule(code, module.path)) });
  }
  return instrumented;
}
