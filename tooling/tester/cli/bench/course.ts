/**
 * Measures a user working through the challenges in TypeScript. Each part is run with the previous part's
 * solution, and then with its own. A step is one complete `glomers challenges` in a new project.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const REPOSITORY = fileURLToPath(new URL("../../../..", import.meta.url));
const NODE_WITH_CLASSES = fileURLToPath(new URL("nodes/classes", import.meta.url));

const PARTS_BY_PACKAGE = {
  echo: ["1"],
  "unique-ids": ["2"],
  broadcast: ["3a", "3b", "3c", "3d", "3e"],
  "g-counter": ["4"],
  kafka: ["5a", "5b", "5c"],
  txn: ["6a", "6b", "6c"],
};

export interface Step {
  readonly id: string;
  /** The arguments of `glomers challenges`. */
  readonly args: readonly string[];
  /** A server's file, or a folder that contains `server.ts`. Null for our final solutions. */
  readonly source: string | null;
}

interface Cost {
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  /** The peak resident memory of the largest process. */
  readonly megabytes: number;
}

interface Job {
  readonly step: Step;
  readonly bin: string;
}

interface Settings {
  /** This build's executable, followed by the one to compare with, if any. */
  readonly bins: readonly string[];
  readonly rounds: number;
  /**
   * Steps run in parallel, each pinned to one of these cores. If empty, steps run one at a time, unpinned.
   */
  readonly cores: readonly string[];
  readonly scratch: string;
}

function createStep(id: string, part: string, source: string): Step {
  return { id, args: [part, "--module", "server.ts"], source };
}

function listCourseSteps(): readonly Step[] {
  const steps: Step[] = [];
  let previous: { part: string; source: string } | undefined;
  for (const [name, parts] of Object.entries(PARTS_BY_PACKAGE)) {
    for (const part of parts) {
      const file = name === "echo" ? "server.ts" : `parts/${part}.ts`;
      const source = join(REPOSITORY, "packages", name, "src", file);
      if (previous) steps.push(createStep(`course-${previous.part}-on-${part}`, part, previous.source));
      steps.push(createStep(`course-${part}-on-${part}`, part, source));
      previous = { part, source };
    }
  }
  return steps;
}

const COURSE = listCourseSteps();

export const STEPS: readonly Step[] = [
  createStep("classes", "3d", NODE_WITH_CLASSES),
  { id: "solutions", args: ["--solutions", "--virtual"], source: null },
  ...COURSE,
];

