/** `glomers clean`: shows the size of a store's old runs, and deletes them if `--delete` is given. */

import { rmSync } from "node:fs";
import { resolve } from "node:path";
import { flag, integerFrom, option, shellQuote } from "@gossip-glomers/engine";
import { pluralize } from "@gossip-glomers/report";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { findCurrentRun } from "@gossip-glomers/runner/store/find-runs";
import { formatBytes, listRunSizes, sumBytes } from "@gossip-glomers/runner/store/size";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";

export const clean = defineCommand({
  description: "Shows how much disk space old runs use. Deletes them only with --delete.",
  operands: [["[store]", "folder that contains the runs", "store"]],
  options: {
    keep: option({
      flags: "--keep <n>",
      fallback: "20",
      parse: integerFrom(0),
      description: "number of recent runs to keep",
    }),
    delete: flag({
      flags: "--delete",
      description: "delete the older runs; without this option, nothing is deleted",
    }),
  },
  read: ({ operands: [store = ""], values }) => ({ store, ...values }),
  run({ store, keep, delete: shouldDelete }, { output, directory }) {
    const storePath = resolve(directory, store);
    const runs = listRunSizes(storePath);
    // The current run may still be in progress, so it is never deleted.
    const currentRun = findCurrentRun(storePath);
    const oldRuns = runs
      .slice(0, Math.max(runs.length - keep, 0))
      .filter((run) => run.directory !== currentRun);
    if (oldRuns.length === 0) {
      output.print(
        `${store} contains ${pluralize(runs.length, "run")}, ${formatBytes(sumBytes(runs))}: nothing to delete.`,
      );
      return exitCode.valid;
    }
    const summary = `${pluralize(oldRuns.length, "run")} of ${runs.length} in ${store}, ${formatBytes(sumBytes(oldRuns))}`;
    if (shouldDelete) {
      for (const run of oldRuns) rmSync(run.directory, { recursive: true, force: true });
      output.print(`Deleted ${summary}.`);
    } else {
      output.print(
        `${getCliName()} clean ${shellQuote(store)} --keep ${keep} --delete would delete ${summary}: all but the newest ${keep}.`,
      );
    }
    return exitCode.valid;
  },
});
