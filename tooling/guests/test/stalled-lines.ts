/** Reads from a recording where a node stood while a request waited. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Recorder } from "../src/record/recorder.ts";

/** Returns the text of each line at which n0 stood between the seconds 2 and 3, or after which its reader had ended. */
export function listStalledLines(recorder: Recorder, root: string): string[] {
  const wait = { node: "n0", from: 2e9, to: 3e9 };
  const executions = recorder.select({ messages: new Set(), visits: [], wait });
  const texts: string[] = [];
  for (const { file, line, facts } of executions.flatMap(({ lines }) => lines)) {
    const stall = facts.find((fact) => fact.kind === "stalled");
    if (stall === undefined) continue;
    const text = readFileSync(resolve(root, file), "utf8").split("\n")[line - 1]?.trim();
    texts.push(`${stall.hasEnded ? "ended after" : "stood at"} ${text}`);
  }
  return texts;
}
