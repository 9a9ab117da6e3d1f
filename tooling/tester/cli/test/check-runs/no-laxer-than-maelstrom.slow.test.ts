/**
 * A run that Maelstrom rejects is never valid by default, unless docs/reference/differences.md gives the reason.
 * The nightly test of the same name checks every broken node.
 */
import { checkRun } from "@gossip-glomers/engine/stored";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { runWithBothVerdicts } from "../utils/both-verdicts.ts";
import { CORPUS, listStoredCases } from "../utils/corpus.ts";
import { useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test("no stored run that Maelstrom rejects is valid by default", () => {
  const rejected = [MAELSTROM_RUNS, CORPUS]
    .flatMap(listStoredCases)
    .filter(
      ({ directory, settings }) =>
        checkRun(directory, { ...settings, maelstromCompat: true }, disk).valid === false,
    );
  const accepted = rejected.filter(
    ({ directory, settings }) =>
      checkRun(directory, { ...settings, maelstromCompat: false }, disk).valid === true,
  );
  expect(rejected).not.toHaveLength(0);
  expect(accepted.map(({ name }) => name)).toEqual([]);
});

test("a node that succeeds only once the final phase has removed the latency does not pass", async () => {
  const node = { workload: "echo", file: "impatient-echo.mjs", args: [] };
  const flags = "--node-count 1 --time-limit 5 --latency 200".split(" ");
  const verdicts = await runWithBothVerdicts(node, flags, createDirectory().path);
  expect(verdicts).toEqual({ byDefault: "unknown", asMaelstrom: "invalid" });
});
