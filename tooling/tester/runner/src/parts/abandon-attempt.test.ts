import { setImmediate } from "node:timers/promises";
import {
  type AttemptFacts,
  type Conditions,
  getFirstConditions,
  PARTS,
  planRuns,
} from "@gossip-glomers/challenges";
import { createCrashedOutcome, parseTestArguments } from "@gossip-glomers/engine";
import { assert, expect, it } from "vitest";
import { createBuiltInTest } from "../run/test.ts";
import { executePlan, type MadeAttempt, type PlaceInPlan, type Runner } from "./execute-plan.ts";

const TEST = createBuiltInTest(
  { kind: "function", server() {} },
  parseTestArguments(["-w", "echo", "--bin", "node", "--node-count", "1"]),
  1,
);

/** Makes an official run that fails with `facts`, and reports on that attempt when its retry begins. */
async function retry(first: Conditions, facts: AttemptFacts) {
  let trace: WeakRef<object> | undefined;
  const observed = { isFreed: false, isSaved: false };

  function createAttempt({ planned }: PlaceInPlan, conditions: Conditions, facts: AttemptFacts): MadeAttempt {
    const outcome = createCrashedOutcome([{ kind: "log", at: 0, node: "n0", line: "" }], "too much");
    trace ??= new WeakRef(outcome.events);
    const run = { ...TEST, outcome, again: "", machineLoad: null, omitsSourceLines: false, files: [] };
    function save(): string {
      observed.isSaved = run.outcome.events.length > 0;
      return "folder";
    }
    const evidence = { run: planned.name, status: "crashed", problem: "crash", metrics: [] } as const;
    return { run, save, close() {}, planned, conditions, facts, evidence };
  }
  const runner: Runner = {
    // Wait a turn, because a `WeakRef` keeps its target alive during the turn that created it.
    begin: (position, conditions) => setImmediate(createAttempt(position, conditions, facts)),
    async repeat(position, { conditions }) {
      observed.isFreed = trace?.deref() === undefined;
      return createAttempt(position, conditions, { hasFailed: true });
    },
    async close() {},
  };
  const part = PARTS.find(({ id }) => id === "1");
  assert(part !== undefined);
  await executePlan({
    part,
    plan: planRuns(part, { isOfficialOnly: true }),
    conditions: first,
    openRunner: async () => runner,
    directory: ".",
    signal: new AbortController().signal,
    notify() {},
  });
  return observed;
}

const delayed: AttemptFacts = { hasFailed: true, wait: "900 ms" };

it.each<[what: string, first: Conditions, facts: AttemptFacts]>([
  [
    "is rerun in real time",
    getFirstConditions("virtual", true),
    { hasFailed: true, realTimeNeed: { cause: "budget", reason: "too much" } },
  ],
  ["is repeated alone", getFirstConditions("real"), delayed],
])("an attempt is stored and freed before its run %s", async (_, first, facts) => {
  expect(await retry(first, facts)).toEqual({ isFreed: true, isSaved: true });
});

it("an attempt keeps its trace if its failure may stand after the retry", async () => {
  const observed = await retry(getFirstConditions("real"), { ...delayed, failedAfter: 30 });
  expect(observed).toEqual({ isFreed: false, isSaved: false });
});
