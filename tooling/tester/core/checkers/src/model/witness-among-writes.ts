/**
 * Finds contradictory operations among many concurrent writes, where witness.ts runs out of steps.
 *
 * That search lets every other operation be omitted, which multiplies the states by two for each. This one
 * treats every other update as an indeterminate write, which the register search tries only if somebody reads
 * its value. That allows more orders, so it finds a witness mainly if the values are unique.
 */
import { identityOf } from "../datum/identity.ts";
import type { RegisterOp } from "../linearizability/register-op.ts";
import { searchLinearization } from "../linearizability/strategy.ts";
import { minimize } from "./witness.ts";

/** Only this many of the latest operations may be part of the witness. */
const MAX_CANDIDATES = 200;

const TRIAL_STEPS = 50_000;

/**
 * Returns a minimal set of operations that contradict each other, whichever others took effect. They are in
 * invocation order. Returns null if it finds none.
 *
 * @param blocked the operation whose completion makes the history non-linearizable
 */
export function findWitnessAmongWrites<Op extends RegisterOp>(
  ops: readonly Op[],
  blocked: Op,
): readonly Op[] | null {
  // A failed cas observes any value but one, so every write would be relevant to it.
  if (blocked.excluded !== undefined) return null;
  const relevant = ops.filter(({ invokedAt }) => invokedAt < blocked.completedAt);
  const candidates = relevant
    .filter(({ completedAt, excluded }) => completedAt < blocked.completedAt && excluded === undefined)
    .sort((a, b) => b.completedAt - a.completedAt)
    .slice(0, MAX_CANDIDATES);
  const observed = new Set([blocked, ...candidates].map(({ expected = null }) => identityOf(expected)));
  const suppliers = relevant.filter(
    ({ written }) => written !== undefined && observed.has(identityOf(written)),
  );

  function runTrial(chosen: readonly Op[]): boolean | null {
    const required = new Set([blocked, ...chosen]);
    const others = suppliers.filter((op) => !required.has(op)).map(toIndeterminateWrite);
    const trial = [...required, ...others].sort(compareInvocations);
    const { valid } = searchLinearization(trial, { configurations: TRIAL_STEPS });
    return valid === "unknown" ? null : !valid;
  }

  const needed = runTrial(candidates) === true ? minimize(candidates, runTrial) : null;
  return needed && [...needed, blocked].sort(compareInvocations);
}

function toIndeterminateWrite({ written, invokedAt }: RegisterOp): RegisterOp {
  return { expected: undefined, written, invokedAt, completedAt: Number.POSITIVE_INFINITY };
}

function compareInvocations(a: RegisterOp, b: RegisterOp): number {
  return a.invokedAt - b.invokedAt;
}
