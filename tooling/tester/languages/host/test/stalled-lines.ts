/** Uses a recording to find the lines where a node was stuck while a request waited. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Recorder } from "../src/record/recorder.ts";

/**
 * Returns the source lines where n0 was stuck between 2 s and 3 s. Also includes a line if the reader thread
 * exited after it.
 */
export function listStalledLines(recorder: Pick<Recorder, "select">, root: string): string[] {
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