/** Node cannot report the CPU time or the memory of a child process, so this uses GNU time. */
async function measureStep({ step, bin }: Job, template: string, core: string | undefined): Promise<Cost> {
  const folder = mkdtempSync(`${template}-`);
  const cwd = join(folder, "project");
  cpSync(template, cwd, { recursive: true, verbatimSymlinks: true });
  if (step.source !== null)
    cpSync(step.source, step.source.endsWith(".ts") ? join(cwd, "server.ts") : cwd, { recursive: true });
  const timesFile = join(folder, "times");
  const pinning = core === undefined ? [] : ["taskset", "--cpu-list", core];
  const command = [...pinning, process.execPath, bin, "challenges", ...step.args, "--seed", "1"];
  const child = spawn("time", ["--quiet", "--format=%U %S %e %M", `--output=${timesFile}`, ...command], {
    cwd,
    env: { ...process.env, XDG_STATE_HOME: join(folder, "state") },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const [[status], stdout, stderr] = await Promise.all([
    once(child, "exit"),
    text(child.stdout),
    text(child.stderr),
  ]);
  const hasVerdict = status === 0 || (status === 1 && stdout.includes("✗"));
  if (!hasVerdict) throw new Error(`${step.id} exited with ${status}:\n${stdout}${stderr}`);

  const [user = 0, system = 0, wallSeconds = 0, kilobytes = 0] = readFileSync(timesFile, "utf8")
    .split(" ")
    .map(Number);
  rmSync(folder, { recursive: true, force: true });
  const cost = { cpuSeconds: user + system, wallSeconds, megabytes: kilobytes / 1024 };
  process.stderr.write(
    formatRow(step.id, [...formatCost(cost), status === 0 ? "passed" : "failed", ` ${bin}`]),
  );
  return cost;
}

function createTemplate(bin: string, scratch: string): string {
  const cwd = mkdtempSync(join(scratch, "course-"));
  execFileSync(process.execPath, [bin, "new", "template", "--library", "--empty"], { cwd, stdio: "ignore" });
  return join(cwd, "template");
}

/**
 * Alternates the builds, and reverses their order each round, so that changes in machine speed affect both
 * equally.
 */
function* listJobs(steps: readonly Step[], { bins, rounds }: Settings): Generator<Job> {
  for (let round = 0; round < rounds; round++) {
    for (const step of steps) {
      for (const bin of round % 2 === 0 ? bins : bins.toReversed()) yield { step, bin };
    }
  }
}

function computeMedian(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}

function computeMedianCost(costs: readonly Cost[]): Cost {
  return {
    cpuSeconds: computeMedian(costs.map((cost) => cost.cpuSeconds)),
    wallSeconds: computeMedian(costs.map((cost) => cost.wallSeconds)),
    megabytes: computeMedian(costs.map((cost) => cost.megabytes)),
  };
}

function addCosts(first: Cost, second: Cost): Cost {
  return {
    cpuSeconds: first.cpuSeconds + second.cpuSeconds,
    wallSeconds: first.wallSeconds + second.wallSeconds,
    megabytes: Math.max(first.megabytes, second.megabytes),
  };
}

function formatCost({ cpuSeconds, wallSeconds, megabytes }: Cost): readonly string[] {
  return [`${cpuSeconds.toFixed(2)} s`, `${wallSeconds.toFixed(2)} s`, `${Math.round(megabytes)} MB`];
}

function formatRow(name: string, cells: readonly string[]): string {
  return `${name.padEnd(16)}${cells.map((cell) => cell.padStart(11)).join("")}\n`;
}

function printCosts(name: string, costs: readonly Cost[]): void {
  const [own, rival] = costs;
  const ratio = own && rival ? [(own.cpuSeconds / rival.cpuSeconds).toFixed(2)] : [];
  process.stdout.write(formatRow(name, [...costs.flatMap(formatCost), ...ratio]));
}

/** Prints each measurement to stderr as soon as it is known, and then the medians to stdout. */
export async function measureSteps(steps: readonly Step[], settings: Settings): Promise<void> {
  const { bins, rounds, cores, scratch } = settings;
  const templates = new Map(bins.map((bin) => [bin, createTemplate(bin, scratch)]));
  const queue = listJobs(steps, settings);
  const results: (Job & Cost)[] = [];
  async function work(core?: string): Promise<void> {
    for (const job of queue) {
      const cost = await measureStep(job, templates.get(job.bin) ?? "", core);
      results.push({ ...job, ...cost });
    }
  }
  await (cores.length === 0 ? work() : Promise.all(cores.map(work)));

  const getMedian = (step: Step, bin: string): Cost =>
    computeMedianCost(results.filter((result) => result.step === step && result.bin === bin));
  const rivalHeadings = bins.length > 1 ? ["rival: CPU", "wall", "memory", "CPU ratio"] : [];
  process.stdout.write(formatRow(`median of ${rounds}`, ["CPU", "wall", "memory", ...rivalHeadings]));
  for (const step of steps)
    printCosts(
      step.id,
      bins.map((bin) => getMedian(step, bin)),
    );
  if (!COURSE.every((step) => steps.includes(step))) return;
  const totals = bins.map((bin) => COURSE.map((step) => getMedian(step, bin)).reduce(addCosts));
  printCosts("whole course", totals);
}
