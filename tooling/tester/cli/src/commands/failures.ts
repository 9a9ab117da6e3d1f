/** `glomers failures`: summarises the failures of one or more sweeps as Markdown. */

import { resolve } from "node:path";
import { summarizeFailures } from "../print/failure-summary.ts";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";

export const failures = defineCommand({
  description:
    "Summarises the failures that sweeps have stored in a folder, by cause, as Markdown. Use it in CI to combine the " +
    "results of several jobs.",
  operands: [["[dir]", "the folder", "store"]],
  options: {},
  read: ({ operands: [directory = ""] }) => directory,
  run(store: string, { output, directory }) {
    const sections = summarizeFailures(resolve(directory, store), directory);
    if (sections.length === 0) {
      // A sweep that passed and one that never ran leave the same store, so say no more than this.
      output.print(`No failures are stored in ${store}.`);
      return exitCode.valid;
    }
    for (const section of sections) output.print(section);
    return exitCode.invalid;
  },
});
