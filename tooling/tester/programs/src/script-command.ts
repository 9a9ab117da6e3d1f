/**
 * Recognizes a command line that only starts a script or a Java program. All the command lines that we generate
 * have this form. Such a program can start in any folder, unlike a build tool such as `cargo run`.
 */
import { basename, delimiter, resolve } from "node:path";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { isFile } from "@gossip-glomers/trace/store";

export interface ScriptCommand {
  /** The script's path as the arguments spell it. Absent for Java and for `python -m`. */
  readonly script?: string;
  /** The same arguments, with absolute paths to the code. */
  readonly absoluteArgs: readonly string[];
}

const INTERPRETER = /^(python[\d.]*|ruby|node|bun|deno)$/;

/** Returns null for any other command. */
export function parseScriptCommand({ file, args, cwd }: Executable): ScriptCommand | null {
  if (cwd === undefined) return null;
  const name = basename(file);
  const [first, second = ""] = args;
  if (name === "java" && (first === "-jar" || first === "-cp")) {
    const classPath = second.split(delimiter).map((entry) => resolve(cwd, entry));
    return { absoluteArgs: args.with(1, classPath.join(delimiter)) };
  }
  if (!INTERPRETER.test(name) && file !== process.execPath) return null;
  if (name.startsWith("python") && first === "-m") return { absoluteArgs: args };

  const index = findScriptIndex(name, args);
  const script = args[index];
  if (script === undefined || !isFile(resolve(cwd, script))) return null;
  return { script, absoluteArgs: args.with(index, resolve(cwd, script)) };
}

function findScriptIndex(interpreter: string, args: readonly string[]): number {
  const [first = "", second] = args;
  if (interpreter === "deno") return first === "run" && second === "-A" ? 2 : -1;
  const isOurLauncher = first.startsWith("/") && basename(first) === "launcher.js";
  return isOurLauncher ? args.findIndex((arg, index) => index > 0 && !arg.startsWith("--")) : 0;
}
