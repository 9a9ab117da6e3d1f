/** `glomers open`: writes the HTML report of a stored run and opens it in a browser. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
import { readJudgedRun } from "@gossip-glomers/engine/stored";
import { admitRun, measureRun } from "@gossip-glomers/runner/memory/admit-run";
import { toBrowserUrl } from "@gossip-glomers/runner/store/browser-url";
import { findLatestRun } from "@gossip-glomers/runner/store/find-runs";
import { isPageOutdated, PAGE_FILE } from "@gossip-glomers/runner/store/page-file";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { resolveNamedWorkload } from "@gossip-glomers/runner/workload/named-workload";
import { disk } from "@gossip-glomers/trace/store";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { openBrowser } from "../terminal/open-browser.ts";
import { storedRunWorkloadOption } from "./stored-run-workload.ts";

export const open = defineCommand({
  description:
    "Opens the HTML report for a glomers or Maelstrom run: what went wrong, step by step, and every message. The report is " +
    "a single file, page.html in the run's folder, and works offline.",
  operands: [["[dir]", "a run folder, or a folder of runs (opens the latest)", "store"]],
  options: { workload: storedRunWorkloadOption },
  read: ({ operands: [path = ""], values }) => ({ path, ...values }),
  async run({ path, workload }, { output, directory }) {
    const run = findLatestRun(resolve(directory, path), path);
    const named = await resolveNamedWorkload(workload, directory);
    const page = join(run, PAGE_FILE);
    const admission = await measureRun(run);
    // Keep the stored page of a large run, because we may lack the memory to read the run and render it
    // again.
    const keepsPage = admission.kind !== "fits" && named === null && existsSync(page) && !isPageOutdated(run);
    if (!keepsPage) await admitRun(run, directory, admission);
    const url = keepsPage ? toBrowserUrl(page) : writePage(run, readJudgedRun(run, disk, named?.workload));
    if (url === null) throw new OptionError(`${run} is not writable: copy the run to another folder`);
    output.print(url);
    const advice = await openBrowser(page);
    if (advice !== null) output.printError(advice);
    return exitCode.valid;
  },
});
