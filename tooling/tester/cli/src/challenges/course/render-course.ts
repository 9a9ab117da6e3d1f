/**
 * Renders the course text that appears only in a terminal: a solved part's key idea, the progress, and the
 * ending.
 */
import { join, relative } from "node:path";
import { COURSE_ENDING, getTask, type Part } from "@gossip-glomers/challenges";
import { createStyle, wrapText } from "@gossip-glomers/report/terminal";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { isFile } from "@gossip-glomers/trace/store";
import { buildMaelstromCommand, NPM_BUILD_COMMAND } from "../../new/maelstrom-commands.ts";
import { layOutCommand } from "../../terminal/command-layout.ts";
import type { Context, Output } from "../../terminal/context.ts";
import { identifyProgram } from "../assign/folder-node.ts";
import { renderProse } from "../print/render-task.ts";
import { COURSE } from "./course-order.ts";
import { formatCd } from "./format-step.ts";

type Screen = Pick<Output, "columns" | "colours" | "interactive">;
type Installation = Pick<Context, "installDirectory"> & { readonly output: Screen };

export function renderSummary(part: Part, context: Installation): readonly string[] {
  const { bold } = createStyle(context.output.colours).palette;
  return [
    bold("Key idea"),
    ...renderProse(getTask(part.id).summary, context.output, "  "),
    `Our solution, explained: ${locatePage(`packages/${part.challenge}/README.md`, context)}`,
  ];
}

export function describeProgress(solved: readonly Part[]): string {
  return `Progress: ${solved.length} of ${COURSE.length} parts solved.`;
}

/**
 * Renders the course's closing text. It appears when a part passes and all later parts are already solved.
 */
export function renderEnding(solved: readonly Part[], context: Installation): readonly string[] {
  const { output } = context;
  const openIds = COURSE.filter((part) => !solved.includes(part)).map(({ id }) => id);
  const { bold } = createStyle(output.colours).palette;
  return [
    ...(openIds.length === 0
      ? [bold("The course is complete.")]
      : wrapText(`Earlier parts still to solve: ${openIds.join(", ")}.`, output.columns)),
    ...renderProse(COURSE_ENDING.text, output),
    `To read and test Raft: ${locatePage(COURSE_ENDING.guide, context)}`,
  ];
}

/**
 * Renders the commands for running a node on Maelstrom. Returns no lines unless the node uses our library
 * template.
 *
 * @param program - the absolute path of the node that has passed the part
 */
export function renderMaelstromSteps(
  part: Part,
  program: string,
  { directory, output }: Pick<Context, "directory"> & { readonly output: Screen },
): readonly string[] {
  const { language, folder } = identifyProgram(program);
  if (language !== "library" || folder === null) return [];
  const path = relative(directory, folder);
  const build = path === "" ? NPM_BUILD_COMMAND : `${formatCd(path)} && ${NPM_BUILD_COMMAND}`;
  const introduction =
    "To run your node on Maelstrom, the official tester (replace MAELSTROM with its folder):";
  const commands = [build, buildMaelstromCommand(part.args)];
  return [
    ...wrapText(introduction, output.columns),
    ...commands.map((command) => layOutCommand(command, output)),
  ];
}

export function renderCourseList(
  solved: readonly Part[],
  current: Part,
  { colours }: Screen,
): readonly string[] {
  const { bold, green } = createStyle(colours).palette;
  const rows = COURSE.map((part) => {
    const mark = solved.includes(part) ? green("✓") : " ";
    const name = `${part.id.padEnd(2)}  ${part.what}`;
    return part.id === current.id ? `▶ ${mark} ${bold(name)}` : `  ${mark} ${name}`;
  });
  return [describeProgress(solved), ...rows];
}

/**
 * Says where to find a manual page. In a clone, returns the local path. Otherwise points to the repository,
 * because the `glomers` package does not include the manual.
 *
 * @param page - a path in the repository
 */
function locatePage(page: string, { installDirectory }: Installation): string {
  const clone = listAncestors(installDirectory).find((folder) => isFile(join(folder, COURSE_ENDING.guide)));
  return clone === undefined ? `${page}, in the glomers repository` : join(clone, page);
}
