/** A script runs in a copy of the user's folder, which is gone afterwards. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { ECHO } from "../utils/built-cli.ts";
import { expectConfinement, listStarts } from "../utils/folder-copy.ts";
import { spawnGlomers, waitFor } from "../utils/glomers.ts";

it.for(listStarts("real"))("%s", ([, start]) => expectConfinement(start));

/** Reports its working directory through a file outside the copy, because logs show the original path. */
const REPORTING_NODE = `import { renameSync, writeFileSync } from "node:fs";
writeFileSync("../outside/new", process.cwd());
renameSync("../outside/new", "../outside/cwd");
${ECHO}`;

// SIGKILL also stands for Ctrl-C during a checker's search, which ends the process without running a listener.
it.each(["SIGINT", "SIGKILL"] as const)(
  "%s deletes the copy, but nothing behind its links",
  async (signal) => {
    const files = { "mine/.env": "", "mine/node_modules/keep": "", "outside/keep": "" };
    const parent = createProject({ ...files, "mine/node.mjs": REPORTING_NODE });
    const args = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "600", "--bin", "node node.mjs"];
    const cli = spawnGlomers(join(parent, "mine"), args, undefined, { TMPDIR: createProject({}) });
    const report = join(parent, "outside/cwd");
    await waitFor(() => expect(existsSync(report)).toBe(true));
    const copy = readFileSync(report, "utf8");
    const hadSecret = existsSync(join(copy, ".env"));
    cli.kill(signal);
    await cli.finished;
    expect(hadSecret).toBe(true);
    const root = copy.slice(0, -join(parent, "mine").length);
    await waitFor(() => expect(existsSync(join(root, ".."))).toBe(false));
    for (const file of Object.keys(files)) expect(existsSync(join(parent, file)), file).toBe(true);
  },
);
