/** Extends the checks of a definition with a user's type guard. */

import { toText } from "../log/describe-error.ts";
import type { Check, Violation } from "../violation.ts";

/**
 * Runs `check`, and then `findViolation`, which calls the type guard. Like any check, the result never throws.
 * @param check The definition's own check, which establishes that the body is a `Body`.
 */
export function extendCheck<Body>(
  check: Check | null,
  findViolation: (body: Body) => Violation | null,
): Check {
  return (body) => {
    const violation = check?.(body);
    if (violation) return violation;
    try {
      return findViolation(body as Body);
    } catch (error) {
      return { path: "", message: `cannot be validated: the type guard threw ${toText(error)}` };
    }
  };
}
