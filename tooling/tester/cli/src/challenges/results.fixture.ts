import { decide, type Evidence, PARTS, type Part } from "@gossip-glomers/challenges";
import { type DecidedPart, EMPTY_REPORT, type Report } from "./part-result.ts";

export function getPart(id: string): Part {
  const found = PARTS.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`no part ${id}`);
  return found;
}

/** Returns the result of a part that has run only its official test. */
export function createResult(
  part: Part,
  facts: Partial<Evidence>,
  report: Partial<Report> = {},
): DecidedPart {
  const verdict = decide(part, [{ run: "official", status: "valid", problem: null, metrics: [], ...facts }]);
  return { kind: "decided", verdict, falseStart: null, report: { ...EMPTY_REPORT, ...report } };
}
