/**
 * Each step must accept its reference solution, and reject a plausible wrong solution for the right reason.
 */

import { phrase } from "@gossip-glomers/diagnostics";
import { ANY_WORD, regex, toPattern } from "@gossip-glomers/diagnostics/testing";
import { expect, test } from "vitest";
import { followGuide, followOutline } from "../../test/course/hint-nodes.ts";
import { FULL_MESH, WRONG_SOLUTIONS } from "../../test/expected-failures.ts";
import { type Edit, editSolution, runWorkspace } from "../../test/run-in-node.ts";
import { getNumberOption, withOption } from "../workspace/options.ts";
import { createWorkspace } from "../workspace/workspace.ts";
import { describeFailure, type GradingRun, gradeStep, mayPass } from "./grading.ts";
import { getStep, STEPS } from "./steps.ts";

/** Keeps the suite quick: about a tenth of an official test, or a thousand operations. */
function shorten(options: string): string {
  return withOption(options, "--time-limit", getNumberOption(options, "--rate", 0) >= 1000 ? "1" : "2");
}

/** Grades with the short run, the extra tests and one shortened official test. Stops at the first failure. */
async function grade(
  stepId: string,
  code: string,
  baseline?: string,
): Promise<{ failure: string | null; warning: string | null; condition: string | undefined }> {
  const step = getStep(stepId);
  const workspace = { ...createWorkspace(step), code, baseline };
  function execute({ planned, options, seed }: GradingRun) {
    const settings = { options: planned?.kind === "official" ? shorten(options) : options, seed };
    return runWorkspace({ ...workspace, ...settings }, { isGrading: true, planned });
  }
  const result = await gradeStep(step, execute, [1]);
  if (result === null) throw new Error("the grading was cancelled");
  const { failure, warning } = result;
  return {
    failure: failure?.headline ?? null,
    warning: warning?.headline ?? null,
    condition: failure?.condition?.id,
  };
}

test.each(STEPS)("step $id accepts its solution", async ({ id }) => {
  expect(await grade(id, editSolution(id))).toEqual({ failure: null, warning: null });
});

test.each(STEPS)("the short run of step $id accepts the nodes that follow the last hints", async (step) => {
  for (const code of [followGuide(step), followOutline(step)]) {
    const workspace = { ...createWorkspace(step), code };
    const response = await runWorkspace(workspace, { isGrading: true });
    expect(mayPass(workspace, response), describeFailure(response) ?? "").toBe(true);
  }
});

test.each(STEPS)("step $id accepts a node that follows its last hint", { tags: "nightly" }, async (step) => {
  expect((await grade(step.id, followGuide(step))).failure).toBeNull();
});

test.each(STEPS)(
  "step $id accepts a node that follows the terminal's last hint",
  { tags: "nightly" },
  async (step) => {
    expect((await grade(step.id, followOutline(step))).failure).toBeNull();
  },
);

test.each(WRONG_SOLUTIONS)(
  "step $step rejects a node that $mistake",
  async ({ step, edits, failure, condition }) => {
    expect(await grade(step, editSolution(step, ...edits))).toMatchObject({
      failure: expect.stringMatching(failure),
      condition,
    });
  },
);

test.each<[step: string, habit: string, edit: Edit, warning: RegExp]>([
  ["4", "does not await the update", ["await kv.update", "kv.update"], /acknowledged before seq-kv/],
  [
    "6c",
    "sends a message per key",
    [
      "peers) node.sendUntilAcknowledged(peer, replicate, commit);",
      "peers) for (const write of buffer) node.sendUntilAcknowledged(peer, replicate, { ...commit, writes: [write] });",
    ],
    toPattern(phrase("txn-read-skew", { node: ANY_WORD, key: ANY_WORD, missedKey: ANY_WORD })),
  ],
])("step %s only warns a node that %s, as the challenge's page allows it", async (step, _, edit, warning) => {
  expect(await grade(step, editSolution(step, edit))).toEqual({
    failure: null,
    warning: expect.stringMatching(warning),
  });
});

