/** For each step, the nodes that do what its last hints say, and nothing more. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { getGuide } from "../../src/lessons/guides.ts";
import { getSolution } from "../../src/lessons/sources.ts";
import { getPart, type Step } from "../../src/lessons/steps.ts";
import { type Edit, editStarter } from "../run-in-node.ts";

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

/** Returns the starter code with the edits of the playground's last hint. */
export function followGuide(step: Step): string {
  const { api, solution } = getGuide(step);
  const listEdits = EDITS_BY_STEP[step.id];
  // The other hints show only the core of a longer rewrite.
  if (listEdits === undefined) return getSolution(step);
  return editStarter(step.id, ...listEdits(solution.code ?? "", api.code ?? ""));
}

/** Returns the node that follows the terminal's last hint. Its comments quote the hint's steps. */
export function followOutline(step: Step): string {
  const source = readFileSync(join(import.meta.dirname, `outlines/${getPart(step).challenge}.ts`), "utf8");
  return `${source}\nexport const server = server${step.id};\n`;
}
