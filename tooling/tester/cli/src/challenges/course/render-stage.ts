/**
 * Renders the text that interactive watch mode adds below each round's report. A round is one rerun of the
 * tests.
 */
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

/**
 * Renders the task's goal while the part fails, and the key idea and the next part once it passes.
 *
 * @param isNewPart - whether this is the first round of the part
 */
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
  const { bold } = createStyle(shell.output.colours).palette;
  const keyLines = wrapKeys(keys, shell.output.columns).map((row) =>
    row.map(({ key, label }) => `${bold(`[${key}]`)} ${label}`).join(KEY_SEPARATOR),
  );
  return ["", describeNextAction(stage, shell), ...keyLines].join("\n");
}

/** Splits the shortcuts into rows that fit the terminal, so that no line break separates a key from its label. */
function wrapKeys(keys: readonly Key[], columns: number): readonly (readonly Key[])[] {
  const rows: Key[][] = [];
  let rowWidth = 0;
  for (const shortcut of keys) {
    const width = `[${shortcut.key}] ${shortcut.label}`.length;
    const row = rows.at(-1);
    if (row !== undefined && rowWidth + KEY_SEPARATOR.length + width <= columns) {
      row.push(shortcut);
      rowWidth += KEY_SEPARATOR.length + width;
    } else {
      rows.push([shortcut]);
      rowWidth = width;
    }
  }
  return rows;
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
