/** Every decision about a failed run comes from the checkers. A finding only explains, so none may be read. */
import { inVirtualTime, runAndJudge } from "@gossip-glomers/engine";
import { parseTestArguments } from "@gossip-glomers/engine/data";
import { broadcast, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { getFirstConditions } from "../src/attempts/attempt.ts";
import { readRealTimeFacts } from "../src/attempts/real-time-facts.ts";
import { readVirtualTimeFacts } from "../src/attempts/virtual-time-facts.ts";
import { PARTS } from "../src/challenges.ts";
import { examineRun, withLoad } from "../src/evidence.ts";
import { planRuns } from "../src/plan.ts";

type Read = (messages: number[]) => number[] | Promise<number[]>;

const options = parseTestArguments("-w broadcast --module any --node-count 1 --time-limit 12".split(" "));
const BUSY_MACHINE = { seconds: 30, latestMs: 900, starvedSeconds: 30 };

/** Runs a node whose reads pass through `read`. The outcome's findings throw. */
async function runUnexplained(read: Read) {
  function server(node: Node): void {
    const messages: number[] = [];
    node.serve(broadcast, {
      topology: () => {},
      broadcast: ({ message }) => void messages.push(Number(message)),
      read: async () => ({ messages: await read(messages) }),
    });
  }
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  Object.defineProperty(outcome.judged, "findings", {
    get() {
      throw new Error("a decision has read the findings");
    },
  });
  return { outcome, options, seed: 1, machineLoad: BUSY_MACHINE };
}

test.each<[symptom: string, read: Read, isProven: boolean, hasMissingReply: boolean]>([
  ["wrong-answer", (messages) => [...messages, -1], true, false],
  ["missing-update", (messages) => messages.slice(1), false, false],
  ["no-final-answer", () => new Promise(() => {}), true, true],
])(
  "a run with the symptom %s is judged without its findings",
  async (symptom, read, isProven, hasMissingReply) => {
    const run = await runUnexplained(read);
    const part = PARTS.find(({ id }) => id === "3a");
    if (part === undefined) throw new Error("3a is missing");
    for (const planned of planRuns(part, { hasProcessRun: true })) {
      const evidence = withLoad(examineRun(part, planned, run), run.outcome, BUSY_MACHINE);
      const attempt = { planned, conditions: getFirstConditions("real"), evidence, run };
      const facts = { hasFaults: false, mayHideRealIo: true, isEmulatedRuntime: true };
      const expected = { hasFailed: true, symptom, isProven, hasMissingReply };
      expect(readRealTimeFacts(part, attempt, { overlap: "none" })).toMatchObject(expected);
      expect(await readVirtualTimeFacts(part, attempt, facts)).toMatchObject(expected);
      expect(Boolean(evidence.cpuWait)).toBe(!isProven);
    }
  },
);
