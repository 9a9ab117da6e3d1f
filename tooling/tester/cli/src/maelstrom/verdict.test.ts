import { NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { writeRunWithoutGraphs } from "../../test/utils/corpus.ts";
import { recheck, renderRecheck } from "./recheck.ts";
import { renderMaelstromVerdict } from "./verdict.ts";

test.each([
  [0, "", "VALID    Maelstrom's verdict is valid (exit code 0)."],
  [1, "", "INVALID  Maelstrom's verdict is invalid (exit code 1)."],
  [2, "", "UNKNOWN  Maelstrom could not decide (exit code 2): there are no results."],
  [9, "", "FAILED   Maelstrom exited with code 9 before it reached a verdict; it printed nothing."],
  [
    254,
    "Unknown option",
    "FAILED   Maelstrom rejected the arguments (exit code 254):\n           Unknown option",
  ],
])("the exit code %i is explained", (code, outputTail, text) => {
  expect(renderMaelstromVerdict({ exit: { kind: "exited", code }, outputTail }, null, false)).toBe(text);
});

test("a run without a history gets a report, but no verdict", () => {
  const directory = createProject({ "run/jepsen.log": "" });
  expect(renderRecheck(recheck(`${directory}/run`, NO_OVERRIDES), directory, { colours: false })).toMatch(
    /^UNKNOWN +The run is incomplete\..* no operation of this workload was found/s,
  );
});

test("an unknown verdict is blamed on a missing gnuplot, and ours is not compared with it", () => {
  const directory = createProject({});
  writeRunWithoutGraphs(`${directory}/run`);
  const run = recheck(`${directory}/run`, NO_OVERRIDES);
  expect(renderMaelstromVerdict({ exit: { kind: "exited", code: 2 }, outputTail: "" }, run, false)).toContain(
    "it could not draw its graphs, because gnuplot is missing or failed",
  );
  expect(renderRecheck(run, directory, { colours: false }).replace(/\s+/g, " ")).toContain(
    "UNKNOWN: no verdict to compare with",
  );
});
