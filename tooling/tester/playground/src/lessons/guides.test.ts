import { expect, test } from "vitest";
import { type Edit, editStarter, runStep } from "../../test/run-in-node.ts";
import { describeFailure } from "./grading.ts";
import { getGuide } from "./guides.ts";
import { getSolution } from "./sources.ts";
import { STEPS } from "./steps.ts";

/**
 * For each step, the edits that its last hint describes. `code` comes from the last hint, and `apiCode` from
 * the previous hint.
 */
const EDITS_BY_STEP: Readonly<Record<string, (code: string, apiCode: string) => readonly Edit[]>> = {
  "1": () => [['"hello"', "request.echo"]],
  "2": (code) => [[/return .*/, code]],
  "3a": (code) => [[/\/\/ Returning .*/, code]],
  "3b": (code) => [
    ["node.serve", "let neighbours: readonly string[] = [];\nnode.serve"],
    [/topology\(\) \{.*(?=read\(\))/s, code],
  ],
  "3c": (code) => [
    [/node\.send.*/, "sendUntilAcknowledged(neighbour, message);"],
    ["node.serve", `${code}\nnode.serve`],
  ],
  "3d": (code) => [[/neighbours = topology.*/, code]],
  "3e": (code, apiCode) => [
    ["type Node }", "message, type Node }"],
    ["export", `${apiCode}\nexport`],
    [/if \(seen\.has.*?\n {6}\}/s, "receive(message, src);"],
    ["node.serve", `${code}\nnode.serve`],
  ],
  "4": (code) => [[/const total.*\n.*/, code]],
  "5a": (code) => [[/return \{ offset:.*/, code]],
  "6a": (code) => [[/if \(current.*\n.*/, code]],
  "6b": (code, apiCode) => {
    const [sending = "", receiving = ""] = code.split("// Before node.serve:");
    return [
      ["type Node,", "message, type Node,"],
      ["export", `${apiCode}\nexport`],
      ['results.push(["w"', `${sending}results.push(["w"`],
      ["node.serve", `${receiving}\nnode.serve`],
    ];
  },
  "6c": (code, apiCode) => {
    const [sending = "", receiving = ""] = code.split("// Instead of the old node.on:");
    return [
      [/const replicate.*/, apiCode],
      [/node\.on\(.*?\n {2}\}\);/s, receiving],
      [/for \(const peer.*/, "writes.push(write);"],
      ["const results", "const writes: Write[] = [];\nconst results"],
      ["return { txn", `${sending}return { txn`],
    ];
  },
};

test.each(STEPS)("the last hint of step $id leads to a node that passes", async (step) => {
  const { api, solution } = getGuide(step);
  const code = solution.code ?? "";
  const listEdits = EDITS_BY_STEP[step.id];
  if (listEdits === undefined) {
    // The hint shows only the core of a longer rewrite.
    const withoutIndentation = (text: string): string => text.replace(/^ +/gm, "");
    expect(withoutIndentation(getSolution(step))).toContain(withoutIndentation(code));
    return;
  }
  const edited = editStarter(step.id, ...listEdits(code, api.code ?? ""));
  expect(describeFailure(await runStep(step.id, edited))).toBeNull();
});
