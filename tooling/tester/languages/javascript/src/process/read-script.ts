import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { compileTypeScript } from "../compile/typescript.ts";

/** Compiles a file. If lines have moved, appends an inline source map for stack traces. */
export function readScript(path: string, entry: string): string {
  const text = readProgramFile(path).replace(/^#!.*/, "");
  try {
    const { code, map } = compileTypeScript(text, path, entry);
    if (map === undefined) return code;
    return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString("base64")}`;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const { line, column } = Object(Reflect.get(error, "loc"));
    throw new SyntaxError(`${path}:${line}:${column}: ${error.message}`);
  }
}
