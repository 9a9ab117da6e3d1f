/** Loads the large parts of a page, which are compressed and not needed for the first screen. */
import type { StoryCase } from "@gossip-glomers/diagnostics";
import { parseTrace, type Run, runOfEvents } from "@gossip-glomers/trace";
import { readCompressedElement } from "../browser/compressed-element.ts";
import type { PageData } from "../page-data.ts";

export interface LoadedTrace {
  readonly run: Run;
  /** `cases[i]` lists the additional cases of finding `i`. */
  readonly cases: readonly (readonly StoryCase[])[];
}

export type EmbeddedTrace = LoadedTrace & Pick<PageData, "logs">;

export async function loadEmbeddedTrace(): Promise<EmbeddedTrace> {
  const [trace, cases, logs] = await Promise.all([
    readCompressedElement("trace"),
    readCompressedElement("cases"),
    readCompressedElement("untimed-logs"),
  ]);
  return { run: runOfEvents(parseTrace(trace).events), cases: JSON.parse(cases), logs: JSON.parse(logs) };
}
