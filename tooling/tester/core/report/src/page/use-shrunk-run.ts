import { parseTrace, type Run, runOfEvents } from "@gossip-glomers/trace";
import { useMemo } from "preact/hooks";
import type { ShrunkPage } from "../page-data.ts";
import { createSourceCorrector, type SourceCorrector } from "./sources.ts";

interface ShrunkRun {
  readonly run: Run;
  readonly correctSource: SourceCorrector;
}

/** Parses the trace of a shrunk run. */
export function useShrunkRun({ trace, data }: ShrunkPage): ShrunkRun {
  return useMemo(() => {
    const run = runOfEvents(parseTrace(trace).events);
    return { run, correctSource: createSourceCorrector(run, data.code) };
  }, [trace, data]);
}
