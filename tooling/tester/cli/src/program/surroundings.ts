/** Prints the notes and warnings that arise while a program is built and loaded. */

import type { Notify } from "@gossip-glomers/programs/resolve-subject";
import { escapeControls } from "@gossip-glomers/report/terminal";
import type { Output } from "../terminal/context.ts";

export const notifyOnStderr: Notify = (kind, text) => {
  // Print progress only to a terminal, so that logs do not depend on the machine's speed.
  if (kind === "progress" && !process.stderr.isTTY) return;
  process.stderr.write(`${kind === "warning" ? "warning" : "note"}: ${escapeControls(text)}\n`);
};

/** Adds the `notify` function that `createProgram` requires. */
export function toSurroundings<Given extends { readonly output: Output }>(
  context: Given,
): Given & { readonly notify: Notify } {
  const { output } = context;
  const notify: Notify = (kind, text) => {
    // Print progress through `output`, which first erases its status line.
    if (kind === "progress" && output.interactive) output.printError(`note: ${text}`);
    else notifyOnStderr(kind, text);
  };
  return { ...context, notify };
}