test.each([
  [
    "has the same code",
    "5c",
    "5c",
    /^This node is not more efficient than 5b: .* in 5b, which ran the same code\.$/,
  ],
  ["sends more messages", "5b", "5c", /^This node is not more efficient than 5b: .* in 5b\.$/],
])("step 5c only warns a node that %s, as the terminal does", async (_, solution, baseline, warning) => {
  expect(await grade("5c", editSolution(solution), editSolution(baseline))).toEqual({
    failure: null,
    warning: expect.stringMatching(warning),
  });
});

test("a node that throws now and then passes, and the warning has the line", async () => {
  const code = `setTimeout(() => null.length, 6_000);\n${editSolution("1")}`;
  expect(await grade("1", code)).toEqual({ failure: null, warning: expect.stringMatching(/^Line 1 threw/) });
});

test("step 3e warns a node that sends old numbers again", async () => {
  const { warning } = await grade("3e", editSolution("3e", ["batches.clear();", ""]));
  expect(warning).toMatch(/again, more than a second after it had arrived/);
});

test("a limit that only the short run misses is left to the official test", async () => {
  const step = getStep("3e");
  const workspace = {
    ...createWorkspace(step),
    code: editSolution("3e", ...FULL_MESH, ["batches.clear();", ""]),
  };
  const response = await runWorkspace(workspace);
  expect(describeFailure(response)).toMatch(/messages per operation; the limit is 20/);
  expect(mayPass(workspace, response)).toBe(true);
  const metrics = [
    ["msgs/op", 17],
    ["median latency", 1],
    ["max latency", 1],
  ] as const;
  const result = await gradeStep(step, async ({ planned }) =>
    planned === null
      ? response
      : { ...response, evidence: { run: planned.name, status: "valid", problem: null, metrics } },
  );
  expect(result?.failure).toBeNull();
});

test("a narrow pass gets the terminal's warning", async () => {
  const step = getStep("3e");
  const response = await runWorkspace({ ...createWorkspace(step), code: editSolution("3e") });
  const metrics = [
    ["msgs/op", 19],
    ["median latency", 1],
    ["max latency", 1],
  ] as const;
  const result = await gradeStep(step, async ({ planned }) =>
    planned === null
      ? response
      : { ...response, evidence: { run: planned.name, status: "valid", problem: null, metrics } },
  );
  expect(result).toMatchObject({
    failure: null,
    warning: { headline: "19 messages per operation are close to the limit of 20." },
  });
});

test("every step has a wrong solution", () => {
  expect(new Set(WRONG_SOLUTIONS.map(({ step }) => step))).toEqual(new Set(STEPS.map(({ id }) => id)));
});

test("step 3c finds an acknowledgement that ends all resending to its sender, in the rolling partition", async () => {
  const step = getStep("3c");
  const code = editSolution(
    "3c",
    ["function sendUntilAcknowledged", "const timers = [];\nfunction sendUntilAcknowledged"],
    ["resending.cancel()", "timers.forEach(([peer, timer]) => peer === neighbour && timer.cancel())"],
    [/const resending.*/, "timers.push([neighbour, node.every(1_000, send)]);"],
  );
  const workspace = { ...createWorkspace(step), code };
  const result = await gradeStep(step, ({ planned, options, seed }) => {
    // Use the correct solution in earlier runs, because they might catch the mistake by chance.
    const graded =
      planned?.name === "rolling partition" ? workspace : { ...workspace, code: editSolution("3c") };
    return runWorkspace({ ...graded, options, seed }, { isGrading: true, planned });
  });
  expect(result?.failure?.run.planned?.name).toBe("rolling partition");
});

test("step 4 says that a cas has found no key, and gives no advice for a read", async () => {
  const code = editSolution("4", [
    /await kv\.update.*/,
    'await kv.cas("total", await kv.readOr("total", 0), delta);',
  ]);
  const response = await runWorkspace({ ...createWorkspace(getStep("4")), code });
  const missingKey = phrase("key-not-found", {
    node: ANY_WORD,
    service: "seq-kv",
    type: "cas",
    key: { json: '"total"' },
  });
  const cause = regex`^${missingKey}$`;
  expect(response.kind === "finished" && response.data.findings[0]?.story.because).toMatch(cause);
});
