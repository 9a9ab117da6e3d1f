import * as sourceLines from "@gossip-glomers/runner/explain/source-lines";
import { vi } from "vitest";
import * as parts from "../../src/challenges/run/run-part.ts";

/**
 * For the rest of the current test, `challenges` does not store a pass, and no valid run is repeated to find the lines
 * that sent its messages. Together, those take longer than the run.
 */
export function skipPagesOfValidRuns(): void {
  const { runPart } = parts;
  vi.spyOn(parts, "runPart").mockImplementation((task, ...rest) =>
    runPart({ ...task, storesPassingRuns: false }, ...rest),
  );
  const { withSourceLines } = sourceLines;
  vi.spyOn(sourceLines, "withSourceLines").mockImplementation(async (run, ...rest) => {
    const isValid = run.outcome.kind === "judged" && run.outcome.judged.valid === true;
    return isValid ? run : withSourceLines(run, ...rest);
  });
}
