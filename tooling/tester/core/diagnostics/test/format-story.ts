/** Prints a story for comparison in tests: the headline, the cause, and one line for each step. */
import type { Finding } from "../src/finding/finding.ts";

export function formatStory({ story: { headline, because, steps } }: Finding): string {
  const lines = steps.map(({ at, role, sentence, isWrong, isRootCause }) => {
    const marks = `${isWrong === true ? " ✗" : ""}${isRootCause === true ? " ←" : ""}`;
    return `${(at / 1e9).toFixed(3)} ${role}: ${sentence}${marks}`;
  });
  return [headline, ...(because === "" ? [] : [because]), ...lines].join("\n");
}
