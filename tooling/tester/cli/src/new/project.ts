/**
 * Plans the folder that `glomers new` creates. Most of it is copied from `templates/`: the node for the workload,
 * a small Maelstrom library with its guide, and a first test. The README's commands, an empty node and the
 * comment on the services are generated.
 */
import { getOfficialOptions, PARTS, type Part } from "@gossip-glomers/challenges";
import { parseTestArguments, shellQuote, type TestOptions } from "@gossip-glomers/engine";
import {
  getTemplate,
  type Language,
  LIBRARY_PACKAGES,
  type TemplateName,
} from "@gossip-glomers/programs/templates";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { renderUnitTest } from "@gossip-glomers/templates/unit-test";
import { getRequiredOptions, listSweepOffers, type SweepOffer } from "../terminal/sweep-offer.ts";
import { renderEmptyNode } from "./empty-node.ts";
import { exercises, getTestOptions } from "./exercises.ts";
import { renderProcessSection, renderTestSection } from "./library-readme.ts";
import { LIBRARY_BUILD_OUTPUT } from "./maelstrom-commands.ts";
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
  /** The same test in virtual time. Null if the language cannot run there, or `testCommand` does. */
  readonly virtualTestCommand: string | null;
  /** Empty unless the language is Go or Rust. */
  readonly sweepOffers: readonly SweepOffer[];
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
  cliNames: CliNames,
  isEmpty = false,
): Project {
  const language = getTemplate(name);
  // If the user writes the handlers, include the unit test only for Go. The Go test accepts any correct node.
  // Other languages' tests expect the template's exact ids and offsets.
  const hasUnitTest = language.unitTestCommand !== null && (!isEmpty || name === "go");
  const request = { name, language, workload, cliNames, isEmpty, hasUnitTest };
  const commands = planCommands(request, folder);

  const files = planSourceFiles(request);
  files.set("README.md", planReadme(request, commands));
  const folders = new Map<string, string>();
  if (name === "library") {
    for (const parent of PACKAGE_FOLDERS) {
      folders.set(parent, "library/vendor");
      for (const library of LIBRARY_PACKAGES)
        files.set(`${parent}/${library}/package.json`, [{ template: `library/${library}.json` }]);
    }
    // The lockfile starts empty. Without one, npm would derive it from the copies in `node_modules`, and not
    // record that they come from `vendor`. In a clone, npm would then look for them in the registry.
    files.set("package-lock.json", [{ template: "library/package-lock.json" }]);
  }
  return { files, folders, ...commands };
}

interface CliNames {
  readonly here: string;
  readonly inFolder: string;
}

interface ProjectRequest {
  readonly name: TemplateName;
  readonly language: Language;
  readonly workload: WorkloadName;
  readonly cliNames: CliNames;
  readonly isEmpty: boolean;
  readonly hasUnitTest: boolean;
}

type Commands = Omit<Project, "files" | "folders">;

/** The library's first command uses `--module`, which needs no installation and accepts all of TypeScript. */
function startsInVirtualTime({ name, language }: ProjectRequest): boolean {
  return name === "library" && language.module !== null;
}

