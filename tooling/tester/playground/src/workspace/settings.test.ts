import { planRuns } from "@gossip-glomers/challenges";
import { parseTestArguments, shellQuote, splitShellWords } from "@gossip-glomers/engine";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { getOfficialOptions, getPart, getStep, STEPS } from "../lessons/steps.ts";
import { getOption, hasPartitions, withPartition } from "./options.ts";
import {
  getSetting,
  listExcessiveSettings,
  parseSetting,
  SETTINGS,
  type Setting,
  withSetting,
} from "./settings.ts";
import { createWorkspace, type RunSettings } from "./workspace.ts";

function findSetting(label: string): Setting {
  const setting = SETTINGS.find((candidate) => candidate.label === label);
  if (setting === undefined) throw new Error(`there is no setting ${label}`);
  return setting;
}

/** The settings of every run that the page itself can show. */
const BUILT_IN_SETTINGS: readonly RunSettings[] = STEPS.flatMap((step) => [
  createWorkspace(step),
  ...planRuns(getPart(step)).map(({ args }) => ({ options: args.map(shellQuote).join(" "), seed: 1 })),
]);

test.each(SETTINGS)("$label accepts only whole numbers in its range", (setting) => {
  const { min, max } = setting;
  expect([`${min}`, ` ${max} `].map((text) => parseSetting(text, setting))).toEqual([min, max]);
  for (const text of [
    `${min - 1}`,
    `${max + 1}`,
    "99999999999",
    "",
    " ",
    "abc",
    "1.5",
    "1e1",
    "0x2",
    "2 3",
  ]) {
    expect(parseSetting(text, setting), text).toBeNull();
  }
});

test("the page's own runs are within the ranges", () => {
  expect(BUILT_IN_SETTINGS.filter((settings) => listExcessiveSettings(settings).length > 0)).toEqual([]);
});

test("the engine accepts the options after any changes within the ranges", async () => {
  const change = fc
    .constantFrom(...SETTINGS)
    .chain((setting) => fc.tuple(fc.constant(setting), fc.integer({ min: setting.min, max: setting.max })));
  await fc.assert(
    fc.property(fc.constantFrom(...BUILT_IN_SETTINGS), fc.array(change), (initial, changes) => {
      let settings = initial;
      for (const [setting, value] of changes) {
        settings = withSetting(settings, setting, value);
        expect(getSetting(settings, setting)).toBe(value);
        parseTestArguments([...splitShellWords(settings.options), "--module", "server.ts"]);
      }
    }),
    { numRuns: 500 },
  );
});

test.each([
  ["Nodes", 9, "2-6s cut n0 n3"],
  ["Nodes", 3, "2-6s cut n0"],
  ["Nodes", 1, null],
  ["Duration", 6, "2-6s cut n0 n3"],
  ["Duration", 1, "0.2-0.6s cut n0 n3"],
])("with %s at %d, the partition of 3c is %j", (label, value, partition) => {
  const { options } = withSetting(createWorkspace(getStep("3c")), findSetting(label), value);
  expect(getOption(options, "--at")).toBe(partition);
});

test.each(["n2", "n0 n1", "n2->n3 n3->n2"])("a cut of %s survives a change to two nodes and back", (cut) => {
  const initial = { options: `--node-count 5 --time-limit 10 --at '2-6s cut ${cut}'`, seed: 1 };
  const small = withSetting(initial, findSetting("Nodes"), 2);
  const restored = withSetting(small, findSetting("Nodes"), 5);
  expect(getOption(small.options, "--at")).toBe("2-6s cut n1");
  expect(getOption(restored.options, "--at")).toBe("2-6s cut n1");
});

test("the controls know an official test's random partitions, and do not guess its latency", () => {
  const options = getOfficialOptions(getStep("2"));
  expect(hasPartitions(options)).toBe(true);
  expect(withPartition(options, null)).not.toContain("partition");
  expect(getSetting({ options, seed: 1 }, findSetting("Latency"))).toBeNull();
});

test("a higher latency lengthens the recovery, and changing it back restores the options", () => {
  const { options, seed } = createWorkspace(getStep("3b"));
  const slow = withSetting({ options, seed }, findSetting("Latency"), 400);
  expect(Number(getOption(slow.options, "--recovery"))).toBe(Number(getOption(options, "--recovery")) + 2);
  expect(withSetting(slow, findSetting("Latency"), 20)).toEqual({ options, seed });
});
