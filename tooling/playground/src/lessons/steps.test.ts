/** All steps in the engine of the page, without a browser: how each begins, and how it is solved. */
import { expect, test } from "vitest";
import { examOf, missedIn, shortfallOf } from "../exam.ts";
import { withOption } from "../options.ts";
import { orderOf } from "../order.ts";
import { freshWork, type Work } from "../work.ts";
import type { Order } from "../worker/outcome.ts";
import { run } from "../worker/run.ts";
import { solutionOf } from "./nodes.ts";
import { stepOf, steps } from "./steps.ts";

/** What the run of a step's first node is said to suffer from, or which limit it breaks. */
const FAULTS: { readonly [step: string]: RegExp } = {
  "1": /echoed .* as "hello"/,
  "2": /gave out the same id/,
  "3a": /never showed the number \d+, although it was acknowledged/,
  "3b": /never heard of \d+/,
  "3c": /never heard of \d+/,
  "3d": /messages per operation; the limit is 30\. 80 of the 178 operations added a value/,
  "3e": /messages per operation; the limit is 20.* Each message carried one value/,
  "4": /but the adds sum to/,
  "5a": /offset/,
  "5b": /offset/,
  "5c": /messages per operation; (the limit is|you need less than) the [\d.]+ of step 5b/,
  "6a": /has no value/,
  "6b": /failed, though every one must succeed/,
  "6c": /half a transaction/,
};

async function shortfall(work: Work, change: Partial<Order> = {}): Promise<string | null> {
  const order = orderOf(work);
  if ("text" in order) throw new Error(order.text);
  const outcome = await run({ ...order, ...change }, () => {});
  const missed = missedIn(outcome);
  return missed === null ? shortfallOf(outcome) : `${missed.headline} ${missed.because}`;
}

/** A tenth of its length, or a thousand operations, is enough for a node that is right. */
const shorter = (options: string): string =>
  withOption(options, "--time-limit", options.includes("--rate 1000") ? "1" : "2");

test.each(steps)("$id $title", async (step) => {
  expect(await shortfall(freshWork(step))).toMatch(FAULTS[step.id] ?? /^$/);
  const official = examOf(step).find(({ hardship }) => hardship === null);
  if (official === undefined) throw new Error("there is no official run");
  const { options, seed } = official;
  const work = { step: step.id, code: solutionOf(step), options: shorter(options), seed };
  expect(await shortfall(work, { isExam: true })).toBeNull();
});

test.each(["3d", "3e"])(
  "a node that says everything once is fast in %s, and loses values in a cut",
  async (id) => {
    const step = stepOf(id);
    const [cut] = step === null ? [] : examOf(step);
    if (step === null || cut === undefined) throw new Error(`there is no step ${id}`);
    const code = solutionOf(step).replace("await node.rpc(", "node.send(");
    expect(await shortfall({ ...freshWork(step), code })).toBeNull();
    const { options, seed } = cut;
    expect(await shortfall({ step: id, code, options, seed }, { isExam: true })).toMatch(
      /never heard of \d+, although it was acknowledged/,
    );
    expect(await shortfall({ step: id, code: solutionOf(step), options, seed }, { isExam: true })).toBeNull();
  },
);

test("step 3e is solved by doing what the comments in its first node say", async () => {
  const step = stepOf("3e");
  if (step === null) throw new Error("there is no step 3e");
  const work = freshWork(step);
  const code = work.code
    .replace(/for .*\[message\]\);/, "waiting.push(message);")
    .replace(/\/\/ 1\. .*/, "for (const other of node.peers) tell(other, waiting);\nwaiting = [];");
  expect(await shortfall({ ...work, code })).toBeNull();
});

test("a list that is never emptied is told of, and not the time for which it is collected", async () => {
  const step = stepOf("3e");
  if (step === null) throw new Error("there is no step 3e");
  const code = solutionOf(step).replace("    waiting = [];\n", "");
  expect(await shortfall({ ...freshWork(step), code })).toMatch(
    /n\d+ sent \d+ to n\d+ in \d messages\. Is waiting replaced by a new list after sending\?/,
  );
});

test("a counter that syncs before it reads and writes still loses adds, and does not solve step 4", async () => {
  const step = stepOf("4");
  const [slow] = step === null ? [] : examOf(step);
  if (step === null || slow === undefined) throw new Error("there is no step 4");
  const code = freshWork(step).code.replace("const total =", "await store.sync();\nconst total =");
  const work = { step: step.id, options: slow.options, seed: slow.seed };
  expect(await shortfall({ ...work, code }, { isExam: true })).toMatch(/but the adds sum to/);
  expect(await shortfall({ ...work, code: solutionOf(step) }, { isExam: true })).toBeNull();
});
