/** `glomers new`: creates a folder with a small node, and prints the command that tests it. */

import { flag, oneOf, option, workloadNames } from "@gossip-glomers/engine";
import { getCliName } from "../cli/cli-name.ts";
import { defineCommand } from "../cli/command.ts";
import { exitCode } from "../cli/exit-code.ts";
import { detectNodeVersion } from "../new/node-version.ts";
import { languageNames, planProject, resolveLanguage } from "../new/project.ts";
import { writeProject } from "../new/write-project.ts";
import { SWEEP_OFFER } from "../sweep/offer.ts";

export const create = defineCommand({
  description: "Creates a folder with a small node, its first test, and a README that shows how to run them.",
  operands: [["<folder>", "the folder to make"]],
  options: {
    language: option({
      flags: "--lang <name>",
      fallback: "js",
      parse: oneOf(languageNames),
      description: `language: ${languageNames.join(", ")}`,
    }),
    workload: option({
      flags: "-w, --workload <name>",
      fallback: "echo",
      parse: oneOf(workloadNames),
      description: "what the node must do",
    }),
    empty: flag({
      flags: "--empty",
      description: "leave the handlers for you to write, as in the challenges",
    }),
  },
  help: `Examples:
  glomers new echo --lang go --empty                         the start of challenge 1
  glomers new my-node                                        an echo node in JavaScript
  glomers new my-node --lang python --workload broadcast

Exit codes:
  0 the folder was created   254 bad arguments, or the folder is not empty`,
  read: ({ operands: [folder = ""], values }) => ({ folder, ...values }),
  run({ folder, language: languageName, workload, empty }, context) {
    const language = resolveLanguage(languageName, detectNodeVersion());
    const project = planProject(languageName, language, workload, folder, getCliName(), empty);
    writeProject(project, folder, context);
    const fileNames = [...project.files.keys()].join(", ");
    const paragraphs = [`${folder} contains a node for ${workload} in ${language.title}: ${fileNames}`];
    if (project.playCommand !== null)
      paragraphs.push(`Watch it in your browser with\n${project.playCommand}`);
    if (project.virtualTestCommand !== null)
      paragraphs.push(
        `Test it in virtual time, where a seed repeats the run, with\n${project.virtualTestCommand}`,
      );
    if (project.sweepCommand !== null) paragraphs.push(`${SWEEP_OFFER}:\n${project.sweepCommand}`);
    paragraphs.push(`Test it with\n${project.testCommand}`);
    context.output.print(paragraphs.join("\n\n"));
    return exitCode.valid;
  },
});
