/**
 * Packs the learner's node as a project that runs with `glomers test` and on Maelstrom.
 *
 * It is the project of `glomers new --lang ts`, plus the packages that the node imports, so that nothing needs to
 * be installed. The editor's code is the module `server.ts`, unchanged. Node 20 cannot run a `.ts` file, so code
 * without types becomes `server.js`, in a project without a compiler.
 */
import { strToU8, type Zippable, zipSync } from "fflate";
import { getExampleExchanges } from "./sources.ts";
import { getOfficialOptions, type Step } from "./steps.ts";

type Language = "js" | "ts";

// A zip entry keeps its Unix mode in the upper 16 bits of its attributes.
const ZIP_OS_UNIX = 3;
const EXECUTABLE_ATTRIBUTES = 0o100755 * 0x10000;
const REGULAR_ATTRIBUTES = 0o100644 * 0x10000;

export function getProjectName(step: Step): string {
  return `glomers-${step.id}`;
}

/** @param commonFiles the files that every project has, by path. The packages are in `vendor/`. */
export function zipProject(
  code: string,
  language: Language,
  step: Step,
  commonFiles: Readonly<Record<string, string>>,
): Uint8Array<ArrayBuffer> {
  const name = getProjectName(step);
  const files = new Map(Object.entries(commonFiles));
  // These are the copies that `npm install` would make.
  for (const [path, text] of Object.entries(commonFiles)) {
    if (path.startsWith("vendor/")) files.set(path.replace("vendor", "node_modules/@gossip-glomers"), text);
  }
  const nodeFile = `node.${language}`;
  files.set(nodeFile, createProgram(name, language));
  files.set(`server.${language}`, code);

  // The template's test acts as a client, but provides no key-value service.
  const hasTest = !code.includes("@gossip-glomers/kv-client");
  if (hasTest) files.set("conversation.json", JSON.stringify(getExampleExchanges(step), null, 2));
  else files.delete("node.test.js");
  files.set("README.md", createReadme(step, language, hasTest));

  if (language === "ts") {
    // The playground checks no types, so the learner's code is unlikely to pass strict checks.
    const tsconfig = files.get("tsconfig.json") ?? "";
    files.set("tsconfig.json", tsconfig.replace('"strict": true', '"strict": false'));
    files.set(".gitignore", "/node_modules\n/node.js\n/server.js\n");
  } else {
    files.set("package.json", removeCompiler(files.get("package.json") ?? "{}"));
    files.delete("tsconfig.json");
    files.set(".gitignore", "/node_modules\n");
  }

  const entries: Zippable = {};
  for (const [path, text] of files) {
    const attrs = path === nodeFile ? EXECUTABLE_ATTRIBUTES : REGULAR_ATTRIBUTES;
    entries[`${name}/${path}`] = [strToU8(text), { os: ZIP_OS_UNIX, attrs }];
  }
  return zipSync(entries);
}

function removeCompiler(manifestJson: string): string {
  const { devDependencies: _, scripts, ...manifest } = JSON.parse(manifestJson);
  return `${JSON.stringify({ ...manifest, scripts: { test: scripts.test } }, null, 2)}\n`;
}

/** Connects the server to stdin and stdout. */
function createProgram(name: string, language: Language): string {
  return `#!/usr/bin/env node
import { runNode } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.${language}";

runNode(server, { name: "${name}", version: "1.0.0", description: "Made in the playground." });
`;
}

const PROGRAM_REQUIREMENTS: Readonly<Record<Language, string>> = {
  js: "",
  ts: ` It needs Node 22.18 or newer. With an older Node, compile it after each
change: run \`npm install && npm run build\` in this folder, and pass \`node.js\` instead of \`node.ts\`.`,
};

function createReadme(step: Step, language: Language, hasTest: boolean): string {
  const formatOptions = (flag: string, file: string): string =>
    getOfficialOptions(step).replace(/^-w \S+/, `$& ${flag} ${getProjectName(step)}/${file}.${language}`);
  const testNote = hasTest ? "In this folder, `npm test` runs the program's first test. " : "";
  return `# ${step.id} ${step.title}

\`server.${language}\` is your node. To test it, you need Node 20 or newer, and a clone of the playground's repository in
which you have run \`npx -y pnpm@12 start\`. Run this command in the parent of this folder, with the clone's path for CLONE:

    CLONE/glomers test ${formatOptions("--module", "server")}

\`node.${language}\` runs the node as a program, in real time.${PROGRAM_REQUIREMENTS[language]}

    CLONE/glomers test ${formatOptions("--bin", "node")}

Maelstrom takes the same options:

    ./maelstrom test ${formatOptions("--bin", "node")}

${testNote}The packages that the node imports are in \`vendor\`.
\`node_modules\` has a copy of them, so nothing needs to be installed.
`;
}
