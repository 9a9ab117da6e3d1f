import { checkEcho } from "@gossip-glomers/checkers";
import { runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { applyExperiments } from "./experiments.ts";

test("no finding blames a fault if the run fails without it", () => {
  const run = new RunBuilder();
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
  expect(stories.map(({ phrases }) => phrases.because[0]?.id)).toEqual([
    "fails-without-faults",
    "fails-without-faults",
  ]);
  expect(stories.flatMap(({ steps }) => steps).some(({ isGuilty }) => isGuilty)).toBe(false);
});
