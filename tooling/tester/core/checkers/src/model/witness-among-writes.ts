/**
 * Finds a witness (a few operations that contradict each other) in a register history with many concurrent
 * writes.
 *
 * witness.ts runs out of steps on such a history, because it makes every other operation optional, and each
 * optional operation doubles the number of states. Here we turn every other update into an indeterminate
 * write instead. The register search tries such a write only if a read needs its value, which is much
 * cheaper. The conversion allows more orders than the real history does, so this method succeeds mainly if
 * the written values are unique.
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
  // Give up on a failed cas. It may have observed any value except one, so every write would be relevant.
  if (blocked.excluded !== undefined) return null;
  const relevant = ops.filter(({ invokedAt }) => invokedAt < blocked.completedAt);
  const candidates = relevant
    .filter(({ completedAt, excluded }) => completedAt < blocked.completedAt && excluded === undefined)
    .sort((a, b) => b.completedAt - a.completedAt)
    .slice(0, MAX_CANDIDATES);
  const observed = new Set([blocked, ...candidates].map(({ expected = null }) => identityOf(expected)));
  const writesOfObservedValues = relevant.filter(
    ({ written }) => written !== undefined && observed.has(identityOf(written)),
  );

  function runTrial(chosen: readonly Op[]): boolean | null {
    const required = new Set([blocked, ...chosen]);
    const others = writesOfObservedValues.filter((op) => !required.has(op)).map(toIndeterminateWrite);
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
