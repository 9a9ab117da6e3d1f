/** Decides how a script starts: in virtual time, or with the interpreter that its project uses. */
import { existsSync } from "node:fs";
import { extname, join } from "node:path";
import { isPythonProgram } from "@gossip-glomers/guests/node";
import { hasExecuteBit, readSource, type SourceTree } from "../../files/source-tree.ts";
import { formatPythonProcess } from "../../runtimes/python.ts";
import {
  type Candidate,
  createLaunch,
  createSourceLaunch,
  joinWords,
  type Launch,
  listParentFolders,
  toOperand,
} from "./candidate.ts";
import type { SourceText } from "./code-signs.ts";

export const JAVASCRIPT = /\.[cm]?[jt]s$/;

export const INTERPRETERS: ReadonlyMap<string, string> = new Map([
  [".py", "python3"],
  [".rb", "ruby"],
]);

export const SERVER_EXPORT = /^export (function server\b|const server\b.*(=>|Server))/m;

/** The runtimes whose API virtual time does not simulate, and the signs that a project uses them. */
const OTHER_RUNTIMES = [
  {
    command: ["deno", "run", "-A"],
    files: ["deno.json", "deno.jsonc", "deno.lock"],
    inCode: /\bDeno\.(stdin|stdout)\b|^#!.*\bdeno\b/,
    inManifest: /"deno (run|compile) /,
  },
  {
    command: ["bun"],
    files: ["bun.lock", "bun.lockb", "bunfig.toml"],
    inCode: /\bBun\.(stdin|stdout)\b|^#!.*\bbun\b/,
    inManifest: /"bun[@ ]/,
  },
] as const;

export const OTHER_RUNTIME_FILES: readonly string[] = OTHER_RUNTIMES.flatMap(({ files }) => files);

type Launches = Pick<Candidate, "launch" | "fallback" | "challengeLaunch">;

/** @param imported - the files that the script imports, directly or not */
export function planScriptLaunch(
  tree: SourceTree,
  script: SourceText,
  imported: readonly SourceText[],
): Launches {
  if (JAVASCRIPT.test(script.path)) return planJavaScriptLaunch(tree, script, imported);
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
  imported: readonly SourceText[],
): Launches {
  const { path, text } = script;
  const inVirtualTime = createLaunch("module", path);
  if (SERVER_EXPORT.test(text)) return { launch: inVirtualTime, fallback: null };
  const runtime = OTHER_RUNTIMES.find(
    ({ files, inCode, inManifest }) =>
      [script, ...imported].some((file) => inCode.test(file.text)) ||
      listParentFolders(path).some(
        (folder) =>
          files.some((name) => existsSync(join(tree.root, folder, name))) ||
          inManifest.test(readSource(tree, join(folder, "package.json"))),
      ),
  );
  const command = joinWords([...(runtime?.command ?? ["node"]), toOperand(path)]);
  let asProcess: Launch = createLaunch("bin", command);
  if (isExecutable(tree, script)) asProcess = createLaunch("bin", path);
  else if (runtime !== undefined) asProcess = createSourceLaunch(path, command, null);
  return runtime === undefined
    ? { launch: inVirtualTime, fallback: asProcess }
    : { launch: asProcess, fallback: inVirtualTime };
}

function isExecutable({ root }: SourceTree, { path, text }: SourceText): boolean {
  return text.startsWith("#!") && hasExecuteBit(join(root, path));
}
