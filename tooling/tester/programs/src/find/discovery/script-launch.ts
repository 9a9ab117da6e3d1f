/** Decides how a script starts: in virtual time, or with the interpreter that its project uses. */
import { extname, join } from "node:path";
import {
  createLaunch,
  createSourceLaunch,
  joinWords,
  type Launch,
  toOperand,
} from "@gossip-glomers/host/build/launch";
import type { SourceTree } from "@gossip-glomers/host/files/source-tree";
import { listParentFolders } from "@gossip-glomers/host/files/source-tree";
import { chooseOtherRuntime } from "@gossip-glomers/javascript/build/other-runtime";
import { COMMANDS } from "@gossip-glomers/javascript/runtimes/deno-and-bun";
import { formatPythonProcess } from "@gossip-glomers/python";
import { isPythonProgram } from "@gossip-glomers/python/build/start";
import { hasExecuteBit } from "@gossip-glomers/trace/file-system";
import type { Candidate } from "./candidate.ts";
import type { SourceText } from "./code-traits.ts";

export const JAVASCRIPT = /\.[cm]?[jt]s$/;

export const INTERPRETERS: ReadonlyMap<string, string> = new Map([
  [".py", "python3"],
  [".rb", "ruby"],
]);

export const SERVER_EXPORT = /^export (function server\b|const server\b.*(=>|Server))/m;

type Launches = Pick<Candidate, "launch" | "fallback" | "challengeLaunch">;

/** @param runtimePatterns - the results of `matchRuntimePatterns` for the script and all that it imports */
export function planScriptLaunch(
  tree: SourceTree,
  script: SourceText,
  runtimePatterns: readonly string[],
): Launches {
  if (JAVASCRIPT.test(script.path)) return planJavaScriptLaunch(tree, script, runtimePatterns);
  const { path } = script;
  if (isPythonProgram(join(tree.root, path))) {
    const launch = createLaunch("bin", formatPythonProcess(path, tree.root));
    return { launch, fallback: null, challengeLaunch: createLaunch("module", path) };
  }
  const interpreter = isExecutable(tree, script) ? undefined : INTERPRETERS.get(extname(path));
  const command = interpreter === undefined ? path : joinWords([interpreter, toOperand(path)]);
  return { launch: createLaunch("bin", command), fallback: null };
}

function planJavaScriptLaunch(
  tree: SourceTree,
  script: SourceText,
  runtimePatterns: readonly string[],
): Launches {
  const { path, text } = script;
  const inVirtualTime = createLaunch("module", path);
  if (SERVER_EXPORT.test(text)) return { launch: inVirtualTime, fallback: null };
  const runtime = chooseOtherRuntime(
    runtimePatterns,
    listParentFolders(path).map((folder) => join(tree.root, folder)),
  );
  const command = joinWords([...(runtime === null ? ["node"] : COMMANDS[runtime.name]), toOperand(path)]);
  let asProcess: Launch = createLaunch("bin", command);
  if (isExecutable(tree, script)) asProcess = createLaunch("bin", path);
  else if (runtime !== null) asProcess = createSourceLaunch(path, command, null);
  return runtime === null
    ? { launch: inVirtualTime, fallback: asProcess }
    : { launch: asProcess, fallback: null, challengeLaunch: inVirtualTime };
}

function isExecutable({ root }: SourceTree, { path, text }: SourceText): boolean {
  return text.startsWith("#!") && hasExecuteBit(join(root, path));
}
