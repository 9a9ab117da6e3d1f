/**
 * Why answers lack a fact that a client gave: the first place where it was dropped.
 *
 * 1. A node had it and does not show it (inside.ts).
 * 2. Messages told it, and all of them were lost (lost.ts).
 * 3. Somebody who had it never told it (untold.ts).
 *
 * What is inside a node, and what it leaves out of its messages, is explained by the same rules (rules.ts).
 */

import { type Cause, cause } from "./cause.ts";
import { whyInside } from "./inside.ts";
import { whyLost } from "./lost.ts";
import type { Explanation, Missing } from "./missing.ts";
import { RULES } from "./rules.ts";
import { whyUntold } from "./untold.ts";

export function whyMissing(missing: Missing): Explanation {
  const { origin, lacking } = missing;
  return (
    whyInside(missing) ??
    whyLost(missing) ??
    whyUntold(missing) ?? {
      // Where messages cannot be understood, the steps show at least which of them have the value in them.
      link: { kind: "lost", from: origin, to: lacking[0] ?? origin },
      ...allFrom(missing),
    }
  );
}

/** Fewer values may be the last ones by chance. */
const ENOUGH = 3;

/** What the missing values have in common, if anything. */
function allFrom({ knowledge, all }: Missing): Cause {
  if (all.every(({ value }) => value % 32 === 31)) return { claims: [], advice: RULES["all but 31"].advice };
  const number = Math.min(...all.map(({ value }) => value));
  const { length: count } = knowledge.facts.all.filter(({ value }) => value >= number);
  if (count < ENOUGH || count !== all.length || number === 0) return { claims: [] };
  return cause({ kind: "all from", number, count }, "Is there a limit, or is the end of a list cut off?");
}
