/** Runs probes in a real Node process, and in each host that imitates one. */
import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { RunResponse } from "@gossip-glomers/report/play";
import { expect } from "vitest";
import { bin, environment } from "../../utils/glomers.ts";
import { createLibraryProject } from "../../utils/simulate-projects.ts";

/** What a probe observed. It omits the wording of errors, which may differ from Node's. */
export type Observation =
  | { readonly value?: unknown }
  | { readonly error: string; readonly code?: string }
  | { readonly refusal: string };

/** A probe that never finished has no observation. */
export type Observations = readonly (Observation | undefined)[];

/** Runs the source of a module in the playground, with options of `glomers test`. */
export type RunInPlayground = (source: string, options: string, seed: number) => Promise<RunResponse>;

/** The hosts that run on Node. `blocking` is an isolated node in a thread of its own, and gets the same probes. */
export const NODE_HOSTS = ["function", "shared", "isolated", "blocking"] as const;

/** The simulated time that each probe gets. */
const PROBE_SECONDS = 2;

const FAILURE_LINES = 60;

const OBSERVE = `
async function observe(probe, index, log) {
  let observation;
  try {
    observation = { value: await probe() };
  } catch (error) {
    const isRefusal = / cannot work in virtual time/.test(error.message);
    observation = isRefusal ? { refusal: error.message } : { error: error.name, code: error.code };
  }
  log("observed " + index + " " + encodeURIComponent(JSON.stringify(observation)) + ";");
}`;

const SCRIPT = "for (const [index, probe] of probes.entries()) await observe(probe, index, console.log);";

const SERVER = `
import { echo } from "@gossip-glomers/protocol";
export function server(node) {
  node.serve(echo, { echo: (request) => ({ echo: request.echo }) });
  probes.forEach((probe, index) => {
    node.after(index * ${PROBE_SECONDS * 1000} + 1, () => observe(probe, index, (line) => node.log.info(line)));
  });
}`;

/** A whole program that blocks on stdin until `init` arrives, so that it runs in a thread of its own. */
const BLOCKING_PROGRAM = `
import { readSync } from "node:fs";
import { createInterface } from "node:readline";
function reply(line) {
  const { src, dest, body } = JSON.parse(line);
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo } }));
}
const buffer = Buffer.alloc(1000);
reply(buffer.toString("utf8", 0, readSync(0, buffer)));
createInterface({ input: process.stdin }).on("line", reply);
probes.forEach((probe, index) => setTimeout(observe, index * ${PROBE_SECONDS * 1000} + 1, probe, index, console.error));`;

/** Every process preloads this, to imitate a Node release with new functions, one of which reads the real clock. */
const FUTURE_NODE = `
const { now } = Date;
require("node:events").readFutureClock = () => now();
require("node:util").futureHelper = () => {};`;

/** Code that makes `glomers test` choose the host. */
const SELECTING_CODE = {
  shared: 'import { isIP } from "node:net"; isIP("");',
  isolated: 'import "node:os";',
} as const;

/** The note that `glomers test` prints for a shared realm. */
const SHARING = "share their globals";

export async function runOnNode(node: string, codes: readonly string[]): Promise<Observations> {
  const folder = createProbeProject(codes, SCRIPT);
  return parseObservations(await execute(node, ["main.mjs"], folder), codes.length);
}

/** @param node - the executable that runs the built CLI */
export async function runInHost(
  node: string,
  host: (typeof NODE_HOSTS)[number],
  codes: readonly string[],
): Promise<Observations> {
  const timeLimit = (codes.length + 1) * PROBE_SECONDS;
  if (host === "function") {
    const options = { workload: "echo", nodes: 1, seeds: 1, rate: 1, timeLimit, options: "--log-stderr" };
    const folder = createProbeProject(codes, SERVER, {
      "test.mjs": `import { simulate } from "glomers/simulate";
        import { server } from "./main.mjs";
        await simulate(server, ${JSON.stringify(options)});`,
    });
    return parseObservations(await execute(node, ["test.mjs"], folder), codes.length);
  }
  const main = host === "blocking" ? BLOCKING_PROGRAM : `${SELECTING_CODE[host]}${SERVER}`;
  const folder = createProbeProject(codes, main);
  const args = `test ${formatOptions(timeLimit)} --module main.mjs --seed 1 --log-stderr`;
  const output = await execute(node, [bin, ...args.split(" ")], folder);
  expect(output.replace(/\s+/g, " ").includes(SHARING), output).toBe(host === "shared");
  return parseObservations(output, codes.length);
}

/** Makes one run per probe, because the playground stops a run when it refuses a call. */
export async function runInPlayground(run: RunInPlayground, codes: readonly string[]): Promise<Observations> {
  const observations: (Observation | undefined)[] = [];
  for (const code of codes) {
    const source = `${toModule(code)}\nconst probes = [probe];${OBSERVE}${SERVER}`;
    const response = await run(source, formatOptions(2 * PROBE_SECONDS), 1);
    if (response.kind === "finished") observations.push(...parseObservations(response.trace, 1));
    else if (response.headline.includes("The playground has no"))
      observations.push({ refusal: response.headline });
    else observations.push({ error: response.headline });
  }
  return observations;
}

function formatOptions(timeLimit: number): string {
  return `-w echo --node-count 1 --rate 1 --time-limit ${timeLimit}`;
}

function toModule(code: string): string {
  const lines = code.split("\n").map((line) => line.trim());
  const imports = lines.filter((line) => line.startsWith("import "));
  const body = lines.filter((line) => !line.startsWith("import "));
  const sleep = "const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));";
  return [...imports, sleep, "export async function probe() {", ...body, "}"].join("\n");
}

/** Creates a project whose `main.mjs` defines `probes` and `observe`, and then continues with `main`. */
function createProbeProject(codes: readonly string[], main: string, otherFiles = {}): string {
  const modules = codes.map((code, index) => [`probe-${index}.mjs`, toModule(code)]);
  const imports = codes.map((_, index) => `import { probe as probe${index} } from "./probe-${index}.mjs";`);
  const list = `const probes = [${codes.map((_, index) => `probe${index}`)}];`;
  const folder = createLibraryProject({
    ...Object.fromEntries(modules),
    ...otherFiles,
    "future-node.cjs": FUTURE_NODE,
    "main.mjs": [...imports, list, OBSERVE, main].join("\n"),
  });
  mkdirSync(join(folder, "data"));
  return folder;
}

/** Returns both output streams. A node with a simulated disk gets another `GLOMERS_DATA_DIR`. */
function execute(node: string, args: readonly string[], folder: string): Promise<string> {
  const env = {
    ...environment,
    GLOMERS_DATA_DIR: join(folder, "data"),
    NODE_OPTIONS: "--require ./future-node.cjs",
  };
  return new Promise((resolve, reject) => {
    execFile(node, args, { cwd: folder, env }, (error, stdout, stderr) => {
      if (error === null) return resolve(stdout + stderr);
      // Show only the end, where the cause is. The earlier observations would bury it in a log.
      const lastLines = (stderr + stdout).split("\n").slice(-FAILURE_LINES).join("\n");
      reject(new Error(`The probes ended with ${error.signal ?? error.code}:\n${lastLines}`));
    });
  });
}

function parseObservations(output: string, count: number): Observations {
  return Array.from({ length: count }, (_, index) => {
    const encoded = new RegExp(`observed ${index} (\\S+?);`).exec(output)?.[1];
    return encoded === undefined ? undefined : JSON.parse(decodeURIComponent(encoded));
  });
}
