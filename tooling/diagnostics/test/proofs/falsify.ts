/** Claims that say almost the same as one, with one thing changed in each. */
import type { Claim } from "../../src/wording/claim.ts";

export function falsify(claim: Claim): readonly Claim[] {
  return Object.entries(claim).flatMap(([name, part]) =>
    changed(name, part).map((other) => ({ ...claim, [name]: other })),
  );
}

function changed(name: string, part: unknown): readonly unknown[] {
  if (name === "oddity") return ["nonmonotonic-send", "empty-transaction-graph", "nothing-polled", "circle"];
  if (name === "wrong") return [{ ...Object(part), found: "999" }];
  if (typeof part === "number") return [part + 1, 0];
  if (typeof part === "boolean") return [!part];
  if (Array.isArray(part) && name !== "messages") return [[...part, "n99"]];
  if (typeof part !== "string") return [];
  if (name === "request") return ["another"];
  return /^[cn]\d+$/.test(part) ? [`${part[0]}99`] : /^\d+$/.test(part) ? ["999"] : [];
}
