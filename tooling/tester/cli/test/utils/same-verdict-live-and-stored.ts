/** Two properties that all commands rest on: a stored run is judged like a live one, and a test repeats exactly. */

import { join } from "node:path";
import type { Finding } from "@gossip-glomers/diagnostics";
import { getStatus, type Invariants, parseTestArguments, selectWorkload } from "@gossip-glomers/engine";
import { checkRun, isAboutRun, NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { runAndExplain, runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { type Test, vary } from "@gossip-glomers/runner/run/test";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";
import { traceLine } from "@gossip-glomers/trace";
import { disk } from "@gossip-glomers/trace/store";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fixture, useTempDirectories } from "./glomers.ts";

interface Program {
  readonly workload: string;
  readonly file: string;
  readonly args?: readonly string[];
}

interface Host {
  readonly flag: "--module" | "--bin";
  /** Correct and faulty nodes. */
  readonly programs: readonly Program[];
  readonly numRuns: number;
}

const JAVASCRIPT_TEMPLATES = join(TEMPLATES_DIRECTORY, "js");

export const JAVASCRIPT_PROGRAMS: readonly Program[] = [
  { workload: "broadcast", file: join(JAVASCRIPT_TEMPLATES, "broadcast.mjs") },
  { workload: "echo", file: join(JAVASCRIPT_TEMPLATES, "echo.mjs") },
];

export const SERVER_MODULES: readonly Program[] = [
  { workload: "broadcast", file: fixture("send-once.mjs") },
  { workload: "broadcast", file: fixture("gossip.mjs") },
  { workload: "unique-ids", file: fixture("same-id.mjs") },
  { workload: "broadcast", file: fixture("overwriting-broadcast.mjs") },
  { workload: "echo", file: fixture("always-throws.mjs") },
  { workload: "lin-kv", file: fixture("durable-lin-kv.mjs") },
];

const OPTIONS = [
  "--nemesis partition --nemesis-interval 0.5",
  "--faults kill,pause",
  "--loss 0.2",
  "--duplicate 0.2",
  "--latency 20 --latency-dist exponential",
  "--availability total",
  "--final-phase",
  "--maelstrom-compat",
  "--fifo",
];

const NO_MESSAGES_FROM_N1: Invariants = {
  "n1 is silent": () => (event) =>
    event.kind === "send" && event.message.src === "n1"
      ? { text: "n1 has sent a message.", messages: [event.message] }
      : undefined,
};

interface DrawnTest {
  readonly program: Program;
  readonly options: readonly string[];
  readonly invariants: Invariants | null;
  readonly seed: number;
}

function drawTests({ programs }: Host): fc.Arbitrary<DrawnTest> {
  return fc.record({
    program: fc.constantFrom(...programs),
    options: fc.subarray(OPTIONS),
    invariants: fc.constantFrom(null, null, null, NO_MESSAGES_FROM_N1),
    seed: fc.nat(1000),
  });
}

async function loadTest({ flag }: Host, { program, invariants, seed, ...drawn }: DrawnTest): Promise<Test> {
  const load = `-w ${program.workload} --node-count 3 --rate 20 --time-limit 2 --recovery 1`;
  const words = [load, ...drawn.options].join(" ").split(" ");
  const file = flag === "--bin" ? `${process.execPath} ${program.file}` : program.file;
  const options = parseTestArguments([...words, flag, file], program.args);
  const subject = await resolveSubject(options.subject, import.meta.dirname);
  return { subject, workload: selectWorkload(program.workload), invariants, options, seed };
}

function describeFindings(findings: readonly Finding[]) {
  return findings.map(({ kind, severity, story }) => [kind, severity, story.headline, story.because]);
}

/** Defines two tests: a stored run gets the live run's verdict, and a repeated run gives the same trace. */
export function testOneJudge(host: Host): void {
  const createDirectory = useTempDirectories();

  const isRealTime = host.flag === "--bin";
  const parameters = { numRuns: host.numRuns, endOnFailure: true };

  test("check of a stored run agrees with the live run, in status, verdict and findings", async () => {
    const store = { root: createDirectory().path, version: "0.0.0" };
    const statuses = new Set<string>();
    const property = fc.property(drawTests(host), async (drawn) => {
      const controls = { again: "", signal: new AbortController().signal };
      const { run, folder } = await runAndExplain(await loadTest(host, drawn), controls, store);
      const { outcome } = run;
      const checked = checkRun(folder, NO_OVERRIDES, disk);
      statuses.add(checked.status);
      expect(checked.status).toBe(getStatus(outcome));
      if (outcome.kind === "crashed") return;
      expect(checked.valid).toBe(outcome.judged.valid);
      expect(describeFindings(checked.findings.filter(isAboutRun))).toEqual(
        describeFindings(outcome.judged.findings),
      );
    });
    await fc.assert(property, parameters);
    // In real time, the verdicts depend on the machine, so we cannot require both kinds.
    if (!isRealTime) expect([...statuses]).toEqual(expect.arrayContaining(["valid", "invalid"]));
  });

  if (isRealTime) return;

  test("a repeat that changes nothing gives the same trace", async () => {
    const property = fc.property(drawTests(host), async (drawn) => {
      const first = await runTest(await loadTest(host, drawn));
      const repeat = await runTest(vary(first, {}));
      expect(repeat.outcome.events.map(traceLine)).toEqual(first.outcome.events.map(traceLine));
    });
    await fc.assert(property, parameters);
  });
}
