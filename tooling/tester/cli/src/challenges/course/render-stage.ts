/** Renders the text that interactive watch mode adds below each round's report. */
import { relative } from "node:path";
import { createStyle, escapeControls } from "@gossip-glomers/report/terminal";
import type { Context } from "../../terminal/context.ts";
import { namePart, renderGoal, renderLimits } from "../print/render-task.ts";
import { describeProgress, renderEnding, renderMaelstromSteps, renderSummary } from "./render-course.ts";
import type { Stage } from "./stage.ts";

export interface Key {
  readonly key: string;
  readonly label: string;
}

type Shell = Pick<Context, "directory" | "installDirectory" | "output">;

const KEY_SEPARATOR = "   ";

/** @param isNewPart - whether this is the first round of the part */
export function renderStage(stage: Stage, isNewPart: boolean, shell: Shell): readonly string[] {
  const { part, hasPassed, solved, sourceFile, isAtEnd, nextStep } = stage;
  const { output } = shell;
  if (!hasPassed) {
    const { bold } = createStyle(output.colours).palette;
    const title = bold(`Challenge ${part.id}, ${part.what}`);
    return isNewPart ? [title, ...renderGoal(part, output), ...renderLimits(part, output)] : [];
  }
  const lines = [...renderSummary(part, shell), "", describeProgress(solved)];
  if (isAtEnd) {
    lines.push(...renderEnding(solved, shell));
    if (sourceFile !== null) lines.push(...renderMaelstromSteps(part, sourceFile, shell));
  } else if (nextStep !== null)
    lines.push(`Next is ${namePart(nextStep.part)}.`, ...renderGoal(nextStep.part, output));
  return lines;
}

/** Renders the prompt at the bottom of the screen while watch mode is idle. */
export function renderPrompt(stage: Stage, keys: readonly Key[], shell: Shell): string {
  const { columns, colours } = shell.output;
  const { bold } = createStyle(colours).palette;
  const lines = ["", describeNextAction(stage, shell)];
  let width = Number.POSITIVE_INFINITY;
  // Wrap lines between shortcuts, never between a key and its label.
  for (const { key, label } of keys) {
    const length = `[${key}] ${label}`.length;
    const fits = width + KEY_SEPARATOR.length + length <= columns;
    const start = fits ? `${lines.pop()}${KEY_SEPARATOR}` : "";
    lines.push(`${start}${bold(`[${key}]`)} ${label}`);
    width = fits ? width + KEY_SEPARATOR.length + length : length;
  }
  return lines.join("\n");
}

function describeNextAction({ hasPassed, sourceFile, nextStep }: Stage, shell: Shell): string {
  const { bold } = createStyle(shell.output.colours).palette;
  const formatPath = (path: string): string => bold(escapeControls(relative(shell.directory, path) || "."));
  const source = sourceFile === null ? "your node" : formatPath(sourceFile);
  if (!hasPassed || nextStep === null) return `Watching ${source} for changes.`;
  const invitation = `Press n to begin ${nextStep.part.id}`;
  if (!("folder" in nextStep)) return `${invitation}.`;
  return `${invitation}, in the ${nextStep.kind === "create" ? "new " : ""}folder ${formatPath(nextStep.folder)}.`;
}
