/**
 * Verifies the reports for the broken nodes from other tests and the write-ups.
 * read-reports/claims-under-random-faults.slow.test.ts does the same for its own nodes. The nodes here are
 * loaded from files, so their reports also include source lines and experiment results.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { basename, isAbsolute, join } from "node:path";
import type { Finding } from "@gossip-glomers/diagnostics";
import { chooseDecoder } from "@gossip-glomers/diagnostics/testing/proofs";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { withExperiments } from "@gossip-glomers/runner/explain/experiments";
import type { Run } from "@gossip-glomers/trace";
import { expect, onTestFinished } from "vitest";
import { fixture } from "./glomers.ts";
import { runUnderRandomFaults } from "./random-fault-runs.ts";
import { verifyExperiments } from "./verify-experiments.ts";
import { verifyReport } from "./verify-report.ts";

const { signal } = new AbortController();

/** Seed 1 loses no messages. Seed 2 may lose some. */
const SEEDS = [1, 2];

interface BrokenNode {
  readonly workload: WorkloadName;
  /** Absolute, or relative to the fixtures. */
  readonly file: string;
  readonly args: readonly string[];
  readonly testArguments?: readonly string[];
}

function listModes(workload: WorkloadName, file: string, modes: string): readonly BrokenNode[] {
  return modes.split(" ").map((mode) => ({ workload, file, args: [mode, "null"] }));
}

function listFiles(workload: WorkloadName, ...files: readonly string[]): readonly BrokenNode[] {
  return files.map((file) => ({ workload, file, args: [] }));
}

async function listVariants(workload: WorkloadName, name: string = workload): Promise<readonly BrokenNode[]> {
  const file = join(import.meta.dirname, `../variants/${name}.mjs`);
  const bugs: readonly string[] = (await import(file)).options.bug.choices;
  return bugs.filter((bug) => bug !== "none").map((bug) => ({ workload, file, args: ["--bug", bug] }));
}

const NODES: readonly BrokenNode[] = [
  ...listModes("unique-ids", "mishandled-messages.mjs", "answers-late"),
  ...listModes(
    "g-counter",
    "mishandled-messages.mjs",
    "ignores-all ignores-some refuses-some forwards-missing-key",
  ),
  ...listModes(
    "broadcast",
    "mishandled-messages.mjs",
    "reuses-ids throws-in-handler throws-in-helper prints-and-loses",
  ),
  ...listModes("kafka", "mishandled-messages.mjs", "moves-counter-back polls-stale-records"),
  ...listModes(
    "g-counter",
    "subtle-nodes.mjs",
    "lost-update plain-read gives-up-on-cas fails-on-missing-key ignores-adds",
  ),
  ...listModes("broadcast", "subtle-nodes.mjs", "no-retry repeats-values answers-init-twice unwritten"),
  ...listModes("kafka", "subtle-nodes.mjs", "streams-log steps-over-gap hangs-on-timeout exits-on-timeout"),
  ...listModes("txn-rw-register", "subtle-nodes.mjs", "invents-value"),
  ...listFiles("echo", "always-throws.mjs", "drops-replies.mjs"),
  ...listFiles("unique-ids", "same-id.mjs"),
  ...listFiles(
    "broadcast",
    "one-slot-outbox.mjs",
    "overwriting-broadcast.mjs",
    "send-once.mjs",
    "goes-silent.mjs",
  ),
  ...listFiles("g-counter", "newest-total.mjs"),
  ...listFiles("kafka", "skips-only-message.mjs"),
  ...listFiles("lin-kv", "refuses-cas.mjs"),
  ...listFiles("txn-rw-register", "newest-snapshot.mjs"),
  {
    workload: "txn-rw-register",
    file: "own-writes-first.mjs",
    args: [],
    testArguments: ["--consistency-models", "read-uncommitted", "--final-phase"],
  },
  ...(await listVariants("echo")),
  ...(await listVariants("unique-ids")),
  ...(await listVariants("broadcast")),
  ...(await listVariants("g-counter")),
  ...(await listVariants("kafka")),
  ...(await listVariants("txn-rw-register", "txn")),
];

/** A call that sends, as opposed to the definition of its function. */
const SENDING_CALL = /(?<!function |async |^ +(?=.*\) \{$))\b(send|reply|call|callStore|ask)\(/g;

const PROBE = `function probe(line) {
  if (!probe[line]) console.error("ran", line);
  probe[line] = true;
  return [];
}`;

/** Instruments each line that sends a message. The line logs its number on its first send. */
function addProbes(source: string): readonly string[] {
  return source.split("\n").map((line, index) => line.replace(SENDING_CALL, `$&...probe(${index + 1}), `));
}

export const verifiedCounts: { lines: number; experiments: number } = { lines: 0, experiments: 0 };

function verifyCitedLines(
  run: Run,
  findings: readonly Finding[],
  lines: readonly string[],
): readonly string[] {
  const logged = new Set(run.events.flatMap((event) => (event.kind === "log" ? event.line : [])));
  const cited = findings.flatMap(({ story }) => story.steps).flatMap(({ source }) => source?.line ?? []);
  const probed = cited.filter((line) => lines[line - 1]?.includes("...probe("));
  verifiedCounts.lines += probed.length;
  return probed.filter((line) => !logged.has(`ran ${line}`)).map((line) => `Never ran: ${lines[line - 1]}`);
}

// Vitest would shorten a whole path in the title, and so cut off the name.
export const BROKEN_NODES: readonly (BrokenNode & { readonly name: string })[] = NODES.map((node) => ({
  ...node,
  name: basename(node.file),
}));

/** Returns the ids of the headlines that it has verified. */
export async function verifyProgram(
  { workload, file, args, testArguments }: BrokenNode,
  path: string,
): Promise<readonly string[]> {
  const original = isAbsolute(file) ? file : fixture(file);
  const source = readFileSync(original, "utf8");
  // Instrument only standalone programs. A copied module could not resolve its imports.
  const lines = source.includes("process.stdin") ? addProbes(source) : [];
  const program = lines.length === 0 ? original : join(path, basename(file));
  if (lines.length > 0) writeFileSync(program, [...lines, PROBE].join("\n"));
  const subject = await resolveSubject({ kind: "module", file: program, args }, path);
  if (subject.kind === "module") onTestFinished(() => subject.pool.takeIdleWorker()?.end());

  const headlines: string[] = [];
  for (const seed of SEEDS) {
    const first = await runUnderRandomFaults(subject, seed, workload, testArguments);
    const completed = await withExperiments(first, signal);
    if (completed.outcome.kind === "crashed") expect.unreachable(`seed ${seed} could not be set up`);
    const { run, findings } = completed.outcome.judged;
    const experiments = await verifyExperiments(completed, findings);
    verifiedCounts.experiments += experiments.proofCount;
    const problems = [
      ...verifyReport(run, findings, chooseDecoder(workload, run.events)).problems,
      ...verifyCitedLines(run, findings, lines),
      ...experiments.problems,
    ];
    expect({ seed, problems: [...new Set(problems)] }).toEqual({ seed, problems: [] });
    headlines.push(...findings.map(({ story }) => story.phrases.headline.id));
  }
  return headlines;
}
