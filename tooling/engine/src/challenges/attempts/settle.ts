/**
 * Applies the table of attempts to one run. The first unused rule whose sign shows in the attempt that counts
 * asks for another attempt. These hold for any signs, and `settle.test.ts` checks them:
 *
 * 1. Attempts end, because a run uses each rule at most once.
 * 2. No failure disappears without a named cause of ours, or a warning.
 * 3. A pass excuses a failure only if it got at least as far.
 * 4. Load never excuses a crash or a wrong answer, and never causes a failure.
 * 5. An attempt changes one thing.
 */
import type { RealTimeNeed } from "../../options/parsers.ts";
import type { Attempt, Cause, Conditions, Interference, Signs } from "./attempt.ts";
import { ATTEMPT_TABLE, applyRule, type Conclusion, type Rule } from "./table.ts";

/** The attempts at a run, in order. Each but the first is the one that `settle` has asked for. */
export type Attempts<A extends Attempt> = readonly [A, ...A[]];

export interface Settlement<A extends Attempt> {
  /** The attempt that counts. */
  readonly counted: A;
  /** The attempt to make next. The other fields are final once this is null. */
  readonly next: { readonly cause: Cause; readonly conditions: Conditions } | null;
  /** The failures that the counted attempt has replaced, in order. */
  readonly replaced: readonly Replacement<A>[];
  readonly interference: Interference | null;
}

export interface Replacement<A extends Attempt> {
  readonly failed: A;
  /** The cause that the next attempt did without. */
  readonly cause: Cause;
  /** False if the failure may be a bug that shows only at times. The user must then be warned of it. */
  readonly isExplained: boolean;
}

/** The answer that a rule has got. */
interface Answer {
  readonly repeat: Signs;
  readonly conclusion: Conclusion;
}

export function settle<A extends Attempt>([first, ...repeats]: Attempts<A>): Settlement<A> {
  const answers = new Map<Rule, Answer>();
  const replaced: Replacement<A>[] = [];
  let counted = first;
  for (const repeat of repeats) {
    const rule = findNextRule(counted, answers);
    if (rule === undefined) throw new Error("settle: no rule has asked for this attempt");
    const conclusion = rule.conclude(repeat.signs, counted.signs);
    answers.set(rule, { repeat: repeat.signs, conclusion });
    if (conclusion !== "replaces") continue;
    const isExplained = rule.isExplained?.(repeat.signs, counted.signs) === true;
    replaced.push({ failed: counted, cause: rule.cause, isExplained });
    counted = repeat;
  }

  const rule = findNextRule(counted, answers);
  const settled = { counted, next: null, replaced, interference: null };
  if (rule !== undefined)
    return { ...settled, next: { cause: rule.cause, conditions: applyRule(rule, counted) } };
  if (!counted.signs.hasFailed) return checkReach(settled);
  return { ...settled, interference: findInterference(counted, answers) };
}

export function describeInterference({ cause, reason }: Interference): string {
  return cause === "load" ? `the machine was too busy: ${reason}` : reason;
}

function findNextRule(counted: Attempt, answers: ReadonlyMap<Rule, Answer>): Rule | undefined {
  return listSuspectRules(counted, answers).find((rule) => !answers.has(rule));
}

function listSuspectRules(
  { signs, conditions }: Attempt,
  answers: ReadonlyMap<Rule, Answer>,
): readonly Rule[] {
  const isNodesOwn = [...answers.values()].some(({ conclusion }) => conclusion === "blames the node");
  if (isNodesOwn || !signs.hasFailed || signs.obstacle !== undefined) return [];
  return ATTEMPT_TABLE.filter((rule) => rule.hasSign(signs, conditions));
}

function findInterference(counted: Attempt, answers: ReadonlyMap<Rule, Answer>): Interference | null {
  if (counted.signs.obstacle !== undefined) return { cause: "stand-in", reason: counted.signs.obstacle };
  for (const rule of listSuspectRules(counted, answers)) {
    const answer = answers.get(rule);
    if (answer === undefined || answer.conclusion === "rules out" || rule.describe === undefined) continue;
    return { cause: rule.cause, reason: rule.describe(counted.signs, answer.repeat) };
  }
  const { copyGap } = counted.signs;
  return copyGap === undefined ? null : { cause: "partial copy", reason: copyGap };
}

/** A failure that the pass has not reached counts again, but its part is not judged. */
function checkReach<A extends Attempt>(settlement: Settlement<A>): Settlement<A> {
  const { counted: pass, replaced } = settlement;
  const { requests = 0 } = pass.signs;
  const unreached = replaced.findLast(({ failed }) => (failed.signs.failedAfter ?? 0) > requests);
  if (unreached === undefined) return settlement;
  const { failed, cause } = unreached;
  const repeat = cause === "stand-in" ? "a run as a process" : "a repeat";
  const counts = `${requests.toLocaleString("en-US")} of the ${failed.signs.failedAfter?.toLocaleString("en-US")}`;
  const reason = `${repeat} passed, but no node got more than ${counts} requests that led to the failure`;
  // The later failures belong to the repeat, and still need their warnings.
  const others = replaced.filter((other) => other !== unreached);
  return {
    ...settlement,
    counted: failed,
    replaced: others,
    interference: { cause, reason },
  };
}

/** The first run is the simplest, so if it moves to real time for any cause but the budget, its whole part moves. */
export function doesPartMove(cause: RealTimeNeed["cause"] | "crash", isFirstRun: boolean): boolean {
  return isFirstRun && cause !== "budget";
}

/**
 * Returns the conditions in which the next run of a part begins. A shortcut of real time that a repeat has dropped stays
 * dropped.
 *
 * @param start - the conditions in which the counted attempt's run began
 */
export function getNextConditions(start: Conditions, counted: Attempt, hasPartMoved: boolean): Conditions {
  const clock = hasPartMoved ? "real" : start.clock;
  return { ...counted.conditions, clock, control: null, hasBudget: start.hasBudget };
}
