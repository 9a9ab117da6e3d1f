/**
 * Measures how many messages and megabytes each runtime handles in 30 s of CPU time. An official test takes
 * that long in real time, so these are the figures for the `budget` of each language's `Runtime`.
 *
 *     node bench/budgets.ts [go javascript python rust server]
 *
 * Python and Rust nodes run in separate processes, which take turns with the simulator. They are therefore
 * measured in wall time, which needs an idle machine.
 *
 * Each figure compares a light and a heavy run of `glomers test`, so that the cost of starting cancels out.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { layOutNode } from "./node-project.ts";

const REAL_RUN_SECONDS = 30;

const RUN = "test -w echo --node-count 2 --concurrency 20 --rate 100 --time-limit 5 --seed 1 --json".split(
  " ",
);

/**
 * Makes the measured process print its total and main-thread CPU time. We subtract the main thread's time.
 * That thread stores and judges the run, and a real-time run has the same cost.
 */
const PRINT_USAGE = `data:text/javascript,process.on("exit", () => console.error(JSON.stringify([process.cpuUsage(), process.threadCpuUsage()])))`;

/** For each echo, a node writes and reads a map of short lists in lin-kv. */
interface Load {
  readonly rounds: number;
  readonly size: number;
  /** For Python and Rust: a timer wakes each node this often in a second. */
  readonly wakeups?: number;
}

const LIGHT: Load = { rounds: 2, size: 1 };
const MANY_MESSAGES: Load = { rounds: 40, size: 1 };
const LARGE_MESSAGES: Load = { rounds: 2, size: 200 };
const MANY_TIMERS: Load = { ...LIGHT, wakeups: 5_000 };

/** The node count of `RUN`, multiplied by its duration in virtual seconds. */
const NODE_SECONDS = 2 * 5;

const glomers = fileURLToPath(new URL("../dist/bin.js", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "glomers-bench-budgets-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));

const locateNode = (name: string): string => fileURLToPath(new URL(`nodes/${name}`, import.meta.url));
const goProject = layOutNode("chatter.go", folder);
const pythonNode = join(layOutNode("chatter.py", folder), "chatter.py");
const rustProject = layOutNode("chatter.rs", folder);

const PROCESS_LANGUAGES = ["python", "rust"];

const PROGRAMS: Readonly<Record<string, (load: Load) => string[]>> = {
  go: ({ rounds, size }) => [goProject, "--", `${rounds}`, `${size}`],
  javascript: ({ rounds, size }) => [locateNode("chatter.mjs"), "--", `${rounds}`, `${size}`],
  python: ({ rounds, size, wakeups = 0 }) => [pythonNode, "--", `${rounds}`, `${size}`, `${wakeups}`],
  rust: ({ rounds, size, wakeups = 0 }) => [rustProject, "--", `${rounds}`, `${size}`, `${wakeups}`],
  server: ({ rounds, size }) => [
    locateNode("chatter-server.mjs"),
    "--",
    `--rounds=${rounds}`,
    `--size=${size}`,
  ],
};

function measure(name: string, program: readonly string[]) {
  const args = ["--import", PRINT_USAGE, glomers, ...RUN, "--store", folder, "--module", ...program];
  const startMs = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${program.join(" ")} exited with ${status}:\n${stdout}${stderr}`);
  const [all, main]: [NodeJS.CpuUsage, NodeJS.CpuUsage] = JSON.parse(stderr.trim().split("\n").at(-1) ?? "");
  const { measures } = JSON.parse(stdout).tests[0];
  const cpuSeconds = (all.user + all.system - main.user - main.system) / 1e6;
  return {
    seconds: PROCESS_LANGUAGES.includes(name) ? (performance.now() - startMs) / 1e3 : cpuSeconds,
    messages: Number(measures["server messages"]),
    megabytes: Number(measures["server bytes"]) / 2 ** 20,
  };
}

function formatRounded(figure: number): string {
  return figure.toLocaleString("en-US", { maximumSignificantDigits: 2 });
}

const names = process.argv.slice(2);
for (const [name, listArguments] of Object.entries(PROGRAMS)) {
  if (names.length > 0 && !names.includes(name)) continue;
  // Discard the first run, which includes the self-test and Cargo's build.
  if (PROCESS_LANGUAGES.includes(name)) measure(name, listArguments(LIGHT));
  const light = measure(name, listArguments(LIGHT));
  const extrapolate = (load: Load, quantity: "messages" | "megabytes"): string => {
    const heavy = measure(name, listArguments(load));
    const perSecond = (heavy[quantity] - light[quantity]) / (heavy.seconds - light.seconds);
    return `${formatRounded(perSecond * REAL_RUN_SECONDS)} ${quantity}`;
  };
  const figures = [extrapolate(MANY_MESSAGES, "messages"), extrapolate(LARGE_MESSAGES, "megabytes")];
  if (PROCESS_LANGUAGES.includes(name)) {
    const seconds = measure(name, listArguments(MANY_TIMERS)).seconds - light.seconds;
    const timers = (MANY_TIMERS.wakeups ?? 0) * NODE_SECONDS;
    figures.push(`${formatRounded(timers / seconds)} timers a second`);
  }
  process.stdout.write(`${name.padEnd(12)}${figures.join(", ")}\n`);
}
