/**
 * Plans the folder that `glomers new` creates. Most of it is copied from `templates/`: the node for the workload,
 * a small Maelstrom library with its guide, and a first test. The README's commands, an empty node and the
 * comment on the services are generated.
 */
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import { shellQuote } from "@gossip-glomers/engine";
import {
  getTemplate,
  type Language,
  LIBRARY_PACKAGES,
  type TemplateName,
} from "@gossip-glomers/programs/templates";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { buildSweepCommand, SWEEP_OFFER } from "../terminal/sweep-offer.ts";
import { renderEmptyNode } from "./empty-node.ts";
import { exercises } from "./exercises.ts";
import { buildMaelstromCommand, LIBRARY_BUILD_OUTPUT, NPM_BUILD_COMMAND } from "./maelstrom-commands.ts";
import { renderServiceComment, SERVICE_OF_WORKLOAD } from "./service-comment.ts";

/** The libraries go in both folders, as if `npm install` had copied them from `vendor` to `node_modules`. */
const PACKAGE_FOLDERS = ["vendor", "node_modules/@gossip-glomers"];

/** The path of a file in `templates/`, or generated text. */
export type FilePart = { readonly template: string } | { readonly text: string };

/**
 * The plan for a new project. Its commands run in the current working directory, and build the node first if
 * necessary.
 */
export interface Project {
  /** Maps each path in the new folder to the parts of that file, which are joined with empty lines. */
  readonly files: ReadonlyMap<string, readonly FilePart[]>;
  /** Maps a path in the new folder to the `templates/` folder to copy there. */
  readonly folders: ReadonlyMap<string, string>;
  readonly testCommand: string;
  /** Runs the node's first challenge, in the new folder. Null if no challenge uses the workload. */
  readonly challengeCommand: string | null;
  /** The same test in virtual time. Null if the language cannot run there. */
  readonly virtualTestCommand: string | null;
  /** Searches for races and deadlocks. Null unless the language is Go or Rust. */
  readonly sweepCommand: string | null;
}

/**
 * @param folder - the new folder, as the user typed it
 * @param cliNames - the commands that start `glomers` in the working directory, and in the new folder
 * @param isEmpty - whether to leave the handlers for the user to write
 */
