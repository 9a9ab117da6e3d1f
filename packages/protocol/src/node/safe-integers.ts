/**
 * Finds the integers that `JSON.parse` may have rounded. 9007199254740993 parses as 9007199254740992, so a
 * node that stored it would acknowledge one value and return another.
 */
import type { Violation } from "../definition.ts";

/** A node checks a request's depth first, which bounds the recursion. */
export function findUnsafeInteger(value: unknown): Violation | null {
  if (typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
    return { path: "", message: `must be within ±${Number.MAX_SAFE_INTEGER}, or it would be rounded` };
  }
  if (typeof value !== "object" || value === null) return null;
  for (const [key, child] of Object.entries(value)) {
    const violation = findUnsafeInteger(child);
    if (violation === null) continue;
    const segment = key.replaceAll("~", "~0").replaceAll("/", "~1");
    return { ...violation, path: `/${segment}${violation.path}` };
  }
  return null;
}
