/** Edits that leave a node's logic alone. Each one changes the files of a project in place. */
import { execFileSync } from "node:child_process";
import { readFileSync, truncateSync } from "node:fs";
import { extname, join } from "node:path";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";

/** A `library` node exports `server`, and a `javascript` node imports `wire.mjs`. */
export type Style = "library" | "javascript" | "python";

interface Project {
  readonly folder: string;
  readonly entry: string;
  readonly style: Style;
}

interface Edit {
  readonly name: string;
  readonly onlyFor?: Style;
  /**
   * Set if the edit adds messages. They change the schedule, so the report may describe a different
   * execution.
   */
  readonly sendsMessages?: true;
  apply(project: Project): void;
}

export const EDITS: readonly Edit[] = [
  { name: "logging", apply: logMessages },
  { name: "a heartbeat", onlyFor: "library", sendsMessages: true, apply: addHeartbeat },
  { name: "40 columns", apply: reformat },
  { name: "a second file", apply: moveHandlers },
  { name: "sys.path", onlyFor: "python", apply: moveToSysPath },
  { name: "a huge file", apply: addHugeFile },
  { name: "many files", apply: addManyFiles },
];

const SERVER_START = /^export function server\(.*\{$/m;

const LOGGING_HANDLERS = `
  const register = node.on.bind(node);
  node.on = (definition, handler) =>
    register(definition, (body, context) => {
      console.log(JSON.stringify(context.message));
      return handler(body, context);
    });
  node.serve = (contract, handlers) => {
    for (const type in contract) node.on(contract[type], handlers[type]);
  };`;

const HEARTBEAT = `
  const heartbeat = defineHeartbeat("heartbeat");
  const alive = new Set();
  node.on(heartbeat, () => {});
  node.onInit(() => {
    node.every(500, () => {
      for (const peer of node.peers) node.rpc(peer, heartbeat, {}).then(() => alive.add(peer));
    });
  });`;

function logMessages({ folder, entry, style }: Project): void {
  switch (style) {
    case "library":
      replace(folder, entry, SERVER_START, `$&${LOGGING_HANDLERS}`);
      break;
    case "javascript":
      replace(folder, "wire.mjs", /JSON\.parse\(line\);/, "$&\n  console.error(line);");
      break;
    case "python":
      replace(folder, entry, /in sys\.stdin:/, "$&\n    sys.stderr.write(line)");
      break;
  }
}

function addHeartbeat({ folder, entry }: Project): void {
  replace(folder, entry, /^/, 'import { message as defineHeartbeat } from "@gossip-glomers/protocol";\n');
  replace(folder, entry, SERVER_START, `$&${HEARTBEAT}`);
}

function reformat({ folder, entry, style }: Project): void {
  if (style === "python") {
    // No formatter comes with Python, but it allows a line break after any opening bracket.
    replace(folder, entry, /[({](?!\))|,(?= ")/g, "$&\n            ");
    return;
  }
  execFileSync("biome", ["format", "--write", "--line-width=40", entry], { cwd: folder, stdio: "pipe" });
}

function moveHandlers({ folder, entry, style }: Project): void {
  const file = `handlers${extname(entry)}`;
  const imports = {
    library: `export { server } from "./${file}";\n`,
    javascript: `import "./${file}";\n`,
    python: "import handlers\n",
  };
  writeFiles(folder, { [file]: readFileSync(join(folder, entry)), [entry]: imports[style] });
}

function moveToSysPath({ folder, entry }: Project): void {
  const main = `import os, sys
sys.path.insert(0, os.path.join(os.path.dirname(__file__), "lib"))
import handlers
`;
  writeFiles(folder, { "lib/handlers.py": readFileSync(join(folder, entry)), [entry]: main });
}

/** The file just fits into the folder's copy. With a larger one, a crash as a process would get no verdict. */
function addHugeFile({ folder }: Project): void {
  writeFiles(folder, { "recording.mp4": "" });
  truncateSync(join(folder, "recording.mp4"), 450 * 2 ** 20);
}

function addManyFiles({ folder }: Project): void {
  for (let index = 0; index < 2_000; index++) writeFiles(folder, { [`note-${index}.txt`]: "A note.\n" });
}

/** @throws {Error} if nothing matches, because the test would then compare a node with itself */
export function replace(folder: string, file: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(join(folder, file), "utf8");
  const edited = text.replace(pattern, replacement);
  if (edited === text) throw new Error(`${file} does not match ${pattern}`);
  writeFiles(folder, { [file]: edited });
}
