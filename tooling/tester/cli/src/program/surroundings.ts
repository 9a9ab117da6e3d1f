/** Prints the notes and warnings that arise while a program is built and loaded. */

import type { Notify } from "@gossip-glomers/programs/resolve-subject";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { Output } from "../terminal/context.ts";

/** The one-time notes that this process has already printed. */
const printedNotes = new Set<string>();

export const notifyOnStderr: Notify = (kind, text) => {
  // Print progress only to a terminal, so that logs do not depend on the machine's speed.
  if (kind === "progress" && !process.stderr.isTTY) return;
  printMessage(kind, text, (line) => process.stderr.write(`${line}\n`));
};

function printMessage(kind: Parameters<Notify>[0], text: string, print: (line: string) => void): void {
  if (kind === "one-time note") {
    if (printedNotes.has(text)) return;
    printedNotes.add(text);
  }
  print(`${kind === "warning" ? "warning" : "note"}: ${escapeControls(text)}`);
}

/** Adds the `notify` function that `createProgram` requires. */
export function toSurroundings<Given extends { readonly output: Output }>(
  context: Given,
): Given & { readonly notify: Notify } {
  const { output } = context;
  const notify: Notify = (kind, text) => {
    // Print through `output`, which first erases its status line.
    if (output.interactive) printMessage(kind, text, (line) => output.printError(line));
    else notifyOnStderr(kind, text);
  };
  return { ...context, notify };
}
