/** Short parts and echo nodes for the tests of the move from virtual to real time. */
import { type Part, withoutTargets } from "@gossip-glomers/challenges";
import { createProgram, type Program } from "@gossip-glomers/programs/program";
import { makeRuns } from "@gossip-glomers/runner/parts/make-runs";
import type { PartTask } from "@gossip-glomers/runner/parts/task";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { runPart } from "../../src/challenges/run/run-part.ts";
import { notifyOnStderr } from "../../src/program/surroundings.ts";
import { Interruption } from "../../src/terminal/interruption.ts";

/** Challenge 1 in a tenth of the time. Its smoke run has about 20 requests, and its official test about 100. */
export const SHORT_ECHO: Part = {
  ...withoutTargets(getPart("1")),
  args: "-w echo --node-count 1 --time-limit 1 --rate 100 --recovery 0",
};

/** @param onEcho - statements on line 5, which may use `count` and change `echo` */
export function writeEcho(onEcho: string, setup = ""): string {
  return `import { createInterface } from "node:readline"; ${setup}
let count = 0;
createInterface({ input: process.stdin }).on("line", async (line) => {
  let { src, dest, body: { type, msg_id, echo } } = JSON.parse(line);
  if (type === "echo") { count += 1; ${onEcho} }
  if (!src.startsWith("c")) return;
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + "_ok", in_reply_to: msg_id, echo } }));
});`;
}

/** @param onEcho - the body of the handler, which gets `request` */
export function writeServer(onEcho: string): string {
  return `const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
    export function server(node) { node.on(echo, async (request) => { ${onEcho} }); }`;
}

export function createTask(part: Part, file: string, changes: Partial<PartTask> = {}): PartTask {
  return {
    part,
    subject: { kind: "module", file, args: [] },
    isGuess: false,
    seed: 1,
    testArguments: [],
    isOfficialOnly: false,
    isVirtualOnly: false,
    overlapsWith: "none",
    store: "store",
    storesPassingRuns: false,
    presentation: {
      colours: false,
      columns: 100,
      interactive: false,
      isVerbose: false,
      isOwnProgram: true,
    },
    ...changes,
  };
}

export function createContext(directory: string) {
  return {
    directory,
    interruption: new Interruption(() => {}),
    version: "0",
    isWorthShrinking: async () => false,
    waitUntilAlone: async () => {},
  };
}

export async function runEcho(directory: string, file = "node.mjs", changes: Partial<PartTask> = {}) {
  const notices: string[] = [];
  const task = createTask(SHORT_ECHO, file, changes);
  const result = await runPart(
    task,
    createProgram(task.subject, { directory, notify: notifyOnStderr }),
    createContext(directory),
    (progress) => {
      if (progress.notice !== undefined) notices.push(progress.notice);
    },
  );
  if (result.kind !== "decided") throw new Error(`the part has ended as ${result.kind}`);
  const moves = (result.movedRuns ?? []).map(({ run, cause }) => `${run}: ${cause}`);
  return { outcome: result.verdict.outcome, moves, notices, report: result.report };
}

/** Runs a part in virtual time. `loadProcess` replaces the step that builds the program for real time. */
export async function runBesideStandIn(
  task: PartTask,
  directory: string,
  loadProcess: Program["loadProcess"],
) {
  const program = { ...createProgram(task.subject, { directory, notify: notifyOnStderr }), loadProcess };
  const { runs } = await makeRuns(task, program, createContext(directory), () => {});
  return runs;
}

export const forbidRealTime = () => Promise.reject(new Error("asked for real time"));

export const USES_LOCKS = writeEcho('await navigator.locks.request("count", () => {});');

/**
 * Only this node's first message is large. Its projected traffic exceeds the budget, but its actual traffic
 * does not.
 */
export const STARTS_HEAVILY = writeEcho(
  'if (count === 1) console.log(JSON.stringify({ src: dest, dest, body: { type: "pad", pad: "x".repeat(2 ** 24) } }));',
);
