/** Tests sweeping and shrinking with event-triggered kills, power losses and clock skew. */

import { phrase } from "@gossip-glomers/diagnostics";
import { parseTestArguments, splitShellWords, toTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { showsSameFailure } from "@gossip-glomers/runner/shrink/same-failure";
import { simplify } from "@gossip-glomers/runner/shrink/simplify";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories } from "../utils/glomers.ts";
import { SMALL_RUNS, STORE } from "../utils/wal-store.ts";
import { ANY_TIME, expectShown, readFindings, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

/** Skips the shrinker's search for smaller seeds, which takes a thousand runs. */
async function reduceToScript(again: string, variant: string, directory: string): Promise<readonly string[]> {
  const options = parseTestArguments(splitShellWords(again), [variant]);
  const subject = await resolveSubject(options.subject, directory);
  const found = await runTest(createBuiltInTest(subject, options, options.seed ?? 0));
  const trials = new Trials((outcome) => showsSameFailure(found.outcome, outcome), found, {
    ms: Number.POSITIVE_INFINITY,
  });
  const shrunk = await simplify(found, trials);
  return ["test", ...toTestArguments(shrunk.options), "--seed", String(shrunk.seed)];
}

test.each([
  [
    "reply-first",
    "kill",
    /kill n0 (after send|before write)/,
    "step-killed-at",
    {
      point: expect.toBeOneOf([
        expect.objectContaining({ when: "after", event: "send" }),
        expect.objectContaining({ when: "before", event: "write" }),
      ]),
    },
  ],
  [
    "no-sync",
    "power-loss",
    /power-loss n0/,
    "step-power-lost",
    { lost: expect.arrayContaining([expect.objectContaining({ path: "/data/log" })]) },
  ],
  [
    "no-directory-sync",
    "power-loss",
    /power-loss n0/,
    "step-power-lost",
    { lost: expect.arrayContaining([{ kind: "entry", path: "/data/log" }]) },
  ],
  ["trust-clock", "clock", /clock n0 [+-]/, "step-clock-skewed", {}],
] as const)(
  "%s is found with %s, and its shrunk script passes once it is fixed",
  async (bug, fault, line, id, params) => {
    const { path } = createDirectory();
    const search = ["--faults", fault, "--seeds", "30", "--max-failures", "1", "--budget", "0"];
    const sweep = await glomers(path, "sweep", ...STORE, ...SMALL_RUNS, ...search, "--", bug);
    expect(sweep.code).toBe(exitCode.invalid);

    const [, again = ""] = /^Again +glomers test (.*) -- \S+$/m.exec(sweep.out) ?? [];
    const script = await reduceToScript(again, bug, path);
    expect(script.join("\n")).toMatch(line);
    const { code, out } = await glomers(path, ...script, "--", bug);
    expect(code).toBe(exitCode.invalid);
    expectShown(out.replaceAll(/\s*\n[\s│]*/g, " "), await readFindings(path), id, { node: "n0", ...params });
    expect((await glomers(path, ...script)).code).toBe(exitCode.valid);
  },
);

test.each(["correct", "o-sync"])(
  "a log that POSIX keeps safe passes all three faults: %s",
  async (variant) => {
    const search = ["--faults", "kill,power-loss,clock", "--seeds", "8"];
    const { code, out } = await glomers(
      createDirectory().path,
      "sweep",
      ...STORE,
      ...SMALL_RUNS,
      ...search,
      "--",
      variant,
    );
    // In three runs, the only node is down for so long that a type of request succeeds only in the final phase.
    expect(out).toContain("8 seeds: 5 valid, 0 invalid, 0 unknown, 3 unavailable");
    expect(code).toBe(exitCode.valid);
  },
);

test("a node that cannot restart is reported with its power loss, and shrunk to a script", async () => {
  const search = ["--faults", "power-loss", "--seeds", "60", "--max-failures", "1", "--budget", "3600"];
  const args = ["sweep", ...STORE, ...SMALL_RUNS, ...search, "--", "trust-log"];
  const { out, err } = await glomers(createDirectory().path, ...args);
  expect(out).toMatch(/^Shrunk seed \d+ in \d+ runs: 1 node, 1 operation, 1 fault/m);
  const report = err.replaceAll(/\s+/g, " ");
  const restart = phrase("failed-in-restart", { node: "n0" });
  const powerLoss = phrase("step-power-lost", {
    node: "n0",
    point: { when: "before", event: "sync", type: null, occurrence: 1 },
    lost: [{ kind: "data", path: "/data/log", count: 1, isTorn: true }],
  });
  expect(report).toMatch(
    toPattern(restart, phrase("fault-before-restart", { at: ANY_TIME, step: powerLoss })),
  );
  expect(report).toMatch(/Again .* --at '\S+ power-loss n0/);
});
