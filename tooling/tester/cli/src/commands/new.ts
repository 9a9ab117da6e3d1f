/** `glomers new`: creates a folder with a small node, and prints the command that tests it. */

import { flag, OptionError, oneOf, option } from "@gossip-glomers/engine";
import {
  getTemplate,
  type Language,
  type LanguageName,
  languageNames,
  type TemplateName,
} from "@gossip-glomers/programs/templates";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { findFirstPart } from "../challenges/course/course-order.ts";
import { formatPartCommand } from "../challenges/course/format-step.ts";
import { namePart, offerTask, renderGoal } from "../challenges/print/render-task.ts";
import { chooseWorkloadForFolder, parseWorkloadOrChallenge } from "../new/choose-workload.ts";
import { exercises } from "../new/exercises.ts";
import { planProject } from "../new/project.ts";
import { writeProject } from "../new/write-project.ts";
import { defineCommand } from "../terminal/command.ts";
import { getCliNameIn } from "../terminal/detect-cli-name.ts";
import { exitCode } from "../terminal/exit-code.ts";

const LIBRARY_ADVICE = `The playground and the write-ups use the glomers library, whose API differs from this template's.
To use it, pass --library instead of --lang ts. There is nothing to install.`;

export const create = defineCommand({
  description: "Creates a folder with a small node, its first test, and a README that shows how to run them.",
  operands: [["<folder>", "the folder to create"]],
  options: {
    library: flag({
      flags: "--library",
      description: "use TypeScript with the glomers library, as the playground does; nothing to install",
    }),
    language: option({
      flags: "--lang <name>",
      parse: oneOf(languageNames),
      description: `language: ${languageNames.join(", ")}; js if omitted. ts is TypeScript without the glomers library`,
    }),
    workload: option({
      flags: "-w, --workload <name>",
      parse: parseWorkloadOrChallenge,
      description:
        "the workload that the node implements; by default the one that the folder is named after, or else echo",
    }),
    empty: flag({
      flags: "--empty",
      description: "leave the handlers for you to write, as in the challenges",
    }),
  },
  help: `Examples:
  glomers new echo --library --empty                         the start of challenge 1, in TypeScript
  glomers new echo --lang go --empty                         the same in Go
  glomers new my-node                                        an echo node in JavaScript
  glomers new my-node --lang python --workload broadcast

Exit codes:
  0 the folder was created   254 bad arguments, or the folder is not empty`,
  read: ({ operands: [folder = ""], values }) => ({ folder, ...values }),
  run({ folder, language: languageName, library, workload: chosenWorkload, empty }, context) {
    const workload = chosenWorkload ?? chooseWorkloadForFolder(folder, context.directory);
    const template = chooseTemplate(languageName, library);
    const language = getTemplate(template);
    const part = findFirstPart(workload);
    const cliNames = {
      here: getCliName(),
      inFolder: getCliNameIn(folder, context),
    };
    const project = planProject(template, workload, folder, cliNames, empty);
    writeProject(project, folder, context);
    const fileNames = [...new Set([...project.files.keys()].map(abbreviatePath))].join(", ");
    const lines = [
      `The folder ${folder} contains a node for ${workload} in ${language.title}: ${fileNames}`,
      "",
    ];
    if (template === "ts") lines.push(LIBRARY_ADVICE, "");
    if (part !== undefined) {
      const { output } = context;
      lines.push(`It is for ${namePart(part)}.`, ...renderGoal(part, output), offerTask(part, output), "");
    }
    const { shortcoming } = exercises[workload];
    if (empty) lines.push(`In ${language.source}, implement the request handlers marked TODO.`);
    else if (shortcoming !== undefined) lines.push(shortcoming);
    if (part === undefined) {
      lines.push("Test it with", project.testCommand);
    } else {
      lines.push(
        offerLibraryGuide(language),
        context.output.interactive
          ? "Test the node with this command. The --watch option reruns it after each change:"
          : "Test the node with this command. Add --watch to rerun it after each change:",
        formatPartCommand(part, folder, context),
      );
    }
    context.output.print(lines.join("\n"));
    return exitCode.valid;
  },
});

/**
 * Points to the README. Also explains the name of a library called `maelstrom`, which users will see in file
 * lists and reports.
 */
function offerLibraryGuide({ supportFiles }: Language): string {
  const isNamedMaelstrom = supportFiles.some((file) => file.startsWith("maelstrom"));
  return isNamedMaelstrom
    ? "README.md explains the node's library, named after Maelstrom, the challenges' official tester."
    : "README.md explains the node's library.";
}

/** Shortens a path inside `vendor/` or `node_modules/` to just that folder. */
function abbreviatePath(path: string): string {
  return /^(vendor|node_modules)\//.exec(path)?.[0] ?? path;
}

/** @throws {OptionError} if our library is asked for in another language */
function chooseTemplate(language: LanguageName | null, usesLibrary: boolean): TemplateName {
  if (!usesLibrary) return language ?? "js";
  if (language === null || language === "ts") return "library";
  throw new OptionError(
    `--library is for TypeScript. Leave it out: the template for --lang ${language} has a library of its own`,
  );
}