export function planProject(
  name: TemplateName,
  workload: WorkloadName,
  folder: string,
  cliNames: { readonly here: string; readonly inFolder: string },
  isEmpty = false,
): Project {
  const language = getTemplate(name);
  const cliName = cliNames.here;
  const { buildCommand } = language;
  const folderWithSlash = folder.replace(/\/*$/, "/");
  const buildPrefix =
    buildCommand === null ? "" : `(cd ${shellQuote(folderWithSlash)} && ${buildCommand}) && `;
  const subjectOptions = `-w ${workload} --bin ${shellQuote(folderWithSlash + language.program)}`;
  const testCommand = `${buildPrefix}${cliName} test ${subjectOptions} ${exercises[workload].options}`;
  const virtualTestCommand =
    language.module === null
      ? null
      : `${cliName} test -w ${workload} --module ${shellQuote(folderWithSlash + language.module)} ${exercises[workload].options}`;
  const isSingleNode = exercises[workload].options.includes("--node-count 1 ");
  const sweepCommand =
    name === "go" || name === "rust"
      ? buildSweepCommand(workload, isSingleNode, { file: folderWithSlash, args: [] }, cliName)
      : null;
  const part = PARTS.find((part) => getOfficialOptions(part).workload === workload);
  const challengeCommand = part === undefined ? null : `${cliNames.inFolder} challenges ${part.id} --watch`;

  const files = new Map<string, readonly FilePart[]>();
  const nodeName = workload === "g-counter" || workload === "pn-counter" ? "counter" : workload;
  const solvedNode = { template: `${name}/${language.templatePath(nodeName)}` };
  const nodeParts: FilePart[] = [isEmpty ? { text: renderEmptyNode(name, workload) } : solvedNode];
  const service = SERVICE_OF_WORKLOAD[workload];
  if (service !== undefined) nodeParts.push({ text: renderServiceComment(service, language.commentMarker) });
  files.set(language.source, nodeParts);
  // If the user writes the handlers, include the unit test only for Go. The Go test accepts any correct node.
  // Other languages' tests expect the template's exact ids and offsets.
  const hasUnitTest = language.unitTestCommand !== null && (!isEmpty || name === "go");
  for (const file of language.supportFiles) {
    if (!hasUnitTest && file.includes("test")) continue;
    // npm does not publish files named .gitignore or .npmrc, so their templates have no leading dot.
    files.set(file, [{ template: `${name}/${file.replace(/^\./, "")}` }]);
  }
  if (hasUnitTest) files.set("conversation.json", [{ template: `conversations/${workload}.json` }]);
  const commands = { testCommand, challengeCommand, virtualTestCommand, sweepCommand };
  const readme = renderReadme(language, workload, commands, { isEmpty, hasUnitTest });
  const maelstromSection = name === "library" ? [{ text: renderMaelstromSection(workload) }] : [];
  files.set("README.md", [{ text: readme }, ...maelstromSection, { template: `${name}/guide.md` }]);
  const folders = new Map<string, string>();
  for (const parent of name === "library" ? PACKAGE_FOLDERS : []) {
    folders.set(parent, "library/vendor");
    for (const library of LIBRARY_PACKAGES) {
      files.set(`${parent}/${library}/package.json`, [{ template: `library/${library}.json` }]);
    }
  }
  // The lockfile starts empty. Without one, npm would derive it from the copies in `node_modules`, and not
  // record that they come from `vendor`. In a clone, npm would then look for them in the registry.
  if (name === "library") files.set("package-lock.json", [{ template: "library/package-lock.json" }]);
  return { files, folders, ...commands };
}

const OPTION_MEANINGS: Readonly<Record<string, string>> = {
  "--rate": "is the number of requests per second",
  "--time-limit": "is how many seconds the clients send requests",
  "--recovery": "is the pause before the final reads, in seconds",
  "--availability total": "requires that every request succeeds",
  "--nemesis partition": "partitions the network from time to time",
};

function explainOptions(options: string): string {
  const sentences = [
    "`-w` names the workload, and `--bin` runs the node as ordinary processes, in real time.",
  ];
  for (const [option, meaning] of Object.entries(OPTION_MEANINGS)) {
    if (options.includes(option)) sentences.push(`\`${option}\` ${meaning}.`);
  }
  return sentences.join(" ");
}

function renderReadme(
  language: Language,
  workload: WorkloadName,
  { testCommand, challengeCommand, virtualTestCommand, sweepCommand }: Omit<Project, "files" | "folders">,
  { isEmpty, hasUnitTest }: { readonly isEmpty: boolean; readonly hasUnitTest: boolean },
): string {
  const unitTest = hasUnitTest
    ? ` In this folder, \`${language.unitTestCommand}\` runs the node's first test.`
    : "";
  const next = isEmpty
    ? "The tests fail until you have written the handlers marked TODO."
    : exercises[workload].next;
  const { shortcoming } = exercises[workload];
  const caveat = isEmpty || shortcoming === undefined ? "" : ` ${shortcoming}`;
  const trigger = language.buildCommand === null ? "change" : "build";
  const virtualTime =
    virtualTestCommand === null
      ? ""
      : `With \`--module\` in place of \`--bin\`, the test uses virtual time, a simulated clock that never waits. Such a run can be repeated exactly:\n\n    ${virtualTestCommand}\n\n`;
  const sweep = sweepCommand === null ? "" : `${SWEEP_OFFER}:\n\n    ${sweepCommand}\n\n`;
  const challenge =
    challengeCommand === null
      ? ""
      : `Run the command below in this folder. It tests the node on the first part of its challenge, and again after each change. Once the node passes, the output names the next part:\n\n    ${challengeCommand}\n\n`;
  return `# A node for Maelstrom's workload \`${workload}\`, in ${language.title}

\`${language.source}\` is the node.${caveat} Maelstrom is the challenges' official tester. A *workload* is a problem that nodes must solve: the requests that clients send, and the rules for the replies. ${challenge}To test the node with custom options, run this command in the folder in which you ran \`glomers new\`:

    ${testCommand}

${explainOptions(exercises[workload].options)} Add \`--watch\` to test again after each ${trigger}.${unitTest}

${virtualTime}${sweep}${next}

\`glomers workloads ${workload}\` prints the JSON of this workload's messages. \`glomers workloads seq-kv\` and \`glomers workloads lin-kv\` print the messages of the key-value stores that a node may use.
`;
}

/** On Maelstrom, `lin-kv` needs two clients for each node, and enough requests for some `cas` to succeed. */
const OPTIONS_WITHOUT_CHALLENGE = "--node-count 1 --concurrency 2n --rate 100 --time-limit 10";

function renderMaelstromSection(workload: WorkloadName): string {
  const parts = PARTS.filter((part) => part.limit !== null && getOfficialOptions(part).workload === workload);
  const lines = parts.flatMap(({ id, args }) => [`# Challenge ${id}`, buildMaelstromCommand(args)]);
  if (parts.length === 0) lines.push(buildMaelstromCommand(`-w ${workload} ${OPTIONS_WITHOUT_CHALLENGE}`));
  return `## On Maelstrom

[Maelstrom](https://fly.io/dist-sys/1/), the challenges' official tester, starts each node from an executable file. Run this command in this folder, and again after each change. It writes \`${LIBRARY_BUILD_OUTPUT}\`, which runs on Node 26.13 or newer:

    ${NPM_BUILD_COMMAND}

Then test that file, with Maelstrom's folder in place of MAELSTROM:

${lines.map((line) => `    ${line}`).join("\n")}
`;
}
