import { join } from "node:path";
import { checkEcho, checkLinearizableByKey, checkSetFull } from "@gossip-glomers/checkers";
import { runOfEvents } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { judgeAndDiagnose } from "../../test/checkers-with-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { applyExperiments } from "./experiments.ts";

test("no finding blames a fault if the run fails without it", () => {
  const run = new RunBuilder();
  // One success keeps the two failing types in separate findings.
  run.reply(run.call("n2", { type: "status" }), { type: "status_ok" });
  const calls = ["echo", "ping"].map((type, index) => {
    const call = run.call(`n${index}`, { type });
    run.drop(run.sendInFlight(`n${index}`, "n2", { type: "forward", msg_id: 1 }));
    return call;
  });
  run.timeOut(...calls);
  const findings = run.diagnose(checkEcho).filter(({ kind }) => kind === "never-ok");
  const experiments = {
    withoutFaults: "failed",
    reproduced: ["never-ok"],
    needed: [],
    unofficial: [],
    withoutPreemption: null,
  } as const;
  const stories = applyExperiments(runOfEvents(run.events), findings, experiments).map(({ story }) => story);
  const because = [{ id: "fails-without-faults" }];
  expect(stories.map(({ phrases }) => phrases)).toMatchObject([{ because }, { because }]);
  expect(stories.flatMap(({ steps }) => steps).some(({ isRootCause }) => isRootCause)).toBe(false);
});

test.each([
  { story: "broadcast--reuses-the-id-of-its-sender", mentionsPartitions: false },
  { story: "broadcast--told-once", mentionsPartitions: true },
])("partitions are named only if the network lost the value: $story", ({ story, mentionsPartitions }) => {
  const run = runOfEvents(readTrace(join(import.meta.dirname, "../../test/stories", story)).events);
  const { findings } = judgeAndDiagnose(run, checkSetFull, { availability: null, maelstromCompat: false });
  const experiments = {
    withoutFaults: "passed",
    needed: ["partition"],
    unofficial: [],
    withoutPreemption: null,
  } as const;
  const [first] = applyExperiments(run, findings, experiments);
  expect(first?.phrases.details.some(({ id }) => id === "passes-without-faults")).toBe(mentionsPartitions);
});

test("partitions are named if they led to a false reply, although the diagram shows no lost message", () => {
  const story = join(import.meta.dirname, "../../test/stories/lin-kv--refused-forward-is-duplicated");
  const run = runOfEvents(readTrace(story).events);
  const options = { availability: null, maelstromCompat: false };
  const { findings } = judgeAndDiagnose(run, checkLinearizableByKey, options);
  const experiments = {
    withoutFaults: "passed",
    needed: ["partition"],
    unofficial: [],
    withoutPreemption: null,
  } as const;
  const [first] = applyExperiments(run, findings, experiments);
  expect(first?.phrases.details.map(({ id }) => id)).toContain("passes-without-faults");
});

test("a rerun without a verdict does not clear the faults", () => {
  const story = join(import.meta.dirname, "../../test/stories/broadcast--told-once");
  const run = runOfEvents(readTrace(story).events);
  const { findings } = judgeAndDiagnose(run, checkSetFull, { availability: null, maelstromCompat: false });
  const experiments = {
    withoutFaults: "undecided",
    needed: [],
    unofficial: [],
    withoutPreemption: null,
  } as const;
  const [first] = applyExperiments(run, findings, experiments);
  expect(first?.story.because).toBe(findings[0]?.story.because);
  expect(first?.story.quotes).toContain("In a healthy cluster, the same run has no verdict.");
});
