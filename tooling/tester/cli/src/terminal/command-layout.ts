/** Lays out the commands that a report offers, so that a terminal never breaks one within a word. */
import { escapeControls, renderCommand, wrapText } from "@gossip-glomers/report/terminal";
import type { Output } from "./context.ts";

type Width = Pick<Output, "interactive" | "columns">;

/** The width of the labels at the end of `glomers challenges`. */
const LABEL_WIDTH = 8;

/**
 * Returns the width at which commands wrap. Piped output never wraps, because scripts expect a command on one
 * line.
 */
export function getCommandColumns({ interactive, columns }: Width): number {
  return interactive ? columns : Number.POSITIVE_INFINITY;
}

/** @param text - a command, after at most a few words. For a longer introduction, use `layOutOffer`. */
export function layOutCommand(text: string, output: Width): string {
  return renderCommand("", text, getCommandColumns(output), 0);
}

/**
 * Lays out a sentence and the command that it offers. If they do not fit on one line, the command gets its
 * own line, so that only the command is wrapped with backslashes.
 */
export function layOutOffer(sentence: string, command: string, output: Width): string {
  const line = `${sentence} ${command}`;
  if (line.length <= getCommandColumns(output)) return layOutCommand(line, output);
  return [...wrapText(escapeControls(sentence), output.columns), layOutCommand(command, output)].join("\n");
}

/** Lays out a labelled command, such as `Again   glomers challenges 3c --seed 7`. */
export function labelCommand(label: string, command: string, output: Width): string {
  return renderCommand(label, command, getCommandColumns(output), LABEL_WIDTH);
}
