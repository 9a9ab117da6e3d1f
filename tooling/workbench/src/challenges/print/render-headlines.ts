/** Sums up the failures whose stories are not shown. */
import { createStyle, escapeControls, renderCommand, wrapText } from "@gossip-glomers/report/terminal";
import { getCommandColumns } from "../../cli/command-layout.ts";
import type { Output } from "../../cli/context.ts";

export interface Headline {
  readonly id: string;
  readonly text: string;
  /** Prints the whole report. */
  readonly command: string;
}

/** As in the story above. */
const LABEL_WIDTH = 9;

export function renderHeadlines(headlines: readonly Headline[], output: Output): string {
  const { red } = createStyle(output.colours, output.columns).palette;
  const lines: string[] = [];
  for (const { id, text, command } of headlines) {
    const [firstLine = ""] = escapeControls(text).split("\n");
    const wrapped = wrapText(firstLine, output.columns - LABEL_WIDTH);
    lines.push(red(`✗ ${id}`.padEnd(LABEL_WIDTH)) + wrapped.join(`\n${" ".repeat(LABEL_WIDTH)}`));
    lines.push(renderCommand("  More", command, getCommandColumns(output), LABEL_WIDTH));
  }
  return lines.join("\n");
}