function planCommands(request: ProjectRequest, folder: string): Commands {
  const { name, language, workload, cliNames, isEmpty } = request;
  const part = PARTS.find((part) => getOfficialOptions(part).workload === workload);
  const options = getTestOptions(workload, isEmpty);
  const folderWithSlash = folder.replace(/\/*$/, "/");
  const buildTestCommand = (flag: string, file: string): string =>
    `${cliNames.here} test -w ${workload} ${flag} ${shellQuote(folderWithSlash + file)} ${options}`;

  const challengeCommand = part === undefined ? null : `${cliNames.inFolder} challenges ${part.id} --watch`;
  const program = { file: folderWithSlash, args: [] };
  const sweepOffers =
    name === "go" || name === "rust"
      ? listSweepOffers(chooseSweptTest(workload, options, part), program, cliNames.here)
      : [];
  const moduleCommand = language.module === null ? null : buildTestCommand("--module", language.module);
  if (moduleCommand !== null && startsInVirtualTime(request))
    return { testCommand: moduleCommand, challengeCommand, virtualTestCommand: null, sweepOffers };

  const { buildCommand } = language;
  const buildPrefix =
    buildCommand === null ? "" : `(cd ${shellQuote(folderWithSlash)} && ${buildCommand}) && `;
  const testCommand = buildPrefix + buildTestCommand("--bin", language.program);
  return { testCommand, challengeCommand, virtualTestCommand: moduleCommand, sweepOffers };
}

/** Plans the node, its library and its unit test. */
function planSourceFiles(request: ProjectRequest): Map<string, readonly FilePart[]> {
  const { name, language, workload, isEmpty, hasUnitTest } = request;
  const nodeName = workload === "g-counter" || workload === "pn-counter" ? "counter" : workload;
  const solvedNode = { template: `${name}/${language.templatePath(nodeName)}` };
  const nodeParts: FilePart[] = [isEmpty ? { text: renderEmptyNode(name, workload) } : solvedNode];
  const service = SERVICE_OF_WORKLOAD[workload];
  if (service !== undefined) nodeParts.push({ text: renderServiceComment(service, language.commentMarker) });

  const files = new Map<string, readonly FilePart[]>([[language.source, nodeParts]]);
  for (const file of language.supportFiles) {
    if (!hasUnitTest && file.includes("test")) continue;
    // npm does not publish files named .gitignore or .npmrc, so their templates have no leading dot.
    files.set(file, [{ template: `${name}/${file.replace(/^\./, "")}` }]);
  }
  if (hasUnitTest) files.set("conversation.json", [{ template: `conversations/${workload}.json` }]);
  if (name === "library") files.set("server.test.ts", [{ text: renderUnitTest(workload, isEmpty) }]);
  return files;
}

function planReadme(request: ProjectRequest, commands: Commands): readonly FilePart[] {
  const { name, workload, cliNames, isEmpty } = request;
  const opening = { text: renderReadme(request, commands) };
  const guide = { template: `${name}/guide.md` };
  if (name !== "library") return [opening, guide];
  const options = getTestOptions(workload, isEmpty);
  const realTimeCommand = `${cliNames.inFolder} test -w ${workload} --bin ${LIBRARY_BUILD_OUTPUT} ${options}`;
  const processSection = { text: renderProcessSection(workload, realTimeCommand) };
  return [opening, processSection, guide, { text: renderTestSection(workload, options) }];
}

/** Returns the challenge's first part, or the README's test if no challenge uses the workload. */
function chooseSweptTest(workload: WorkloadName, options: string, part: Part | undefined): TestOptions {
  if (part !== undefined) return getRequiredOptions(part);
  return parseTestArguments(["-w", workload, ...options.split(" "), "--module", "."]);
}

const OPTION_MEANINGS: Readonly<Record<string, string>> = {
  "--rate": "is the number of requests per second",
  "--time-limit": "is how many seconds the clients send requests",
  "--recovery": "is the pause before the final reads, in seconds",
  "--consistency-models": "names the guarantee that the transactions must give",
  "--availability total": "requires that every request succeeds",
  "--nemesis partition": "partitions the network from time to time",
};

function explainOptions(options: string, isVirtualTime: boolean): string {
  const clock = isVirtualTime
    ? "`--module` runs the node in virtual time, a simulated clock that never waits"
    : "`--bin` runs the node as ordinary processes, in real time";
  const sentences = [`\`-w\` names the workload, and ${clock}.`];
  for (const [option, meaning] of Object.entries(OPTION_MEANINGS)) {
    if (options.includes(option)) sentences.push(`\`${option}\` ${meaning}.`);
  }
  return sentences.join(" ");
}

function renderReadme(
  request: ProjectRequest,
  { testCommand, challengeCommand, virtualTestCommand, sweepOffers }: Commands,
): string {
  const { language, workload, isEmpty, hasUnitTest } = request;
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
  const sweep = sweepOffers.map(({ purpose, command }) => `${purpose}:\n\n    ${command}\n\n`).join("");
  const challenge =
    challengeCommand === null
      ? ""
      : `Run the command below in this folder. It tests the node on the first part of its challenge, and again after each change. Once the node passes, the output names the next part:\n\n    ${challengeCommand}\n\n`;
  return `# A node for Maelstrom's workload \`${workload}\`, in ${language.title}

\`${language.source}\` is the node.${caveat} Maelstrom is the challenges' official tester. A *workload* is a problem that nodes must solve: the requests that clients send, and the rules for the replies. ${challenge}To test the node with custom options, run this command in the folder in which you ran \`glomers new\`:

    ${testCommand}

${explainOptions(getTestOptions(workload, isEmpty), startsInVirtualTime(request))} Add \`--watch\` to test again after each ${trigger}.${unitTest}

${virtualTime}${sweep}${next}

\`glomers workloads ${workload}\` prints the JSON of this workload's messages. \`glomers workloads seq-kv\` and \`glomers workloads lin-kv\` print the messages of the key-value stores that a node may use.
`;
}
