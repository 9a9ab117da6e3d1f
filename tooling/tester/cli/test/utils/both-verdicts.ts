/** Runs a node twice with one seed: by default, and as Maelstrom would test it. */
import { isAbsolute } from "node:path";
import { getStatus, parseTestArguments, type Status } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { onTestFinished } from "vitest";
import { fixture } from "./glomers.ts";

interface TestedNode {
  readonly workload: string;
  /** Absolute, or relative to the fixtures. */
  readonly file: string;
  readonly args: readonly string[];
}

export async function runWithBothVerdicts(
  node: TestedNode,
  flags: readonly string[],
  folder: string,
): Promise<{ readonly byDefault: Status; readonly asMaelstrom: Status }> {
  const file = isAbsolute(node.file) ? node.file : fixture(node.file);
  const subject = await resolveSubject({ kind: "module", file, args: node.args }, folder);
  if (subject.kind === "module") onTestFinished(() => subject.pool.takeIdleWorker()?.end());

  async function run(...moreFlags: readonly string[]): Promise<Status> {
    const options = parseTestArguments(["-w", node.workload, "--module", file, ...flags, ...moreFlags]);
    const { outcome } = await runTest(createBuiltInTest(subject, options, 1));
    return getStatus(outcome);
  }
  return { byDefault: await run(), asMaelstrom: await run("--maelstrom-compat") };
}
