/**
 * `glomers debug --shrink`: finds the fewest requests that make a node fail on its own, and writes them to a
 * file.
 *
 * An unchanged reply can become correct when requests are removed: `[]` is wrong after a broadcast, and right
 * without one. So each subset of the requests is run and checked in full, on a cluster of this one node.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Finding, hasSameDiagnosis } from "@gossip-glomers/diagnostics";
import { type JudgedRun, parseTestArguments, type RunOutcome, shellQuote } from "@gossip-glomers/engine";
import { type CheckedRun, toJudgedRun } from "@gossip-glomers/engine/stored";
import type { Executable } from "@gossip-glomers/host/build/executable";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Test } from "@gossip-glomers/runner/run/test";
import { withLatency, withReliableNetwork, withScript } from "@gossip-glomers/runner/shrink/changes";
import { extractScript } from "@gossip-glomers/runner/shrink/extract-script";
import { removeOperations } from "@gossip-glomers/runner/shrink/simplify";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { milliseconds } from "@gossip-glomers/simulator";
import { isClient, printReceivedLine, replaceSecrets, toReference } from "@gossip-glomers/trace";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { repeatsMistake } from "./recheck.ts";
import { formatOutput } from "./render.ts";
import { replay } from "./replay.ts";
import { findReplayTarget, type ReplayTarget } from "./replay-target.ts";
import { getRecordedArguments, requireWorkload } from "./stored-run.ts";

const SEARCH_BUDGET_MS = 60_000;

/** Leaves time for a reply before the next request. */
const REQUEST_INTERVAL_NS = milliseconds(5);

/** Writes the minimal input to `wrong.jsonl` in the run's folder, and prints it. */
export async function writeMinimalInput(
  node: string,
  checked: CheckedRun,
  program: Executable,
  { output, directory, interruption, argv }: Context,
): Promise<ExitCode> {
  // Give up if the first finding is a broken invariant. The search must reproduce that finding, but cannot
  // evaluate invariants.
  if (checked.findings[0]?.kind === "broken-invariant") {
    output.print(
      `This run broke an invariant, which is not checked again here. Use ${getCliName()} shrink with --invariants instead.`,
    );
    return exitCode.failed;
  }
  const { signal } = interruption;
  const [testArguments] = getRecordedArguments(checked);
  const readFile = (path: string): string => readFileSync(resolve(directory, path), "utf8");
  const workload = requireWorkload(checked);
  const options = parseTestArguments(testArguments, program.args, readFile, workload);
  const subject = { kind: "bin", ...program } as const;
  output.print("Searching for the shortest input, for up to a minute.");
  const test = { subject, workload, invariants: null, options, seed: 0 };
  const minimal = await findMinimalFailure(node, toJudgedRun(checked), test, signal);
  if (signal.aborted) return interruption.cause?.code ?? exitCode.interrupted;
  if (minimal === null || minimal.wrongOutput === null) {
    output.print(
      `${node} does not fail on its own: its mistake needs other nodes. Use ${getCliName()} shrink instead.`,
    );
    return exitCode.failed;
  }

  // Check that the node still fails when it reads its input from a file. With a file, all requests arrive at
  // once, and services never reply.
  const requests = minimal.transcript
    .filter((line) => line.kind === "input")
    .filter(({ message }) => isClient(message.src));
  const peers = await replay(node, [...requests, minimal.wrongOutput], program, { signal });
  if (!repeatsMistake(minimal, peers)) {
    output.print(
      `${node} does not fail if it reads all lines from a file at once. Its mistake needs replies from a service, or depends on timing.`,
    );
    return exitCode.failed;
  }

  const file = join(checked.directory, "wrong.jsonl");
  const text = requests.map(({ message }) => printReceivedLine(message)).join("\n");
  writeFileSync(file, `${text}\n`);
  const command = formatCommand(program, [...argv, ...getRecordedArguments(checked).flat()]);
  output.print(
    `${node} still fails with these ${requests.length} lines:\n\n${text}\n\n` +
      `It prints\n  ${formatOutput(node, minimal.wrongOutput)}\n` +
      `To try it, run:\n  ${command} < ${shellQuote(displayPath(file, directory))}`,
  );
  return exitCode.valid;
}

/** Returns the smallest single-node run found with the same diagnosis, or null if there is none. */
async function findMinimalFailure(
  node: string,
  { run, findings }: Pick<JudgedRun, "run" | "findings">,
  test: Test,
  signal: AbortSignal,
): Promise<ReplayTarget | null> {
  const { options, seed } = test;
  const [diagnosis] = findings;
  if (diagnosis === undefined) return null;
  // Include the requests to other nodes too. This node may have received the mishandled value from a peer.
  const requests = extractScript(run, options).operations;
  const singleNode = withReliableNetwork(withLatency({ ...options, nodes: [node] }, 0));
  const operations = requests.map((request, index) => ({ ...request, at: index * REQUEST_INTERVAL_NS }));
  const start = { ...withScript(singleNode, { faults: [], operations }), recoverySeconds: 0 };
  const findSameDiagnosis = (outcome: RunOutcome): Finding | undefined =>
    outcome.kind === "judged"
      ? outcome.judged.findings.find((found) => hasSameDiagnosis(diagnosis, found))
      : undefined;

  // The final reads are skipped at first, and included only if the failure needs them.
  for (const endsEarly of [true, false]) {
    const showsFailure = (outcome: RunOutcome): boolean => findSameDiagnosis(outcome) !== undefined;
    const trials = new Trials(showsFailure, test, { ms: SEARCH_BUDGET_MS }, { signal, endsEarly });
    const failing = await trials.tryCandidate({ options: start, seed });
    if (failing === null) continue;
    const { outcome } = await removeOperations(failing, trials);
    const finding = findSameDiagnosis(outcome);
    return finding === undefined ? null : findReplayTarget(node, outcome.events, [finding]);
  }
  return null;
}

/**
 * Formats the command that starts the program. The executable contains the values of secret variables, so we
 * turn those back into references.
 *
 * @param words - the command lines that may refer to such variables
 */
function formatCommand({ file, args, env = {} }: Executable, words: readonly string[]): string {
  const secrets = Object.entries(process.env)
    .map(([name, value = ""]) => ({ name, value }))
    .filter(({ name, value }) => value !== "" && words.some((word) => word.includes(toReference(name))));
  const hide = (word: string): string => replaceSecrets(word, secrets);
  const variables = Object.entries(env).map(([name, value = ""]) => `${name}=${hide(value)}`);
  const prefix = variables.length === 0 ? [] : ["env", ...variables];
  return [...prefix, file, ...args.map(hide)].map(shellQuote).join(" ");
}
