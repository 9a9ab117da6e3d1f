/** Runs a part on a copy of `fixtures/subtle-nodes.mjs`, in a folder of its own. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { fixture, glomers } from "./glomers.ts";

export async function runPart(part: string, mode: string, ...flags: readonly string[]) {
  const directory = createProject({});
  copyFileSync(fixture("subtle-nodes.mjs"), join(directory, "node.mjs"));
  const args = ["challenges", part, "--module", "node.mjs", "--seed", "1", ...flags, "--", mode];
  return { directory, ...(await glomers(directory, ...args)) };
}
